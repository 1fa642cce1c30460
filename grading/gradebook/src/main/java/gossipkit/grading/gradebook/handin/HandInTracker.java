package gossipkit.grading.gradebook.handin;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Deadline;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.gradebook.marking.Adjustments;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.PlatformDate;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.RosterFormat;
import gossipkit.grading.gradebook.platform.SubmissionStatus;
import gossipkit.grading.gradebook.platform.Teams;
import gossipkit.grading.report.marking.LearnerTerms;
import gossipkit.grading.report.marking.MarkingScheme;
import java.math.BigDecimal;
import java.nio.file.Path;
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
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tracks when each learner handed in, counts late days, and collects notices about doubtful times and versions.
 * "Typed days" are late days that the instructor entered. The "record" is the {@link HandInRecord} of earlier batches.
 */
public final class HandInTracker {

    /** The remedy for a hand-in time that is unknown or doubtful. */
    public static final String ENTER_DAYS = "enter any late days with --adjust";

    private static final String SET_DAYS = "enter them, or 0, in --late or as days in --adjust";

    private final Roster roster;
    private final SubmissionAuthors authors;
    private final Adjustments adjustments;
    private final LatePolicy policy;
    private final Map<String, HandInReceipt> receipts = new HashMap<>();
    private final Map<Learner, List<Notice>> noticesByLearner = new HashMap<>();
    private final Map<Learner, LocalDateTime> recordedTimes = new HashMap<>();
    private final Map<String, List<LocalDateTime>> replacedAttempts = new HashMap<>();
    private final Map<String, String> notes = new HashMap<>();
    private final Map<Learner, Notice> missingFacts = new HashMap<>();
    private final Set<String> clones = new HashSet<>();
    private final Set<String> unusable = new HashSet<>();
    private Optional<Notice> cohortNotice = Optional.empty();
    private Optional<HandInRecord> record = Optional.empty();
    private Optional<TypedDaysRecord> typedDays = Optional.empty();

    public HandInTracker(Roster roster, SubmissionAuthors authors, Adjustments adjustments, LatePolicy policy) {
        this.roster = roster;
        this.authors = authors;
        this.adjustments = adjustments;
        this.policy = policy;
    }

    /** Adds a submission's receipt, before late days are counted. */
    public void add(String submission, HandInReceipt receipt) {
        receipts.put(submission, receipt);
    }

    /** Notes a submission that has no version to grade. It is neither late nor on time. */
    public void addUnusable(String submission) {
        unusable.add(submission);
    }

    /** Notes a git clone. Its commits date it, and a platform's status says nothing about its files. */
    public void addClone(String submission) {
        clones.add(submission);
    }

    public boolean hasClones() {
        return !clones.isEmpty();
    }

    public void addNote(String submission, String note) {
        notes.put(submission, note);
    }

    /** Which version of the submission was graded, if there is a choice. */
    public Optional<String> noteOn(String submission) {
        return Optional.ofNullable(notes.get(submission))
                .or(() -> Optional.ofNullable(receipts.get(submission)).flatMap(HandInReceipt::note));
    }

    /** Gives a submission the time of an earlier attempt with the same code. */
    public void backdate(String submission, LocalDateTime time) {
        add(submission, receipts.get(submission).backdated(time));
    }

    public void addNotice(String submission, Notice notice) {
        authors.authorsOf(submission).forEach(author -> addNotice(author, notice));
    }

    private void addNotice(Learner learner, Notice notice) {
        noticesByLearner.computeIfAbsent(learner, first -> new ArrayList<>()).add(notice);
    }

    /** Notes why the learner can get no mark until the instructor supplies a fact. The first reason stays. */
    public void withholdMark(Learner learner, Notice reason) {
        missingFacts.putIfAbsent(learner, reason);
    }

    public Optional<Notice> whyNoMark(Learner learner) {
        return Optional.ofNullable(missingFacts.get(learner));
    }

    /** The most late days, even 0, that the instructor has entered for an author of the submission; rounded up. */
    public Optional<Long> typedDaysOf(String submission) {
        return authors.authorsOf(submission).stream()
                .filter(this::hasTypedDays)
                .flatMap(author -> adjustments.of(author).lateDays.stream())
                .max(Comparator.naturalOrder())
                .map(days -> (long) Math.ceil(days.doubleValue()));
    }

    private boolean hasTypedDays(Learner learner) {
        return adjustments.of(learner).hasTypedDays;
    }

    /** Notes an earlier attempt with other code than the graded one. */
    public void addReplacedAttempt(String submission, LocalDateTime time) {
        replacedAttempts.computeIfAbsent(submission, first -> new ArrayList<>()).add(time);
    }

