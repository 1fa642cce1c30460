package gossipkit.grading.cluster.experiment;

import gossipkit.grading.cluster.metrics.Detection;
import gossipkit.grading.cluster.metrics.FalseAlarms;
import gossipkit.grading.cluster.metrics.Round;
import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.swim.MemberState;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** What can be measured in a run. What never happens is infinite. */
enum Figure {
    ROUNDS_TO_HALF(true, run -> rounds(run, 50)),
    ROUNDS_TO_ALL(true, run -> rounds(run, 100)),
    /** From 95 % of the members to all. */
    LAST_ROUNDS(true, Figure::lastRounds),
    SHARE_OF_LAST_ROUNDS(true, run -> lastRounds(run) / rounds(run, 100)),
    PERCENT_IN_THE_END(false, ClusterRun::percentInformed),
    PERCENT_MISSED(false, run -> 100 - run.percentInformed()),
    /** All that tell the news until the end of the round in which the last member hears it. */
    PUSHES_TO_ALL(true, Figure::pushesToAll),
    PUSHES_TO_ALL_PER_MEMBER(true, run -> pushesToAll(run) / run.members().size()),
    PUSHES_PER_MEMBER(false, run -> pushes(run) / run.members().size()),
    SECONDS_TO_FIRST_SUSPICION(false, run -> secondsToLast(run, Detection::suspectedAt)),
    SECONDS_TO_ALL_DEAD(false, run -> secondsToLast(run, Detection::knownAt)),
    FALSE_SUSPICIONS(false, run -> falseAlarms(run, MemberState.SUSPECT)),
    FALSE_DEATHS(false, run -> falseAlarms(run, MemberState.DEAD)),
    /** Those of a member in one round, at the end of the run. */
    MESSAGES_IN_A_ROUND(false, Figure::messagesInARound),
    MILLIS_TO_ALL(false, run -> orNever(run.counts().spread().millisTo(100)));

    private static final int LAST = 10;

    private final boolean untilAllKnow;
    private final ToDoubleFunction<ClusterRun> measurement;

    Figure(boolean untilAllKnow, ToDoubleFunction<ClusterRun> measurement) {
        this.untilAllKnow = untilAllKnow;
        this.measurement = measurement;
    }

    /** Whether the run is over as soon as all members know the news. */
    boolean untilAllKnow() {
        return untilAllKnow;
    }

    double of(ClusterRun run) {
        return measurement.applyAsDouble(run);
    }

    /** The round in which that share of the members knows the news. */
    private static double rounds(ClusterRun run, int percent) {
        return Math.ceil(run.roundsTo(percent));
    }

    private static double lastRounds(ClusterRun run) {
        return rounds(run, 100) - rounds(run, 95);
    }

    private static double pushesToAll(ClusterRun run) {
        return Double.isFinite(run.roundsTo(100)) ? pushes(run) : Double.POSITIVE_INFINITY;
    }

    private static double pushes(ClusterRun run) {
        return run.counts().traffic().count("Push");
    }

    private static double secondsToLast(ClusterRun run, Function<Detection, OptionalLong> when) {
        return run.counts().detections().stream()
                .mapToDouble(crash -> (orNever(when.apply(crash)) - crash.crashedAt()) / 1_000)
                .max()
                .orElseThrow();
    }

    private static double falseAlarms(ClusterRun run, MemberState state) {
        FalseAlarms alarms = run.counts().swim().orElseThrow().falseAlarms();
        return alarms.raised(state) + alarms.adopted(state);
    }

    private static double messagesInARound(ClusterRun run) {
        List<Round> rounds = run.counts().rounds();
        double sent = rounds.subList(rounds.size() - LAST, rounds.size()).stream()
                .mapToLong(Round::sent)
                .sum();
        return sent / LAST / run.members().size();
    }

    private static double orNever(OptionalLong time) {
        return time.isPresent() ? time.getAsLong() : Double.POSITIVE_INFINITY;
    }
}
