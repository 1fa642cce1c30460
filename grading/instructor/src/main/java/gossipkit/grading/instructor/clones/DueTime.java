package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.gradebook.handin.HandInTracker;
import gossipkit.grading.gradebook.platform.PlatformDate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * Computes how late a submission's commit is, in the time zone of the course's deadline.
 *
 * @param lastMinute the last minute that is on time; empty if no work can be late
 */
record DueTime(CourseTerms course, Optional<LocalDateTime> lastMinute) {

    /** The first moment after the due time. */
    Instant end() {
        return endAfter(Duration.ZERO);
    }

    Instant endOfGrace() {
        return endAfter(policy().grace());
    }

    /** The first moment at which work gets no mark. */
    Instant endOfLateDays() {
        return policy().maxDays().map(days -> endAfter(Duration.ofDays(days))).orElse(Instant.MAX);
    }

    long lateDays(Instant time) {
        return lastMinute
                .map(due -> policy().daysOf(HandInTracker.delay(due, local(time))))
                .orElse(0L);
    }

    String text(Commit commit) {
        return "commit " + commit.id().name() + " of " + text(commit.time());
    }

    String text(Instant time) {
        return PlatformDate.text(local(time)) + " "
                + deadlineWithZone().map(Deadline::zone).orElse("UTC");
    }

    LocalDateTime local(Instant time) {
        return LocalDateTime.ofInstant(time, zone());
    }

    private Instant endAfter(Duration delay) {
        return lastMinute
                .map(due -> due.plus(delay).plusMinutes(1).atZone(zone()).toInstant())
                .orElse(Instant.MAX);
    }

    private LatePolicy policy() {
        return course.late().orElse(LatePolicy.DEFAULT);
    }

    private ZoneId zone() {
        return deadlineWithZone().flatMap(Deadline::zoneId).orElse(ZoneOffset.UTC);
    }

    private Optional<Deadline> deadlineWithZone() {
        return course.due().filter(due -> due.zoneId().isPresent());
    }
}
