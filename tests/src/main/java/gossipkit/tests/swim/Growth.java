package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demandNoSymptom;

import gossipkit.sim.ProtocolCrash;
import gossipkit.swim.GossipConfig;
import gossipkit.tests.SharedRuns;
import gossipkit.tests.swim.harness.Actions;
import java.util.EnumSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Looks for SWIM's classic mistakes D and E: the number or size of messages grows with the cluster. If a
 * {@link CallTour} sees too many, tours with other cluster sizes tell growth from a fixed limit that is too high.
 */
enum Growth {
    MESSAGES("G3.no-growth", "messages", 64) {
        @Override
        int amount(Actions actions) {
            // A few messages for each of many changes at once are no wider fanout.
            long changes = actions.changes().stream()
                    .filter(change -> change.oldState().isPresent())
                    .count();
            return changes > 3 ? 0 : actions.sends().size();
        }

        @Override
        int tolerated(GossipConfig config) {
            return config.fanout() + config.indirectProbes() + 1;
        }
    },
    UPDATES("G1.max-piggyback", "updates in one message", 160) {
        @Override
        int amount(Actions actions) {
            return actions.sends().stream()
                    .filter(send -> !Actions.isWholeView(send))
                    .mapToInt(send -> send.message().updates().size())
                    .max()
                    .orElse(0);
        }

        @Override
        int tolerated(GossipConfig config) {
            return config.maxPiggyback() + 2;
        }
    };

    private static final int SMALL = 36;
    private static final int LARGE = 260;

    /** @param drains whether the tour idles one period per member, which empties the queue under default settings */
    private record Tour(GossipConfig config, int others, boolean drains) {}

    /** Under the lowest settings, slow growth stands out, and a large cluster costs least. */
    private static final List<Tour> TOURS = List.of(
            new Tour(GossipConfig.defaults(), SMALL, true),
            new Tour(GossipConfig.defaults().withFanout(4).withIndirectProbes(2).withMaxPiggyback(2), 50, false),
            new Tour(GossipConfig.defaults().withFanout(1).withIndirectProbes(1).withMaxPiggyback(1), LARGE, false));

    private final String clause;
    private final String unit;
    private final int middleSize;

    /** @param middleSize a cluster size between SMALL and LARGE, up to which growth is tolerated */
    Growth(String clause, String unit, int middleSize) {
        this.clause = clause;
        this.unit = unit;
        this.middleSize = middleSize;
    }

    abstract int amount(Actions actions);

    /** The highest {@link #amount} for one call that is accepted without comparing cluster sizes. */
    abstract int tolerated(GossipConfig config);

    void demandNone() {
        for (Tour tour : TOURS) {
            SharedRuns.judge(this, tour, () -> judge(tour));
        }
    }

    /** Returns the amounts that were too high. */
    private Set<Growth> judge(Tour tour) {
        Set<Growth> tooHigh = EnumSet.noneOf(Growth.class);
        Optional<ProtocolCrash> crash = play(
                tour,
                tour.others(),
                (call, actions) -> Stream.of(values())
                        .filter(one -> one.amount(actions) > one.tolerated(tour.config()))
                        .forEach(tooHigh::add));
        if (tooHigh.contains(this)) {
            compareSizes(tour);
        }
        if (crash.isPresent()) {
            throw crash.get();
        }
        return tooHigh;
    }

    /** Plays the large cluster last, and stops at the symptom, so that the report shows that call. */
    private void compareSizes(Tour tour) {
        int smallMax = largest(tour, SMALL);
        int middleMax = largest(tour, middleSize);
        // A fifth more may be chance: random draws repeat a member more often among few.
        int limit = Math.max(tolerated(tour.config()), Math.max(smallMax + smallMax / 5, middleMax));
        // The smaller size first: among many, a flood may reach the step limit before it can be counted.
        for (int others : List.of(100, LARGE)) {
            play(
                    tour,
                    others,
                    (call, actions) -> demandNoSymptom(
                            clause,
                            amount(actions) > limit,
                            "a number of " + unit + " that does not grow with the cluster",
                            amount(actions) + " " + unit + " after " + call + ", in a run that began with " + others
                                    + " other members; at most " + smallMax + " in the same run with " + SMALL));
        }
    }

    private int largest(Tour tour, int others) {
        IntSummaryStatistics amounts = new IntSummaryStatistics();
        play(tour, others, (call, actions) -> amounts.accept(amount(actions)));
        return Math.max(0, amounts.getMax());
    }

    private static Optional<ProtocolCrash> play(Tour tour, int others, BiConsumer<String, Actions> observer) {
        return new CallTour(tour.config(), others, observer).play(tour.drains() ? others : 0);
    }
}
