package gossipkit.tests.swim;

import gossipkit.tests.RuleBroken;
import gossipkit.tests.RunState;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/** Tells SWIM's classic mistake A (no indirect probe) from a member that only sometimes fails to pick a relay. */
final class SkippedRelays {

    /** A member that finds no relay in one probe of 30 rarely does so in each of this many runs. */
    private static final int CONTROL_RUNS = 8;

    private SkippedRelays() {}

    /**
     * Plays {@code run} with random stream 0, the usual one. It shows classic mistake A only if other streams do too.
     * Otherwise the member draws its relays badly, which costs points in other checks, but not the pass.
     */
    static void demandNoneExceptByChance(LongConsumer run) {
        Runnable usual = () -> run.accept(0);
        if (symptomOf(usual).isPresent() && failsWithOtherStreams(run)) {
            // Throws the symptom. The run is played again because the report shows the last run.
            usual.run();
        }
    }

    private static boolean failsWithOtherStreams(LongConsumer run) {
        return LongStream.rangeClosed(1, CONTROL_RUNS)
                .allMatch(stream -> symptomOf(() -> RunState.withDefaultSeed(() -> run.accept(stream)))
                        .isPresent());
    }

    private static Optional<RuleBroken> symptomOf(Runnable run) {
        try {
            run.run();
            return Optional.empty();
        } catch (RuleBroken broken) {
            if (!broken.isSymptom()) {
                throw broken;
            }
            return Optional.of(broken);
        }
    }
}
