package gossipkit.grading.instructor.classroom;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * When a learner has handed in. Times are by the clock of the deadline's time zone.
 *
 * @param extension the learner's own due date on the platform
 */
record HandIn(Optional<LocalDateTime> time, Optional<LocalDateTime> extension) {

    static final HandIn UNKNOWN = new HandIn(Optional.empty(), Optional.empty());

    /** The whole minutes since that due date, or since a later extension; negative if it is early. */
    Optional<Duration> delayAfter(LocalDateTime due) {
        LocalDateTime last = extension.filter(due::isBefore).orElse(due);
        return time.map(at -> Duration.between(last, at.truncatedTo(ChronoUnit.MINUTES)));
    }
}
