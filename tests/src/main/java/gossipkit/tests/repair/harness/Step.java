package gossipkit.tests.repair.harness;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import gossipkit.tests.Simplifiable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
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

    /** One in so many awkward runs has depth 2, where a root takes 16 times the work of depth 1. */
    private static final int DEEP_EVERY = 9;

    static final int NUMBER_MAX = 3;
    private static final List<Long> VERSIONS = Stream.concat(
                    Awkward.NUMBERS.stream(), Stream.of(Long.MAX_VALUE - 1, Long.MAX_VALUE))
            .toList();

    /**
     * Empty; long, and equal but for the end; two that are in another order as UTF-8 than as a String; and one that
     * Unicode normalisation changes.
     */
    private static final List<String> ODD_KEYS = List.of(
            "", "k".repeat(Awkward.MANY) + "a", "k".repeat(Awkward.MANY) + "b", "\uFF21", "\uD83D\uDE00", "e\u0301");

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
        /** More bytes than a short can count. */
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
            case HUGE -> Entry.of(version, Bytes.of(new byte[Awkward.HUGE]));
        };
    }

    @Override
    public List<Step> simpler() {
        return new TamerSteps(this).simpler();
    }

    @Override
    public List<Step> parts() {
        return new TamerSteps(this).parts();
    }

    @Override
    public List<UnaryOperator<Step>> tamings() {
        return new TamerSteps(this).tamings();
    }

    @Override
    public Optional<String> awkward() {
        return new TamerSteps(this).awkward();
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
        return Scripts.growing("repair", tame(lengthMax, replicas, actions), Step::awkwardOnes, Step::large);
    }

    /** Only awkward runs. */
    public static Arbitrary<List<Step>> mixed() {
        return Scripts.of("repair mixed", Step::awkwardOnes);
    }

    private static List<Step> settings(int depth, int maxBranches) {
        return new ArrayList<>(List.of(
                new Step(Action.DEPTH, "a", "a", "", depth, Content.ONE),
                new Step(Action.BRANCHES, "a", "a", "", maxBranches, Content.ONE)));
    }

    private static List<Step> awkwardOnes(Draw draw) {
        List<String> keys = switch (draw.number() % 5) {
            case 0 -> ODD_KEYS;
            case 1 -> KEYS;
            case 2 -> Pairs.NEIGHBOURS.subList(0, 4);
            default -> draw.names(draw.between(2, 8));
        };
        List<Action> mix = new ArrayList<>(draw.mix(List.of(
                Action.SYNC,
                Action.DELIVER,
                Action.DELIVER,
                Action.REPEAT,
                Action.PART,
                Action.ASK,
                Action.SHOW,
                Action.GIVE)));
        mix.addAll(Collections.nCopies(mix.size() * 2 / 3, Action.PUT));
        mix.addAll(List.of(Action.LOSE, Action.WHOLE_SYNC, Action.WHOLE_SYNC));
        List<String> replicas =
                List.of("a", "b", draw.number() % 2 == 0 ? "b:2" : "B").subList(0, draw.between(2, 3));
        int lowest = draw.oneIn(3) ? 0 : draw.below(NUMBER_MAX + VERSIONS.size() - 1);
        List<String> favourites = draw.mix(keys);
        List<Content> contents = draw.mix(List.of(Content.values()).subList(0, Content.HUGE.ordinal()));
        boolean deep = draw.number() % DEEP_EVERY == DEEP_EVERY - 1;
        List<Step> steps = settings(deep ? 2 : 1, draw.of(1, 2, 3, 16, Integer.MAX_VALUE));
        steps.addAll(draw.steps(deep ? draw.between(15, 25) : draw.between(25, 40), () -> {
            int replica = draw.below(replicas.size());
            return new Step(
                    draw.of(mix),
                    replicas.get(replica),
                    replicas.get((replica + draw.between(1, replicas.size() - 1)) % replicas.size()),
                    draw.of(favourites),
                    lowest + draw.below(3),
                    draw.oneIn(6) ? Content.DELETED : draw.of(contents));
        }));
        return steps;
    }

    /**
     * One thing is large in each. A correct class may hash all keys anew for each bucket, so a run has many buckets or
     * many keys, and never both.
     */
    private static List<Step> large(Draw draw) {
        return switch (draw.number()) {
            case 0 -> deepestTree();
            case 1 -> deepTree();
            case 2 -> manyBranches();
            default -> fullBucket();
        };
    }

    private static List<Step> deepestTree() {
        List<Step> steps = settings(History.DEEPEST, 1);
        for (int version = 1; version <= 2; version++) {
            steps.add(new Step(Action.PUT, "a", "b", "ann", version, Content.ONE));
            steps.addAll(asking("ann", History.DEEPEST));
        }
        steps.add(new Step(Action.SHOW, "a", "b", "ann", 0, Content.ONE));
        return steps;
    }

    private static List<Step> deepTree() {
        List<Step> steps = settings(3, 2);
        steps.add(new Step(Action.PUT, "a", "a", "k0", 1, Content.ONE));
        steps.add(new Step(Action.WHOLE_SYNC, "a", "b", "", 0, Content.ONE));
        steps.add(new Step(Action.PUT, "a", "a", "k0", 1, Content.DELETED));
        steps.addAll(asking("k0", 3));
        steps.add(new Step(Action.ASK_MANY, "a", "b", "k", 6, Content.ONE));
        return steps;
    }

    /** For the nodes on the way to the key that have at most 256 buckets below them. */
    private static List<Step> asking(String key, int depth) {
        return IntStream.rangeClosed(depth - 2, depth)
                .mapToObj(level -> new Step(Action.ASK, "a", "b", key, level, Content.ONE))
                .toList();
    }

    private static List<Step> manyBranches() {
        List<Step> steps = settings(2, 66);
        steps.add(new Step(Action.PUT_MANY, "a", "a", "k", 8, Content.ONE));
        steps.add(new Step(Action.PUT_MANY, "b", "b", "k", 5, Content.DELETED));
        steps.add(new Step(Action.ASK_MANY, "a", "b", "k", 130, Content.ONE));
        // Two answers are under way: 256 hashes, and 66 buckets. Three messages follow from them at most.
        steps.addAll(Collections.nCopies(5, new Step(Action.DELIVER, "a", "b", "", 0, Content.ONE)));
        return steps;
    }

    /** A huge entry, and then many values and deletions in one bucket. */
    private static List<Step> fullBucket() {
        List<Step> steps = settings(1, 1);
        Step sync = new Step(Action.WHOLE_SYNC, "a", "b", "", 0, Content.ONE);
        steps.addAll(List.of(new Step(Action.PUT, "b", "b", "k".repeat(Awkward.HUGE), 1, Content.HUGE), sync));
        steps.addAll(List.of(new Step(Action.PUT_MANY, "a", "a", "", 300, Content.ONE), sync));
        steps.addAll(List.of(new Step(Action.PUT_MANY, "b", "b", "", 270, Content.DELETED), sync));
        return steps;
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
