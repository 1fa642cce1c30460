package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.gradebook.handin.HandInTracker;
import gossipkit.grading.gradebook.platform.PlatformDate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Computes how late a submission's commit is, in the time zone of the course's deadline.
 *
 * @param lastMinute the due time; empty if no work can be late
 */
record DueTime(Optional<Deadline> deadline, LatePolicy policy, Optional<LocalDateTime> lastMinute) {

    /** The first moment at which work is late. */
    Instant end() {
        return endAfter(policy.grace());
    }

    /** The first moment at which work has more late days than these. */
    Instant endOfDay(long lateDays) {
        return lateDays == Long.MAX_VALUE
                ? Instant.MAX
                : Collections.max(List.of(end(), endAfter(Duration.ofDays(lateDays))));
    }

    long lateDays(Instant time) {
        return lastMinute
                .map(due -> policy.daysOf(HandInTracker.delay(due, local(time))))
                .orElse(0L);
    }

    /** The same without any extension. */
    DueTime ofCourse() {
        return new DueTime(deadline, policy, deadline.map(Deadline::lastMinute));
    }

    String text(Commit commit) {
        return "commit " + commit.id().name() + " of " + text(commit.time());
    }

    String text(Instant time) {
        return PlatformDate.text(local(time)) + " "
                + deadline.map(Deadline::zone).orElse("UTC");
    }

    /** Says how to accept the commit as in time. */
    String extensionTo(Commit commit) {
        return "set until in --adjust to "
                + PlatformDate.text(local(commit.time()).truncatedTo(ChronoUnit.MINUTES));
    }

    LocalDateTime local(Instant time) {
        return LocalDateTime.ofInstant(time, zone());
    }

    private Instant endAfter(Duration delay) {
        return lastMinute
                .map(due -> due.plus(delay).plusMinutes(1).atZone(zone()).toInstant())
                .orElse(Instant.MAX);
    }

    private ZoneId zone() {
        return deadline.flatMap(Deadline::zoneId).orElse(ZoneOffset.UTC);
    }
}
