package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.lab.LatePolicy;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Counts the late days of learners for whom the instructor has entered none.
 *
 * @param deadline empty if the platform's own due date counts
 */
record Lateness(LatePolicy policy, Optional<Deadline> deadline) {

    /** Sets the learner's late days, and returns what the instructor should check. */
    Optional<String> count(LearnerTerms terms, Supplier<HandIn> source, SubmissionStatus status) {
        Optional<Duration> reported = status.delay();
        Optional<Duration> measured =
                terms.extension.or(() -> deadline).flatMap(due -> source.get().delayAfter(due.lastMinute()));
        // The platform knows nothing of an extension in the instructor's table.
        Optional<Duration> comparable = reported.filter(any -> terms.extension.isEmpty());
        Optional<Long> days = measured.or(() -> comparable).map(policy::daysOf);
        terms.lateDays = Optional.of(BigDecimal.valueOf(days.orElse(0L)));
        if (days.isEmpty()) {
            return Optional.of(
                    "counts as on time, since the hand-in time is unknown: enter any late days with --adjust");
        }
        return comparable
                .map(policy::daysOf)
                .filter(other -> !other.equals(days.get()))
                .map(other -> "late days: " + days.get() + " by the course's deadline, which counts, but " + other
                        + " by the roster's status: compare the due dates and the time zones");
    }
}
