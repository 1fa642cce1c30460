package gossipkit.grading.gradebook.decision;

import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.gradebook.ledger.Author;
import gossipkit.grading.gradebook.ledger.Entries;
import gossipkit.grading.gradebook.ledger.HandIn;
import gossipkit.grading.gradebook.ledger.History;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Policy;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.ledger.Source;
import gossipkit.grading.gradebook.ledger.WorksheetRow;
import gossipkit.grading.gradebook.platform.PlatformDate;
import gossipkit.grading.report.marking.MarkingScheme;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds how late an upload or a plain folder is, and what the instructor should know of its attempts and its status. */
final class UploadReview {

    private static final String REMOVE_ATTEMPTS =
            "to grade an earlier attempt, remove the later ones from the download";

    private final Author author;
    private final Source source;
    private final History.Uploads uploads;
    private final Policy policy;
    private final DayCount count;

    UploadReview(Author author, Source source, History.Uploads uploads, Policy policy) {
        this.author = author;
        this.source = source;
        this.uploads = uploads;
        this.policy = policy;
        this.count = DayCount.of(author, source, policy);
    }

    Finding finding() {
        List<Notice> notices = new ArrayList<>(isLatenessSettled() ? List.of() : lateNotices());
        stateNotice().ifPresent(notices::add);
        attemptsNote().ifPresent(note -> notices.add(new Notice(Notice.Kind.VERSION, note, REMOVE_ATTEMPTS)));
        author.row().handIn().flatMap(this::outdatedFile).ifPresent(notices::add);
        if (count.isLate() && author.entries().days().isEmpty()) {
            replacedWork().ifPresent(notices::add);
        }
        notices.addAll(count.notices());
        return Finding.of(count.termsWith(author.entries()), attemptsNote(), count.missing(), rules(), notices);
    }

    private Set<Rule> rules() {
        Set<Rule> rules = EnumSet.noneOf(Rule.class);
        if (uploads.attempts().size() > 1) {
            rules.add(Rule.LAST_ATTEMPT);
        }
        Optional<LocalDateTime> last = uploads.attempts().isEmpty()
                ? author.row().handIn().map(HandIn::time)
                : Optional.of(uploads.attempts().getLast().time());
        if (count.handInTime().isPresent() && !count.handInTime().equals(last)) {
            rules.add(Rule.SAME_CODE);
        }
        return rules;
    }

    private boolean isLatenessSettled() {
        Entries entries = author.entries();
        Optional<BigDecimal> byPlatform =
                author.row().status().delay().map(policy.late()::daysOf).map(BigDecimal::valueOf);
        return count.days().isPresent() && count.days().equals(byPlatform)
                || entries.days().isPresent()
                || count.missing().isPresent()
                || entries.extension().isPresent() && count.handInTime().isPresent() && !count.isLate();
    }

    private List<Notice> lateNotices() {
        Optional<String> counted = count.days()
                .map(days -> " on the platform, and counts as "
                        + (days.signum() == 0 ? "on time" : MarkingScheme.lateness(days)));
        List<String> texts = new ArrayList<>();
        author.row()
                .status()
                .lateness()
                .ifPresent(late -> texts.add(late
                        + counted.orElse(
                                ", which costs nothing without --late-from-roster, or \"late\" in course.yaml")));
        if (uploads.isFlaggedLate().orElse(false)) {
            texts.add("late" + counted.orElse(", which costs nothing without days in --adjust"));
        }
        // The days may be deducted already, so the remedy offers to confirm them.
        return texts.stream()
                .map(text -> new Notice(Notice.Kind.LATE, text, "to confirm or change that, set days in --adjust"))
                .toList();
    }

    private Optional<Notice> stateNotice() {
        return switch (author.row().status().state()) {
            case DRAFT ->
                Optional.of(new Notice(
                        Notice.Kind.DRAFT,
                        "this is a draft, which was not submitted",
                        "if it is not to count, set mark in --adjust"));
            case REOPENED ->
                Optional.of(new Notice(
                        Notice.Kind.CONTRADICTION,
                        "the attempt was reopened, so this may be an earlier one",
                        "download it again, or set mark in --adjust"));
            case NONE ->
                source.submission()
                        .learnerId()
                        .map(_ -> new Notice(
                                Notice.Kind.CONTRADICTION,
                                "has no submission in the worksheet, which may be outdated or another assignment's",
                                "download the worksheet again"));
            case SUBMITTED, UNKNOWN -> Optional.empty();
        };
    }

    private Optional<String> attemptsNote() {
        List<HandIn> attempts = uploads.attempts();
        if (attempts.size() < 2) {
            return Optional.empty();
        }
        HandIn last = attempts.getLast();
        HandIn first = last.firstAmong(attempts);
        return Optional.of("only the last of " + attempts.size() + " attempts is graded, that of "
                + PlatformDate.text(last.time())
                + (first.equals(last)
                        ? ""
                        : "; the attempt of " + PlatformDate.text(first.time())
                                + " has the same code, so that time counts"));
    }

    /** The worksheet and the code are downloaded separately, so only earlier batches show that one is outdated. */
    private Optional<Notice> outdatedFile(HandIn now) {
        List<HandIn> recorded = author.row().recorded();
        if (now.code().equals(GradedCodeHasher.NONE) || recorded.contains(now)) {
            return Optional.empty();
        }
        String text = recorded.stream()
                .filter(now::hasCodeOf)
                .findFirst()
                .map(before -> "the hand-in time has changed from " + PlatformDate.text(before.time()) + " to "
                        + PlatformDate.text(now.time()) + ", but the code has not, so the earlier time counts")
                .orElse("the code has changed, but its hand-in time has not");
        String remedy = "download the submissions and the worksheet again. To accept both as they are, delete the lines"
                + " of learner " + author.row().key() + " in hand-ins.csv";
        return Optional.of(new Notice(Notice.Kind.HAND_IN, Rule.SAME_CODE, text, remedy));
    }

    /** The notice for a late learner's last hand-in that was on time, in the download or in an earlier batch. */
    private Optional<Notice> replacedWork() {
        List<HandIn> attempts = uploads.attempts().stream()
                .filter(attempt -> !attempt.code().equals(GradedCodeHasher.NONE))
                .toList();
        boolean isInDownload = attempts.size() > 1;
        String remedy = isInDownload ? REMOVE_ATTEMPTS : "to count that one, put its files back into the download";
        return dueTime()
                .flatMap(due -> (isInDownload ? attempts : author.row().recorded())
                        .stream()
                                .map(HandIn::time)
                                .filter(time -> policy.late().daysBetween(due, time) == 0)
                                .max(Comparator.naturalOrder()))
                .map(time -> new Notice(
                        Notice.Kind.OTHER_WORK,
                        Rule.LAST_ATTEMPT,
                        "a late hand-in replaces that of " + PlatformDate.text(time) + ", which was on time",
                        remedy + ". To keep the graded code, set days in --adjust"));
    }

    /** Moodle's own due time is the hand-in time less the delay in the status, which may be rounded. */
    private Optional<LocalDateTime> dueTime() {
        WorksheetRow row = author.row();
        Optional<LocalDateTime> ofPlatform = policy.uploadDays() == Policy.UploadDays.PLATFORM
                ? row.handIn()
                        .flatMap(now ->
                                row.status().delay().map(delay -> now.time().minusMinutes(delay.toMinutes())))
                : Optional.empty();
        return Stream.of(policy.dueTimeOfUploads(source.authors()).lastMinute(), ofPlatform)
                .flatMap(Optional::stream)
                .max(Comparator.naturalOrder());
    }
}
