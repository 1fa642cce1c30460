package gossipkit.grading.remote.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

/** Feeds stack samples to a timeout of one second, which allows two seconds of CPU time. */
class TimedScopeTest {

    private static final long TIMEOUT_MILLIS = 1_000;
    private static final int PERIOD_MILLIS = 100;

    @Test
    void aSubmissionGetsItsTimeoutAndOneSecondMore() {
        assertThat(isOverdueAfter(2_000, sample -> true)).isFalse();
        assertThat(isOverdueAfter(2_100, sample -> true)).isTrue();
    }

    @Test
    void theTimesOfSeveralCallsAddUp() {
        assertThat(isOverdueAfter(3_000, sample -> sample % 10 != 0)).isTrue();
    }

    @Test
    void straySamplesAmidTheKitsOwnWorkAreNotCharged() {
        assertThat(isOverdueAfter(15_000, sample -> sample % 6 == 0)).isFalse();
    }

    private static boolean isOverdueAfter(int cpuMillis, IntPredicate isInSubmission) {
        CallLimits.Grading grading = new CallLimits.Grading("task", 0, 0, false, TIMEOUT_MILLIS, 0, 1);
        TimedScope scope = new TimedScope(TIMEOUT_MILLIS, new CallLimits(0, 0, Optional.of(grading)), 0);
        for (int millis = 0; millis <= cpuMillis; millis += PERIOD_MILLIS) {
            scope.sample(TimeUnit.MILLISECONDS.toNanos(millis), 0, 0, isInSubmission.test(millis / PERIOD_MILLIS));
        }
        return scope.samplesOverdue() > 0;
    }
}
