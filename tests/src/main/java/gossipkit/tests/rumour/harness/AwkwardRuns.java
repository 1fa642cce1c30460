package gossipkit.tests.rumour.harness;

import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.rumour.harness.Step.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Generates the "rumour" histories that mix all kinds of steps: with unusual rumours and peers, or large sizes. A
 * {@link Step} takes a kind, a peer, and a first and last rumour. For {@code TICKS} and {@code KNOWNS} the last number
 * is a count, and for the {@code _SOME} kinds a bit mask.
 */
final class AwkwardRuns {

    private AwkwardRuns() {}

    static List<Step> awkward(Draw draw) {
        int first = draw.number() % (Samples.AWKWARD - Step.FEW + 1);
        if (draw.number() % 5 == 4) {
            return cooling(draw, first);
        }
        // Adjacent samples have look-alike ids. The member holds one of them, and a peer names the other.
        List<Step> steps = new ArrayList<>(List.of(
                new Step(Kind.PUSH, 0, first + 1, 0),
                new Step(Kind.PULL, 1, first, 0),
                new Step(Kind.KNOWN, 1, first, 0)));
        steps.addAll(randomSteps(draw, draw.between(30, 50), first));
        return steps;
    }

    /** More rumours are hot (still pushed) than fit into a Push. Between the ticks, one after another turns cold. */
    private static List<Step> cooling(Draw draw, int first) {
        List<Step> steps = new ArrayList<>(settings(2, 1, draw.of(5, 100), draw.between(2, 3)));
        steps.add(new Step(Kind.PUSH, 0, first, first + Step.FEW - 1));
        for (int rumour : draw.shuffled(Step.FEW)) {
            steps.add(new Step(Kind.TICK, 2, 0, 0));
            steps.add(new Step(Kind.KNOWN, 1, first + rumour, 0));
        }
        steps.addAll(randomSteps(draw, Step.LENGTH_MAX, first));
        return steps;
    }

    private static List<Step> randomSteps(Draw draw, int length, int first) {
        List<Kind> mix = draw.mix(List.of(
                Kind.PUSH_SOME,
                Kind.PUBLISH,
                Kind.TICK_SOME,
                Kind.TICK_SOME,
                Kind.KNOWN_SOME,
                Kind.PULL_SOME,
                Kind.WAIT));
        int noPeersOneIn = draw.of(4, 20, 1_000);
        int firstPeer = draw.of(0, 3, 5);
        return draw.steps(length, () -> {
            Kind kind = draw.of(mix);
            int peer = firstPeer + draw.below(Step.FEW);
            int mask = draw.below(1 << Step.FEW) & (draw.oneIn(2) ? draw.below(1 << Step.FEW) : -1);
            return switch (kind) {
                case PUBLISH -> new Step(kind, 0, first + draw.below(Step.FEW), 0);
                case TICK_SOME ->
                    new Step(kind, peer, firstPeer, draw.oneIn(noPeersOneIn) ? 0 : mask | 1 << draw.below(Step.FEW));
                default -> new Step(kind, peer, first, mask);
            };
        });
    }

    /** Returns one of four large histories: many ticks, many peers, many rumours, or large counts. */
    static List<Step> large(Draw draw) {
        int lastPeer = Samples.PEERS.size() - 1;
        int last = Samples.RUMOURS.size() - 1;
        List<Step> steps = new ArrayList<>();
        switch (draw.number()) {
            case 0 -> {
                steps.addAll(settings(2, 1, 3, 2));
                steps.add(new Step(Kind.PUSH, 0, 0, Samples.TAME));
                steps.add(new Step(Kind.KNOWN, 0, 1, 1));
                steps.add(new Step(Kind.TICKS, 4, 0, Samples.MANY));
            }
            case 1 -> {
                steps.addAll(settings(Samples.MANY, 3, 2, 2));
                steps.add(new Step(Kind.PUSH, lastPeer, 0, 1));
                steps.add(new Step(Kind.TICKS, lastPeer, 0, 2));
                steps.add(new Step(Kind.TICKS, Awkward.MANY, 0, 2));
            }
            case 2 -> {
                steps.addAll(settings(1, 1, 2, Samples.MANY));
                // One rumour is cold before the others come.
                steps.addAll(List.of(new Step(Kind.PUSH, 0, 2, 2), new Step(Kind.KNOWN, 0, 2, 2)));
                Step all = new Step(Kind.PUSH, 0, 0, last);
                Step ask = new Step(Kind.PULL, 1, 0, 0);
                // Not all rumours: for each one, a subject that uses lists searches everything that it holds.
                int most = last * 3 / 4;
                steps.addAll(List.of(all, new Step(Kind.TICKS, 1, 0, 2), new Step(Kind.PUSH, 0, 0, most)));
                steps.addAll(List.of(ask, new Step(Kind.PULL, 1, 1, last - 1)));
                steps.addAll(List.of(new Step(Kind.KNOWN, 0, 1, most), ask, new Step(Kind.TICKS, 1, 0, 8), ask));
            }
            default -> {
                steps.addAll(settings(1, Awkward.MANY, Awkward.MANY, 2));
                steps.add(new Step(Kind.PUSH, 0, 0, 1));
                steps.add(new Step(Kind.KNOWNS, 0, 0, Awkward.MANY - 1));
                steps.add(new Step(Kind.TICKS, 1, 0, 2 * Awkward.MANY + 1));
                steps.add(new Step(Kind.KNOWNS, 0, 0, 1));
            }
        }
        steps.addAll(randomSteps(draw, 2 * Step.LENGTH_MAX, 0));
        return steps;
    }

    /** @param values fanout, coolAfter, pullEvery and maxRumours */
    private static List<Step> settings(int... values) {
        return IntStream.range(0, values.length)
                .mapToObj(place -> new Step(Kind.SETTING, place, values[place], 0))
                .toList();
    }
}
