package gossipkit.tests.repair.harness;

import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.repair.harness.Step.Action;
import gossipkit.tests.repair.harness.Step.Content;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates the histories that all "repair" checks share: with every kind of step, unusual keys and large trees. */
final class AwkwardRuns {

    /** Every ninth history has a hash tree of depth 2, where a root hash takes 16 times the work of depth 1. */
    private static final int DEEP_EVERY = 9;

    /**
     * Unusual keys: an empty one; two long ones that differ only at the end; two that sort differently as UTF-8 and as
     * Strings; and one that Unicode normalisation changes.
     */
    private static final List<String> ODD_KEYS = List.of(
            "", "k".repeat(Awkward.MANY) + "a", "k".repeat(Awkward.MANY) + "b", "\uFF21", "\uD83D\uDE00", "e\u0301");

    private static final List<String> KEYS_OF_ONE_BUCKET = Stream.concat(
                    Pairs.NEIGHBOURS.stream().limit(2), Pairs.keysWithOneHashCode())
            .toList();

    private AwkwardRuns() {}

    /** A {@link Step} takes an action, a replica, its peer, a key, a number (version, count or index) and a content. */
    private static List<Step> settings(int depth, int maxBranches) {
        return new ArrayList<>(List.of(
                new Step(Action.DEPTH, "a", "a", "", depth, Content.ONE),
                new Step(Action.BRANCHES, "a", "a", "", maxBranches, Content.ONE)));
    }

    static List<Step> awkward(Draw draw) {
        List<String> keys = switch (draw.number() % 5) {
            case 0 -> ODD_KEYS;
            case 1 -> Step.KEYS;
            case 2 -> KEYS_OF_ONE_BUCKET;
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
        int lowestNumber = draw.oneIn(3) ? 0 : draw.below(Step.NUMBER_MAX + Step.VERSIONS.size() - 1);
        List<String> favourites = draw.mix(keys);
        List<Content> contents = draw.mix(List.of(Content.values()).subList(0, Content.HUGE.ordinal()));
        boolean deep = draw.number() % DEEP_EVERY == DEEP_EVERY - 1;
        List<Step> steps = settings(deep ? 2 : 1, draw.of(1, 2, 3, 16, Awkward.MANY));
        steps.addAll(draw.steps(deep ? draw.between(15, 25) : draw.between(25, 40), () -> {
            int replica = draw.below(replicas.size());
            return new Step(
                    draw.of(mix),
                    replicas.get(replica),
                    replicas.get((replica + draw.between(1, replicas.size() - 1)) % replicas.size()),
                    draw.of(favourites),
                    lowestNumber + draw.below(3),
                    draw.oneIn(6) ? Content.DELETED : draw.of(contents));
        }));
        return steps;
    }

    /**
     * Returns one of four large histories. A correct subject may hash all keys again for each bucket, so a history has
     * many buckets or many keys, but never both.
     */
    static List<Step> large(Draw draw) {
        return switch (draw.number()) {
            case 0 -> overwriteInDeepTree();
            case 1 -> deepTree();
            case 2 -> manyBranches();
            default -> fullBucket();
        };
    }

    /** Avoids depth 4: a correct subject may compute all 69,905 nodes in each call, which takes about a second. */
    private static List<Step> overwriteInDeepTree() {
        List<Step> steps = settings(3, 1);
        for (int version = 1; version <= 2; version++) {
            steps.add(new Step(Action.PUT, "a", "b", "ann", version, Content.ONE));
            steps.addAll(askAlongPath("ann", 3));
        }
        steps.add(new Step(Action.SHOW, "a", "b", "ann", 0, Content.ONE));
        return steps;
    }

    private static List<Step> deepTree() {
        List<Step> steps = settings(3, 2);
        steps.add(new Step(Action.PUT, "a", "a", "k0", 1, Content.ONE));
        steps.add(new Step(Action.WHOLE_SYNC, "a", "b", "", 0, Content.ONE));
        steps.add(new Step(Action.PUT, "a", "a", "k0", 1, Content.DELETED));
        steps.addAll(askAlongPath("k0", 3));
        steps.add(new Step(Action.ASK_MANY, "a", "b", "k", 6, Content.ONE));
        return steps;
    }

    /** Returns steps that ask about each node on the path to the key that has at most 256 buckets below it. */
    private static List<Step> askAlongPath(String key, int depth) {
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

    /**
     * Puts many entries into one bucket. A correct subject may compute the whole tree for each entry that it takes in.
     * So the long messages bring few new entries, and the huge entry comes last.
     *
     * <p>The run avoids replica a, whose entries {@link History} would put into a third replica in reverse order, which
     * takes seconds. To vary the order, c gets the key fay first and b gets it last. It sorts before the others.
     */
    private static List<Step> fullBucket() {
        List<Step> steps = settings(1, 1);
        Step sync = new Step(Action.WHOLE_SYNC, "c", "b", "", 0, Content.ONE);
        steps.add(new Step(Action.PUT_MANY, "b", "b", "", 270, Content.DELETED));
        // The answer has all 270 deletions, and arrives when most of them are known.
        steps.add(new Step(Action.SHOW, "b", "c", Pairs.NEIGHBOURS.get(0), 0, Content.ONE));
        steps.add(new Step(Action.PUT, "c", "c", "fay", 1, Content.ONE));
        steps.add(new Step(Action.PUT_MANY, "c", "c", "", 255, Content.DELETED));
        steps.addAll(List.of(new Step(Action.DELIVER, "c", "b", "", 0, Content.ONE), sync));
        // The bucket differs in a key that sorts into its middle, and then in one that sorts last.
        for (String key : List.of(Pairs.NEIGHBOURS.get(270), "zz35")) {
            steps.addAll(List.of(new Step(Action.PUT, "c", "c", key, 1, Content.ONE), sync));
        }
        steps.addAll(List.of(new Step(Action.PUT, "b", "b", "k".repeat(Step.LENGTH_MAX), 1, Content.HUGE), sync));
        return steps;
    }
}