    public boolean isSameTeam(String submission, String other) {
        return submission.equals(other)
                || authors.authorsOf(submission).stream()
                        .flatMap(author ->
                                authors.teamOf(author).map(Teams.Team::members).orElse(Set.of(author)).stream())
                        .anyMatch(authors.authorsOf(other)::contains);
    }

    /** Reads the recorded times and typed days. Only those of the same {@code graded} (lab and files) count. */
    public void openRecord(Path out, String graded) {
        record = Optional.of(new HandInRecord(out, graded));
        typedDays = Optional.of(new TypedDaysRecord(out, graded));
    }

    /** Whether an earlier batch has recorded the hash of some code. */
    public boolean hasRecordedHashes() {
        return !record.orElseThrow().isEmpty() || !typedDays.orElseThrow().isEmpty();
    }

    /** Gives recorded code another hash. */
    public void replaceHash(String old, String now) {
        record.orElseThrow().replaceHash(old, now);
        typedDays.orElseThrow().replaceHash(old, now);
    }

    /** Adds a notice if late days were entered for code with another hash. Call {@link #openRecord} first. */
    public void compareWithTypedDays(String submission, Supplier<String> hash) {
        for (Learner author : authors.authorsOf(submission)) {
            adjustments
                    .of(author)
                    .lateDays
                    .filter(any -> hasTypedDays(author)
                            && authors.onlySubmissionOf(author).isPresent())
                    .flatMap(days -> typedDays.orElseThrow().add(author, days, hash.get()))
                    .ifPresent(notice -> addNotice(author, notice));
        }
    }

    /** Checks that the roster's time belongs to the code with that hash. Call {@link #openRecord} first. */
    public void compareWithRecord(String submission, Supplier<String> hash) {
        for (Learner author : authors.authorsOf(submission)) {
            rosterTimeOf(author)
                    .filter(any -> authors.onlySubmissionOf(author).isPresent())
                    .flatMap(time -> record.orElseThrow().add(author, time, hash.get()))
                    .ifPresent(doubt -> {
                        recordedTimes.put(author, doubt.time());
                        addNotice(author, new Notice(Notice.Kind.HAND_IN, doubt.text(), doubt.remedy()));
                    });
        }
    }

    public void write(OutputFolder out) {
        record.ifPresent(open -> open.write(out));
        typedDays.ifPresent(open -> open.write(out));
    }

    /** The last minute that is on time for all authors of a submission; empty without a deadline or an extension. */
    public Optional<LocalDateTime> dueTimeOf(String submission, Optional<Deadline> deadline) {
        List<Learner> team = authors.authorsOf(submission);
        List<LocalDateTime> times = new ArrayList<>();
        Stream.concat(deadline.stream(), extensionsOf(team)).forEach(due -> times.add(due.lastMinute()));
        if (!times.isEmpty()) {
            team.forEach(member ->
                    roster.format().flatMap(format -> format.dueDateOf(member)).ifPresent(times::add));
        }
        return times.stream().max(Comparator.naturalOrder());
    }

    private Stream<Deadline> extensionsOf(List<Learner> team) {
        return team.stream().flatMap(member -> adjustments.of(member).extension.stream());
    }

    /** The whole minutes from a due time to a hand-in; negative if it is early. */
    public static Duration delay(LocalDateTime due, LocalDateTime time) {
        return Duration.between(due, time.truncatedTo(ChronoUnit.MINUTES));
    }

    /**
     * Counts late days from the hand-in times. A learner who already has late days keeps them.
     *
     * @param deadline empty if the platform's own due date counts
     * @throws UsageError if the roster does not tell what is needed
     */
    public void countLateDays(Optional<Deadline> deadline) {
        if (deadline.isEmpty() && !roster.is(RosterFormat::hasStatus)) {
            throw new UsageError("--late-from-roster needs Moodle's grading worksheet, with its column Status, as"
                    + " --roster. With another roster, use --late");
        }
        boolean hasTimes = hasClones()
                || roster.is(RosterFormat::hasStatus)
                || receipts.values().stream().anyMatch(HandInReceipt::tellsLateness);
        if (!hasTimes) {
            cohortNotice = Optional.of(onTimeNotice("all work counts"))
                    .filter(any -> roster.learners().stream().noneMatch(this::hasTypedDays));
            return;
        }
        for (Learner learner : roster.learners()) {
            // A clone's commits give its days, unless the instructor asks for those of the platform.
            boolean hasPlatformDays =
                    deadline.isEmpty() && statusOf(learner).delay().isPresent();
            if (adjustments.of(learner).lateDays.isEmpty()) {
                authors.submissionsOf(learner).stream()
                        .filter(one -> !unusable.contains(one.name()))
                        .filter(one -> hasPlatformDays || !clones.contains(one.name()))
                        .findFirst()
                        .flatMap(one -> countLateDaysOf(learner, one.name(), deadline))
                        .ifPresent(doubt -> addDoubt(learner, doubt));
            }
        }
    }

