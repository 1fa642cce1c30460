package gossipkit.grading.gradebook.ledger;

import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.report.marking.MarkingScheme;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * How a course marks, whichever keys and options have stated it.
 *
 * @param acceptsLateCommits whether a commit after the due time can count without an entry of the instructor
 * @param onlyCommits whether code in a clone's folder that is not committed is ignored
 */
public record Policy(
        MarkingScheme scheme,
        Optional<Deadline> deadline,
        UploadDays uploadDays,
        boolean acceptsLateCommits,
        boolean onlyCommits) {

    /** Where the late days of an upload come from, unless the instructor has typed them. */
    public enum UploadDays {
        NOWHERE,
        /** The hand-in time, against the course's deadline. */
        HAND_IN_TIME,
        /** Moodle's status, which counts from Moodle's due date. */
        PLATFORM
    }

    public static Policy of(MarkingScheme scheme, CourseTerms course, boolean lateFromRoster, boolean atDeadline) {
        boolean hasLatePolicy = course.late().isPresent();
        UploadDays days =
                lateFromRoster ? UploadDays.PLATFORM : hasLatePolicy ? UploadDays.HAND_IN_TIME : UploadDays.NOWHERE;
        return new Policy(scheme, course.due(), days, hasLatePolicy && !atDeadline, atDeadline);
    }

    public Policy withoutUploadDays() {
        return new Policy(scheme, deadline, UploadDays.NOWHERE, acceptsLateCommits, onlyCommits);
    }

    public LatePolicy late() {
        return scheme.late();
    }

    /** How many late days a commit may have; {@link Long#MAX_VALUE} if the course sets no limit. */
    public long daysAllowed() {
        return acceptsLateCommits ? late().maxDays().map(Integer::longValue).orElse(Long.MAX_VALUE) : 0;
    }

    /** The first moment from which no new commit can earn a point. */
    public Instant endOfAcceptedDays(DueTime due) {
        return due.endOfDay(acceptsLateCommits ? late().lastAcceptedDay() : 0);
    }

    /** An extension alone makes no commit late. */
    public DueTime dueTimeOfCommits(Authors authors) {
        return deadline.isPresent()
                ? authors.dueTime(deadline, late())
                : new DueTime(deadline, late(), Optional.empty());
    }

    /** A clone's commits give its days, unless the instructor asks for those of the platform. */
    public boolean countsUploadDays(Author author, Source source) {
        return source.submission().defect().isEmpty()
                && switch (uploadDays) {
                    case NOWHERE -> false;
                    case HAND_IN_TIME -> !source.isClone();
                    case PLATFORM ->
                        !source.isClone() || author.row().status().delay().isPresent();
                };
    }

    public DueTime dueTimeOfUploads(Authors authors) {
        return authors.dueTime(uploadDays == UploadDays.PLATFORM ? Optional.empty() : deadline, late());
    }

    /** The typed days that let a learner's late commits count. A mere 0 in {@code --late} lifts no strict deadline. */
    public Optional<BigDecimal> daysForCommits(Entries entries) {
        return entries.days()
                .filter(days -> acceptsLateCommits || days.isDeliberate())
                .map(Entries.Days::count);
    }

    /** The most that any of the authors has, rounded up. */
    public Optional<Long> daysForCommits(Authors authors) {
        return authors.members().stream()
                .flatMap(member -> daysForCommits(member.entries()).stream())
                .max(Comparator.naturalOrder())
                .map(Policy::wholeDays);
    }

    public static long wholeDays(BigDecimal days) {
        return (long) Math.ceil(days.doubleValue());
    }
}
