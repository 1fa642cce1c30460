package gossipkit.grading.remote.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Feeds stack samples to a timeout. */
class TimedScopeTest {

    private static final int PERIOD_MILLIS = 100;

    @ParameterizedTest
    @CsvSource({"10000, 50000", "1000, 5000", "200, 1200"})
    void aSubmissionGetsFiveTimesItsTimeoutAndAtLeastOneSecondMore(long timeoutMillis, int allowedMillis) {
        assertThat(isOverdueAfter(timeoutMillis, allowedMillis, sample -> true)).isFalse();
        assertThat(isOverdueAfter(timeoutMillis, allowedMillis + PERIOD_MILLIS, sample -> true))
                .isTrue();
    }

    @Test
    void theTimesOfSeveralCallsAddUp() {
        assertThat(isOverdueAfter(1_000, 7_000, sample -> sample % 10 != 0)).isTrue();
    }

    @Test
    void straySamplesAmidTheKitsOwnWorkAreNotCharged() {
        assertThat(isOverdueAfter(1_000, 60_000, sample -> sample % 6 == 0)).isFalse();
    }

    private static boolean isOverdueAfter(long timeoutMillis, int cpuMillis, IntPredicate isInSubmission) {
        CallLimits.Grading grading = new CallLimits.Grading("task", 0, 0, 0, 0, true, 0, 1);
        TimedScope scope = new TimedScope(timeoutMillis, new CallLimits(0, 0, timeoutMillis, Optional.of(grading)), 0);
        for (int millis = 0; millis <= cpuMillis; millis += PERIOD_MILLIS) {
            scope.sample(TimeUnit.MILLISECONDS.toNanos(millis), isInSubmission.test(millis / PERIOD_MILLIS));
        }
        return scope.samplesOverdue() > 0;
    }
}