    private void addDoubt(Learner learner, Notice doubt) {
        if (doubt.kind() == Notice.Kind.NO_MARK) {
            withholdMark(learner, doubt);
        } else {
            addNotice(learner, doubt);
        }
    }

    /** The notice that no submission shows when it was handed in, although the course deducts late days. */
    public Optional<Notice> cohortNotice() {
        return cohortNotice;
    }

    /**
     * Sets the learner's late days, and returns what the instructor should check. The days come from the hand-in time,
     * or else from the roster's status. Without a course deadline, the lower of the two counts. A learner is on time if
     * neither is known, unless the platform says late.
     */
    private Optional<Notice> countLateDaysOf(Learner learner, String submission, Optional<Deadline> deadline) {
        LearnerTerms terms = adjustments.of(learner);
        List<Learner> team = authors.authorsOf(submission);
        Optional<LocalDateTime> due = dueTimeOf(submission, deadline);

        terms.handInTime = due.flatMap(any -> timeOf(learner));
        terms.lateDays = Optional.of(BigDecimal.ZERO);
        Optional<Long> platformDays = team.stream()
                .flatMap(member -> reportedDelayOf(member).stream())
                .map(policy::daysOf)
                .min(Comparator.naturalOrder());
        // The platform knows nothing of an extension in the instructor's table.
        Optional<Long> comparableDays =
                platformDays.filter(any -> extensionsOf(team).findAny().isEmpty());
        Optional<Long> counted = terms.handInTime
                .map(time -> policy.daysOf(delay(due.orElseThrow(), time)))
                .map(measured -> deadline.isEmpty() ? Math.min(measured, platformDays.orElse(measured)) : measured)
                .or(() -> comparableDays);
        if (counted.isEmpty()) {
            return undatedNotice(learner);
        }
        long days = counted.get();
        Optional<Notice> unreadDueDate =
                due.filter(any -> days > platformDays.orElse(0L)).flatMap(time -> unreadDueDateOf(submission, time));
        if (unreadDueDate.isPresent()) {
            return unreadDueDate;
        }
        terms.lateDays = Optional.of(BigDecimal.valueOf(days));
        if (days > 0) {
            Stream.of(due, platformDueTimeOf(learner).filter(any -> deadline.isEmpty()))
                    .flatMap(Optional::stream)
                    .max(Comparator.naturalOrder())
                    .flatMap(time -> replacedWorkOf(learner, submission, time))
                    .ifPresent(notice -> addNotice(learner, notice));
        }
        return comparableDays
                .filter(other -> other != days)
                .map(other -> new Notice(
                        Notice.Kind.HAND_IN,
                        "late days: " + days + " by the course's deadline, which counts, but " + other
                                + " by the roster's status",
                        "compare the due dates and the time zones, or set days in --adjust"));
    }

    private Optional<Notice> undatedNotice(Learner learner) {
        Optional<Boolean> flag = receiptOf(learner).flatMap(HandInReceipt::late);
        if (flag.orElse(statusOf(learner).lateness().isPresent()) && policy.countsDays()) {
            return Optional.of(new Notice(
                    Notice.Kind.NO_MARK,
                    "the platform flags the work as late, but its late days are unknown",
                    SET_DAYS));
        }
        return Optional.of(onTimeNotice("counts")).filter(any -> flag.isEmpty());
    }

    private static Notice onTimeNotice(String counts) {
        return new Notice(Notice.Kind.HAND_IN, counts + " as on time, since the hand-in time is unknown", ENTER_DAYS);
    }

    /** The platform's due time: the hand-in time minus the delay in the roster's status, which may be rounded. */
    private Optional<LocalDateTime> platformDueTimeOf(Learner learner) {
        return rosterTimeOf(learner)
                .flatMap(time -> statusOf(learner).delay().map(delay -> time.minusMinutes(delay.toMinutes())));
    }

