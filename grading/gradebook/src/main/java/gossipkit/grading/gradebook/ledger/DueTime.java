package gossipkit.grading.gradebook.ledger;

import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.gradebook.platform.PlatformDate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Tells how late a submission's hand-ins are, by the clock of the deadline's time zone.
 *
 * @param lastMinute the last that is on time; empty if no work can be late
 */
public record DueTime(Optional<Deadline> deadline, LatePolicy policy, Optional<LocalDateTime> lastMinute) {

    public long lateDays(LocalDateTime time) {
        return lastMinute.map(due -> policy.daysBetween(due, time)).orElse(0L);
    }

    public long lateDays(Instant time) {
        return lateDays(local(time));
    }

    /** The first moment at which work is late. */
    public Instant end() {
        return endAfter(policy.grace());
    }

    /** The first moment at which work has more late days than these. */
    public Instant endOfDay(long lateDays) {
        return lateDays == Long.MAX_VALUE
                ? Instant.MAX
                : Collections.max(List.of(end(), endAfter(Duration.ofDays(lateDays))));
    }

    public LocalDateTime local(Instant time) {
        return LocalDateTime.ofInstant(time, zone());
    }

    public String text(Instant time) {
        return PlatformDate.text(local(time)) + " "
                + deadline.map(Deadline::zone).orElse("UTC");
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
