package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.lab.LatePolicy;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** When and how each learner has handed in, by the roster and the receipts. */
public final class HandIns {

    private final Roster roster;
    private final Attribution attribution;
    private final Adjustments adjustments;
    private final LatePolicy policy;
    private final Map<String, Receipt> receipts = new HashMap<>();
    private final Map<Learner, Caution> doubts = new HashMap<>();
    private final Set<String> unusable = new HashSet<>();

    HandIns(Roster roster, Attribution attribution, Adjustments adjustments, LatePolicy policy) {
        this.roster = roster;
        this.attribution = attribution;
        this.adjustments = adjustments;
        this.policy = policy;
    }

    /** Adds a submission's receipt, before late days are counted. */
    public void add(String submission, Receipt receipt) {
        receipts.put(submission, receipt);
    }

    /** Notes a submission that has no version to grade. It is neither late nor on time. */
    public void addUnusable(String submission) {
        unusable.add(submission);
    }

    /** Which version of the submission was graded, if there is a choice. */
    public Optional<String> noteOn(String submission) {
        return Optional.ofNullable(receipts.get(submission)).flatMap(Receipt::note);
    }

    /** The latest extension of those learners. */
    public Optional<Deadline> extensionOf(List<Learner> authors) {
        return authors.stream()
                .flatMap(author -> adjustments.of(author).extension.stream())
                .max(Comparator.comparing(Deadline::lastMinute));
    }

    /**
     * Counts late days from the hand-in times. Late days that were added before count instead.
     *
     * @param deadline empty if the platform's own due date counts
     * @throws UsageError if the roster does not tell what is needed
     */
    public void countLateDays(Optional<Deadline> deadline) {
        if (deadline.isEmpty() && !roster.is(RosterFormat::hasStatus)) {
            throw new UsageError("--late-from-roster needs Moodle's grading worksheet, with its column Status, as"
                    + " --roster. With another roster, use --late");
        }
        for (Learner learner : roster.learners()) {
            LearnerTerms terms = adjustments.of(learner);
            boolean handedIn =
                    attribution.submissionsOf(learner).stream().anyMatch(one -> !unusable.contains(one.name()));
            if (handedIn && terms.lateDays.isEmpty()) {
                count(learner, terms, deadline)
                        .ifPresent(doubt -> doubts.put(learner, new Caution(Caution.Kind.HAND_IN, doubt)));
            }
        }
    }

    /** Sets the learner's late days, and returns what the instructor should check. */
    private Optional<String> count(Learner learner, LearnerTerms terms, Optional<Deadline> deadline) {
        Optional<Duration> reported = statusOf(learner).delay();
        Optional<Deadline> due = terms.extension.or(() -> deadline);
        terms.handInTime = due.flatMap(any -> timeOf(learner));
        Optional<Duration> measured = due.flatMap(last -> delayAfter(last.lastMinute(), learner, terms.handInTime));
        // The platform knows nothing of an extension in the instructor's table.
        Optional<Duration> comparable = reported.filter(any -> terms.extension.isEmpty());
        Optional<Long> days = measured.or(() -> comparable).map(policy::daysOf);
        terms.lateDays = Optional.of(BigDecimal.valueOf(days.orElse(0L)));
        if (days.isEmpty() && !isOnTimeByPlatform(learner)) {
            return Optional.of(
                    "counts as on time, since the hand-in time is unknown: enter any late days with --adjust");
        }
        return comparable
                .map(policy::daysOf)
                .filter(other -> !other.equals(days.get()))
                .map(other -> "late days: " + days.get() + " by the course's deadline, which counts, but " + other
                        + " by the roster's status: compare the due dates and the time zones");
    }

    /** A download that flags some submissions as late thereby says that the others are not. */
    private boolean isOnTimeByPlatform(Learner learner) {
        return receiptOf(learner).filter(receipt -> !receipt.late()).isPresent()
                && receipts.values().stream().anyMatch(Receipt::late);
    }

    /** The whole minutes since that due date, or since a later one of the learner's own; negative if it is early. */
    private Optional<Duration> delayAfter(LocalDateTime due, Learner learner, Optional<LocalDateTime> time) {
        LocalDateTime last = formatWithTimesOf(learner)
                .flatMap(format -> format.dueDateOf(learner))
                .filter(due::isBefore)
                .orElse(due);
        return time.map(at -> Duration.between(last, at.truncatedTo(ChronoUnit.MINUTES)));
    }

    private Optional<LocalDateTime> timeOf(Learner learner) {
        return formatWithTimesOf(learner)
                .flatMap(format -> format.handInTimeOf(learner))
                .or(() -> receiptOf(learner).flatMap(Receipt::time));
    }

    /** Empty for a reopened attempt, whose time is when the instructor reopened it. */
    private Optional<RosterFormat> formatWithTimesOf(Learner learner) {
        return roster.format().filter(any -> statusOf(learner).state() != SubmissionStatus.State.REOPENED);
    }

    private Optional<Receipt> receiptOf(Learner learner) {
        return attribution.onlySubmissionOf(learner).map(only -> receipts.get(only.name()));
    }

    SubmissionStatus statusOf(Learner learner) {
        return roster.format().map(format -> format.statusOf(learner)).orElse(SubmissionStatus.UNKNOWN);
    }

    List<Caution> cautionsOf(Learner learner) {
        Optional<String> counted = adjustments
                .of(learner)
                .lateDays
                .map(days -> " on the platform, and counts as "
                        + (days.signum() == 0 ? "on time" : MarkingScheme.lateness(days)));
        List<Caution> cautions = new ArrayList<>();
        if (!attribution.submissionsOf(learner).isEmpty()) {
            cautions.addAll(Caution.of(statusOf(learner), counted));
        }
        receiptOf(learner).ifPresent(receipt -> cautions.addAll(receipt.cautions(counted)));
        Optional.ofNullable(doubts.get(learner)).ifPresent(cautions::add);
        return cautions;
    }
}