    /** The notice for a late learner's last on-time hand-in, in the download or in the record. */
    private Optional<Notice> replacedWorkOf(Learner learner, String submission, LocalDateTime due) {
        List<LocalDateTime> recorded = record.map(open -> open.timesOf(learner)).orElse(List.of());
        String remedy = replacedAttempts.containsKey(submission)
                ? HandInReceipt.REMOVE_ATTEMPTS
                : "to count that one, grade the earlier download with another --out, and set mark in --adjust";
        return replacedAttempts.getOrDefault(submission, recorded).stream()
                .filter(time -> policy.daysOf(delay(due, time)) == 0)
                .max(Comparator.naturalOrder())
                .map(time -> new Notice(
                        Notice.Kind.OTHER_WORK,
                        "a late hand-in replaces that of " + PlatformDate.text(time) + ", which was on time",
                        remedy + ". To keep the graded code, set days in --adjust"));
    }

    /** Withholds the marks for a clone with late commits, if a due date that the kit cannot read may excuse these. */
    public void requireReadableDueDate(String submission, LocalDateTime due) {
        unreadDueDateOf(submission, due)
                .ifPresent(reason -> authors.authorsOf(submission).stream()
                        .filter(author -> !hasTypedDays(author))
                        .forEach(author -> withholdMark(author, reason)));
    }

    private Optional<Notice> unreadDueDateOf(String submission, LocalDateTime due) {
        return authors.authorsOf(submission).stream()
                .flatMap(member -> roster.format().flatMap(format -> format.unreadDueDateOf(member, due)).stream())
                .findFirst()
                .map(header -> new Notice(
                        Notice.Kind.NO_MARK,
                        "the late days are unknown, since the roster's column \"" + header
                                + "\" may hold a later due date, which the kit cannot read",
                        SET_DAYS));
    }

    /** The delay in the roster's status, reduced if the record shows that the same code was handed in earlier. */
    private Optional<Duration> reportedDelayOf(Learner learner) {
        Duration backdating = Optional.ofNullable(recordedTimes.get(learner))
                .map(time -> Duration.between(time, rosterTimeOf(learner).orElseThrow()))
                .orElse(Duration.ZERO);
        return statusOf(learner)
                .delay()
                .map(delay ->
                        backdating.isZero() ? delay : delay.minus(backdating).truncatedTo(ChronoUnit.MINUTES));
    }

    /** The hand-in time. A time from the download takes priority over the roster's. */
    private Optional<LocalDateTime> timeOf(Learner learner) {
        formatWithTimesOf(learner).ifPresent(format -> format.requireReadableTime(learner));
        return receiptOf(learner)
                .flatMap(HandInReceipt::time)
                .or(() -> Optional.ofNullable(recordedTimes.get(learner)))
                .or(() -> rosterTimeOf(learner));
    }

    private Optional<LocalDateTime> rosterTimeOf(Learner learner) {
        return formatWithTimesOf(learner).flatMap(format -> format.handInTimeOf(learner));
    }

    /** Empty for a reopened attempt, whose time is when the instructor reopened it. */
    private Optional<RosterFormat> formatWithTimesOf(Learner learner) {
        return roster.format().filter(any -> statusOf(learner).state() != SubmissionStatus.State.REOPENED);
    }

    private Optional<HandInReceipt> receiptOf(Learner learner) {
        return authors.onlySubmissionOf(learner).map(only -> receipts.get(only.name()));
    }

    public SubmissionStatus statusOf(Learner learner) {
        return roster.format().map(format -> format.statusOf(learner)).orElse(SubmissionStatus.UNKNOWN);
    }

    public List<Notice> noticesOf(Learner learner) {
        Optional<String> counted = adjustments
                .of(learner)
                .lateDays
                .map(days -> " on the platform, and counts as "
                        + (days.signum() == 0 ? "on time" : MarkingScheme.lateness(days)));
        List<Notice> notices = new ArrayList<>();
        authors.submissionsOf(learner).stream()
                .filter(own -> !clones.contains(own.name()))
                .findFirst()
                .ifPresent(own -> notices.addAll(
                        Notice.of(statusOf(learner), counted, own.learnerId().isPresent())));
        receiptOf(learner).ifPresent(receipt -> notices.addAll(receipt.notices(counted, hasTypedDays(learner))));
        LearnerTerms terms = adjustments.of(learner);
        boolean platformAgrees = terms.lateDays.isPresent()
                && terms.lateDays.equals(
                        statusOf(learner).delay().map(policy::daysOf).map(BigDecimal::valueOf));
        if (platformAgrees
                || hasTypedDays(learner)
                || missingFacts.containsKey(learner)
                || terms.extension.isPresent() && terms.handInTime.isPresent() && !terms.isLate()) {
            notices.removeIf(notice -> notice.kind() == Notice.Kind.LATE);
        }
        notices.addAll(noticesByLearner.getOrDefault(learner, List.of()));
        return notices;
    }
}
