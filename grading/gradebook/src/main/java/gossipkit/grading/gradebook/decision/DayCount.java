package gossipkit.grading.gradebook.decision;

import gossipkit.grading.gradebook.ledger.Author;
import gossipkit.grading.gradebook.ledger.DueTime;
import gossipkit.grading.gradebook.ledger.Entries;
import gossipkit.grading.gradebook.ledger.History;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Policy;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.ledger.Source;
import gossipkit.grading.report.marking.MarkTerms;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * {@link Rule#LATE_DAYS}: the late days of a submission by the instructor's tables and the platform.
 *
 * @param days empty if nothing counts them
 * @param handInTime present if it was compared with a due time
 * @param doubt what the instructor should check, or why the days are unknown
 */
record DayCount(Optional<BigDecimal> days, Optional<LocalDateTime> handInTime, Optional<Notice> doubt) {

    static final DayCount NONE = new DayCount(Optional.empty(), Optional.empty(), Optional.empty());

    /**
     * The days come from the hand-in time, or else from the roster's status. With Moodle's due date in place of the
     * course's, the lower of the two counts. A learner is on time if neither is known, unless the platform says late.
     */
    static DayCount of(Author author, Source source, Policy policy) {
        if (author.entries().days().isPresent()) {
            return new DayCount(author.entries().days().map(Entries.Days::count), Optional.empty(), Optional.empty());
        }
        if (!policy.countsUploadDays(author, source)) {
            return NONE;
        }
        DueTime due = policy.dueTimeOfUploads(source.authors());
        Optional<LocalDateTime> time = due.lastMinute().flatMap(_ -> timeOf(author, source));
        Optional<Long> byPlatform = source.authors().members().stream()
                .flatMap(member -> member.row().delay().stream())
                .map(policy.late()::daysOf)
                .min(Comparator.naturalOrder());
        // The platform knows nothing of an extension in the instructor's table.
        Optional<Long> comparable = source.authors().extensions().findAny().isEmpty() ? byPlatform : Optional.empty();
        long most =
                policy.uploadDays() == Policy.UploadDays.PLATFORM ? byPlatform.orElse(Long.MAX_VALUE) : Long.MAX_VALUE;
        Optional<Long> counted =
                time.map(known -> Math.min(due.lateDays(known), most)).or(() -> comparable);
        if (counted.isEmpty()) {
            return new DayCount(Optional.of(BigDecimal.ZERO), time, undated(author, source, policy));
        }
        long days = counted.get();
        Optional<Notice> unread = days > byPlatform.orElse(0L)
                ? due.lastMinute().flatMap(source.authors()::unreadDueDate)
                : Optional.empty();
        if (unread.isPresent()) {
            return new DayCount(Optional.of(BigDecimal.ZERO), time, unread);
        }
        Optional<Notice> disagreement = comparable
                .filter(other -> other != days)
                .map(other -> new Notice(
                        Notice.Kind.HAND_IN,
                        "late days: " + days + " by the course's deadline, which counts, but " + other
                                + " by the roster's status",
                        "compare the due dates and the time zones, or set days in --adjust"));
        return new DayCount(Optional.of(BigDecimal.valueOf(days)), time, disagreement);
    }

    /** A time from the download takes priority over the roster's. */
    private static Optional<LocalDateTime> timeOf(Author author, Source source) {
        return source.history() instanceof History.Uploads uploads
                        && !uploads.attempts().isEmpty()
                ? Optional.of(uploads.attempts()
                        .getLast()
                        .firstAmong(uploads.attempts())
                        .time())
                : author.row().time();
    }

    private static Optional<Notice> undated(Author author, Source source, Policy policy) {
        Optional<Boolean> flag =
                source.history() instanceof History.Uploads uploads ? uploads.isFlaggedLate() : Optional.empty();
        if (flag.orElse(author.row().status().lateness().isPresent())
                && policy.late().countsDays()) {
            return Optional.of(Notice.noMark(
                    Rule.LATE_DAYS,
                    "the platform flags the work as late, but its late days are unknown",
                    Notice.SET_DAYS));
        }
        return flag.isEmpty() ? Optional.of(Notice.onTime("counts")) : Optional.empty();
    }

    boolean isLate() {
        return days.filter(count -> count.signum() > 0).isPresent();
    }

    MarkTerms termsWith(Entries entries) {
        return entries.termsFor(days.orElse(BigDecimal.ZERO), handInTime);
    }

    Optional<Notice> missing() {
        return doubt.filter(notice -> notice.kind() == Notice.Kind.NO_MARK);
    }

    List<Notice> notices() {
        return missing().isPresent() ? List.of() : doubt.stream().toList();
    }
}
