package gossipkit.tests.repair.harness;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.RandomDistribution;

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
public record Step(Action action, String replica, String peer, String key, int number, Content content) {

    /** At depth 1, three of them lie in one bucket; at depth 2, the last two still do. */
    private static final List<String> KEYS = List.of("ann", "ida", "bob", "eve", "leo");

    private static final int NUMBER_MAX = 3;
    private static final int AWKWARD_KEYS = 4;

    /** Empty; long, and equal but for the end; and two that are in another order as UTF-8 than as a String. */
    private static final List<String> ODD_KEYS =
            List.of("", "k".repeat(Awkward.MANY) + "a", "k".repeat(Awkward.MANY) + "b", "\uFF21", "\uD83D\uDE00");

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
        LOSE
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
        HIGHER
    }

    /** The entry that is put. */
    public Entry entry() {
        long version = number <= NUMBER_MAX ? number : Awkward.NUMBERS.get(number - NUMBER_MAX - 1);
        return switch (content) {
            case ONE -> Entry.of(version, Bytes.of((byte) 1));
            case TWO -> Entry.of(version, Bytes.of((byte) 2));
            case EMPTY -> Entry.of(version, Bytes.of());
            case DELETED -> Entry.deleted(version);
            case HIGH -> Entry.of(version, Bytes.parse("8000"));
            case HIGHER -> Entry.of(version, Bytes.parse("ff00"));
        };
    }

    /** One of those that are there. */
    public <T> T chosenFrom(List<T> all) {
        return all.get(number % all.size());
    }

    /**
     * Runs as {@link Scripts#growing}; all but the large ones have that many steps at most.
     *
     * @param replicas where they happen
     * @param actions what can happen
     */
    public static Arbitrary<List<Step>> runs(int lengthMax, List<String> replicas, Action... actions) {
        return Scripts.growing(
                "repair " + lengthMax + replicas,
                tame(lengthMax, replicas, actions),
                draw -> any(draw, 2 * lengthMax / 3, replicas, keys(draw), List.of(actions)),
                draw -> large(draw, lengthMax, replicas, List.of(actions)));
    }

    private static List<String> keys(Draw draw) {
        return draw.oneIn(4) ? ODD_KEYS : draw.names(draw.between(1, AWKWARD_KEYS));
    }

    private static List<Step> any(
            Draw draw, int length, List<String> replicas, List<String> keys, List<Action> actions) {
        List<Action> mix = draw.mix(actions);
        int lowest = draw.below(NUMBER_MAX + Awkward.NUMBERS.size() - 1);
        return draw.steps(
                length,
                () -> new Step(
                        draw.of(mix),
                        draw.of(replicas),
                        draw.of(replicas),
                        draw.of(keys),
                        lowest + draw.below(3),
                        draw.of(List.of(Content.values()))));
    }

    /** A long run; or many values or many deletions, in keys that lie so close together that one sync repairs them. */
    private static List<Step> large(Draw draw, int length, List<String> replicas, List<Action> actions) {
        if (draw.number() == 0) {
            return any(draw, Awkward.SIZES.get(1), replicas, KEYS, actions);
        }
        List<String> keys = draw.number() == 1 ? Pairs.NEIGHBOURS : Pairs.NEIGHBOURS.subList(0, Awkward.SIZES.get(0));
        Content content = draw.number() == 1 ? Content.ONE : Content.DELETED;
        List<Step> steps = new ArrayList<>();
        keys.forEach(key -> steps.add(new Step(Action.PUT, replicas.get(0), replicas.get(0), key, 1, content)));
        steps.addAll(any(draw, length, replicas, keys, actions));
        return steps;
    }

    private static Arbitrary<List<Step>> tame(int lengthMax, List<String> replicas, Action... actions) {
        return Combinators.combine(
                        Arbitraries.of(actions),
                        Arbitraries.of(replicas),
                        Arbitraries.of(replicas),
                        Arbitraries.of(KEYS),
                        Arbitraries.integers().between(0, NUMBER_MAX),
                        Arbitraries.of(Content.ONE, Content.TWO, Content.EMPTY, Content.DELETED))
                .as(Step::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(lengthMax)
                .withSizeDistribution(RandomDistribution.uniform());
    }
}
