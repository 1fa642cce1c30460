package gossipkit.tests.repair.harness;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.tests.Awkward;
import gossipkit.tests.Scripts;
import gossipkit.tests.Simplifiable;
import gossipkit.tests.Tame;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/**
 * A generated step of a run.
 *
 * @param action what happens
 * @param replica where
 * @param peer with whom, if it is a sync
 * @param key of the entry that is put, if one is
 * @param number its version, which above 3 stands for an awkward one; or which of the messages under way it is that something happens to
 * @param content what is put
 */
public record Step(Action action, String replica, String peer, String key, int number, Content content)
        implements Simplifiable<Step> {

    /** At depth 1, three of them lie in one bucket; at depth 2, the last two still do. */
    static final List<String> KEYS = List.of("ann", "ida", "bob", "eve", "leo");

    static final int NUMBER_MAX = 3;

    /** Of a key or a value. The instructions name no length, so both together fit into writeUTF, also in hexadecimal. */
    static final int LENGTH_MAX = 16_000;

    static final List<Long> VERSIONS = Stream.concat(
                    Awkward.NUMBERS.stream(), Stream.of(Long.MAX_VALUE - 1, Long.MAX_VALUE))
            .toList();

    private static final Set<Action> COUNTING = Set.of(Action.PUT_MANY, Action.ASK_MANY, Action.DEPTH, Action.BRANCHES);
    private static final Set<Action> WRITING = Set.of(Action.PUT, Action.GIVE);
    private static final List<String> REPLICAS = List.of("a", "b", "c");

    /** Such a key is needed, if at all, for the bucket in which it lies. */
    private static final Pattern ORDINARY = Pattern.compile("[a-z]{3}\\d*|k\\d+");

    /** What can happen. */
    public enum Action {
        /** An entry is put. */
        PUT,
        /** A sync begins. */
        SYNC,
        /** A message arrives. */
        DELIVER,
        /** A message arrives, and will arrive once more. */
        REPEAT,
        /** A message is lost. */
        LOSE,
        /** As REPEAT, but Hashes arrive with only some of their nodes. */
        PART,
        /** A sync runs to its end. */
        WHOLE_SYNC,
        /** The peer tells its hash of the node on the way to the key, at the level that the number selects. */
        ASK,
        /** The peer shows its bucket of the key. */
        SHOW,
        /** The peer sends all its entries, and this one. */
        GIVE,
        /** As many entries are put as the number says. Their keys begin with this one; if it is empty, they lie in one bucket. */
        PUT_MANY,
        /** From the start, the number is the depth. */
        DEPTH,
        /** From the start, the number is maxBranches. */
        BRANCHES,
        /** The peer holds the keys of PUT_MANY in other versions, and tells the hashes of their nodes, level by level. */
        ASK_MANY
    }

    /** What can be put. */
    public enum Content {
        ONE,
        TWO,
        EMPTY,
        DELETED,
        /** Its first byte is negative in Java, and no character in UTF-8. */
        HIGH,
        /** The same with another such byte. */
        HIGHER,
        /** Many bytes. */
        LONG,
        /** The same but for the last byte. */
        LONG_TOO,
        /** The longest value. */
        HUGE
    }

    /** The entry that is put. */
    public Entry entry() {
        // A check of the second release puts the entry of every step, so every number must give a version.
        int awkward = number - NUMBER_MAX - 1;
        return entry(awkward >= 0 && awkward < VERSIONS.size() ? VERSIONS.get(awkward) : number);
    }

    private Entry entry(long version) {
        return switch (content) {
            case ONE -> Entry.of(version, Bytes.of((byte) 1));
            case TWO -> Entry.of(version, Bytes.of((byte) 2));
            case EMPTY -> Entry.of(version, Bytes.of());
            case DELETED -> Entry.deleted(version);
            case HIGH -> Entry.of(version, Bytes.parse("8000"));
            case HIGHER -> Entry.of(version, Bytes.parse("ff00"));
            case LONG -> Entry.of(version, Bytes.parse("00".repeat(Awkward.MANY) + "01"));
            case LONG_TOO -> Entry.of(version, Bytes.parse("00".repeat(Awkward.MANY) + "02"));
            case HUGE -> Entry.of(version, Bytes.of(new byte[LENGTH_MAX]));
        };
    }

    @Override
    public List<Step> simpler() {
        List<Step> steps = new ArrayList<>();
        int least = COUNTING.contains(action) || WRITING.contains(action) ? 1 : 0;
        Tame.fewer(number, least).forEach(lower -> steps.add(with(key, lower, content)));
        for (Content tamer : List.of(Content.ONE, Content.TWO)) {
            if (tamer.compareTo(content) < 0) {
                steps.add(with(key, number, tamer));
            }
        }
        return steps;
    }

    @Override
    public List<Step> parts() {
        return action != Action.PUT_MANY
                ? List.of()
                : manyEntries().keySet().stream()
                        .map(each -> new Step(Action.PUT, replica, peer, each, 1, content))
                        .toList();
    }

    @Override
    public List<UnaryOperator<Step>> tamings() {
        List<UnaryOperator<Step>> tamings = new ArrayList<>();
        if (!COUNTING.contains(action) && !KEYS.contains(key)) {
            KEYS.forEach(tame -> tamings.add(other -> other.key().equals(key) && !COUNTING.contains(other.action())
                    ? other.with(tame, other.number(), other.content())
                    : other));
        }
        if (WRITING.contains(action) && number > 1) {
            // Equal versions stay equal.
            Tame.fewer(number, 1)
                    .forEach(lower -> tamings.add(other -> WRITING.contains(other.action()) && other.number() == number
                            ? other.with(other.key(), lower, other.content())
                            : other));
        }
        if (content.compareTo(Content.TWO) > 0) {
            tamings.add(
                    other -> other.content() == content ? other.with(other.key(), other.number(), Content.ONE) : other);
        }
        oddReplica()
                .ifPresent(odd -> REPLICAS.forEach(tame -> tamings.add(other -> new Step(
                        other.action(),
                        other.replica().equals(odd) ? tame : other.replica(),
                        other.peer().equals(odd) ? tame : other.peer(),
                        other.key(),
                        other.number(),
                        other.content()))));
        return tamings;
    }

    private Optional<String> oddReplica() {
        return List.of(replica, peer).stream()
                .filter(name -> !REPLICAS.contains(name))
                .findFirst();
    }

    private Step with(String newKey, int newNumber, Content newContent) {
        return new Step(action, replica, peer, newKey, newNumber, newContent);
    }

    @Override
    public Optional<String> awkward() {
        List<String> parts = new ArrayList<>();
        if (COUNTING.contains(action)) {
            String count = switch (action) {
                case DEPTH -> "depth " + number;
                case BRANCHES -> "maxBranches " + number;
                default -> number + " keys";
            };
            return Optional.of(count).filter(any -> number > NUMBER_MAX);
        }
        if (!ORDINARY.matcher(key).matches()) {
            parts.add("the key " + Words.key(key));
        }
        if (WRITING.contains(action) && number > NUMBER_MAX) {
            parts.add("the version " + entry().version());
        }
        if (WRITING.contains(action) && content.compareTo(Content.DELETED) > 0) {
            parts.add("the value " + Words.of(entry().value().orElseThrow()));
        }
        oddReplica().ifPresent(name -> parts.add("a replica at the address " + name));
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", parts));
    }

    /** The entries of PUT_MANY. */
    Map<String, Entry> manyEntries() {
        Map<String, Entry> entries = new TreeMap<>();
        for (int index = 0; index < number; index++) {
            entries.put(key.isEmpty() ? Pairs.NEIGHBOURS.get(index) : key + index, entry(1));
        }
        return entries;
    }

    static Optional<Integer> setting(Action setting, List<Step> steps) {
        return steps.stream()
                .filter(step -> step.action() == setting)
                .map(Step::number)
                .findFirst();
    }

    /** One of those that are there. */
    public <T> T chosenFrom(List<T> all) {
        return all.get(number % all.size());
    }

    /**
     * As {@link Scripts#growing}. All but the tame runs are the same for all checks.
     *
     * @param lengthMax of the tame ones
     * @param replicas where they happen
     * @param actions what can happen in them
     */
    public static Arbitrary<List<Step>> runs(int lengthMax, List<String> replicas, Action... actions) {
        return Scripts.growing("repair", tame(lengthMax, replicas, actions), AwkwardRuns::awkward, AwkwardRuns::large);
    }

    /** Only awkward runs. */
    public static Arbitrary<List<Step>> mixed() {
        return Scripts.of("repair mixed", AwkwardRuns::awkward);
    }

    private static Arbitrary<List<Step>> tame(int lengthMax, List<String> replicas, Action... actions) {
        Arbitrary<Step> step = Combinators.combine(
                        Arbitraries.of(actions),
                        Arbitraries.of(replicas),
                        Arbitraries.of(replicas),
                        Arbitraries.of(KEYS),
                        Arbitraries.integers().between(0, NUMBER_MAX),
                        Arbitraries.of(Content.ONE, Content.TWO, Content.EMPTY, Content.DELETED))
                .as(Step::new);
        return Scripts.uniform(step, lengthMax);
    }
}
