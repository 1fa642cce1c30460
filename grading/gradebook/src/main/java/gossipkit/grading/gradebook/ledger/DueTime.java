package gossipkit.grading.gradebook.ledger;

import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.gradebook.platform.PlatformDate;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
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

    /** Whether these learners have longer than the course's deadline. */
    public boolean isExtended() {
        return deadline.isPresent()
                && lastMinute.filter(deadline.get().lastMinute()::isBefore).isPresent();
    }

    /** The first moment at which work is late. */
    public Instant end() {
        return endOfDay(0);
    }

    /** The first moment at which work has more late days than these. */
    public Instant endOfDay(long lateDays) {
        return lateDays == Long.MAX_VALUE || lastMinute.isEmpty()
                ? Instant.MAX
                : policy.endOfDay(lastMinute.get(), lateDays).atZone(zone()).toInstant();
    }

    public LocalDateTime local(Instant time) {
        return LocalDateTime.ofInstant(time, zone());
    }

    public String text(Instant time) {
        return PlatformDate.text(local(time)) + " "
                + deadline.map(Deadline::zone).orElse("UTC");
    }

    private ZoneId zone() {
        return deadline.flatMap(Deadline::zoneId).orElse(ZoneOffset.UTC);
    }
}
