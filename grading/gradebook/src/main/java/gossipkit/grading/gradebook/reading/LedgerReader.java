package gossipkit.grading.gradebook.reading;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.ledger.Author;
import gossipkit.grading.gradebook.ledger.Authors;
import gossipkit.grading.gradebook.ledger.Entries;
import gossipkit.grading.gradebook.ledger.HandIn;
import gossipkit.grading.gradebook.ledger.HandIn.Evidence;
import gossipkit.grading.gradebook.ledger.History;
import gossipkit.grading.gradebook.ledger.LearnerFacts;
import gossipkit.grading.gradebook.ledger.Ledger;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Policy;
import gossipkit.grading.gradebook.ledger.Policy.UploadDays;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.ledger.Source;
import gossipkit.grading.gradebook.ledger.WorksheetRow;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.RosterFormat;
import gossipkit.grading.gradebook.platform.SubmissionStatus;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Gathers the facts of a batch from the submissions, the roster and the instructor's entries. It decides nothing. */
public final class LedgerReader {

    private final SubmissionAuthors owners;
    private final Roster roster;
    private final Adjustments adjustments;
    private final Policy policy;
    private final CodeReader code;
    private final Optional<HandInRecords> records;
    private final Map<Learner, Author> authors = new HashMap<>();
    private final Map<Map.Entry<String, Optional<String>>, Source> sources = new HashMap<>();

    /** @param records are brought up to date, but not written */
    public LedgerReader(
            SubmissionAuthors owners,
            Adjustments adjustments,
            Policy policy,
            CodeReader code,
            Optional<HandInRecords> records) {
        this.owners = owners;
        this.roster = owners.roster();
        this.adjustments = adjustments;
        this.policy = policy;
        this.code = code;
        this.records = records;
    }

    /** @throws UsageError if the roster does not tell what the policy needs */
    public Ledger read() {
        if (policy.uploadDays() == UploadDays.PLATFORM && !roster.is(RosterFormat::hasStatus)) {
            throw new UsageError("--late-from-roster needs Moodle's grading worksheet, with its column Status, as"
                    + " --roster. With another roster, use --late");
        }
        if (policy.uploadDays() == UploadDays.NOWHERE
                && (!owners.hasClones() || policy.deadline().isEmpty())) {
            adjustments.noteUnusedExtensions();
        }
        roster.learners().forEach(learner -> authors.put(learner, new Author(adjustments.of(learner), rowOf(learner))));

        SequencedMap<String, Source> all = new LinkedHashMap<>();
        owners.submissions().forEach(one -> all.put(one.name(), sourceOf(one, Optional.empty())));
        SequencedMap<Learner, LearnerFacts> learners = new LinkedHashMap<>();
        roster.learners().forEach(learner -> learners.put(learner, factsOf(learner)));

        // If nothing has a time, one notice says so for everybody.
        boolean lacksTimes = policy.uploadDays() != UploadDays.NOWHERE
                && !roster.is(RosterFormat::hasStatus)
                && all.values().stream().noneMatch(LedgerReader::tellsLateness);
        boolean hasTypedDays = authors.values().stream()
                .anyMatch(author -> author.entries().days().isPresent());
        return new Ledger(
                roster,
                lacksTimes ? policy.withoutUploadDays() : policy,
                learners,
                all,
                owners.bySubmission(),
                owners.unowned(),
                lacksTimes && !hasTypedDays ? List.of(Notice.onTime("all work counts")) : List.of());
    }

    private static boolean tellsLateness(Source source) {
        return !(source.history() instanceof History.Uploads(List<HandIn> attempts, Optional<Boolean> flag))
                || !attempts.isEmpty()
                || flag.isPresent();
    }

    private WorksheetRow rowOf(Learner learner) {
        if (roster.format().isEmpty()) {
            return WorksheetRow.NONE;
        }
        RosterFormat format = roster.format().get();
        SubmissionStatus status = format.statusOf(learner);
        // The time of a reopened attempt is when the instructor reopened it.
        Optional<HandIn> handIn = status.state() == SubmissionStatus.State.REOPENED
                ? Optional.empty()
                : format.handInTimeOf(learner)
                        .map(time -> new HandIn(uploadedCodeOf(learner), time, Evidence.WORKSHEET));
        records.ifPresent(open -> handIn.ifPresent(now -> open.times().add(learner, now)));
        return new WorksheetRow(
                HandInRecord.keyOf(learner),
                status,
                format.dueDateOf(learner),
                handIn,
                records.map(open -> open.times().of(learner)).orElse(List.of()),
                due -> format.unreadDueDateOf(learner, due));
    }

    /** The code that the worksheet's time belongs to, if that is clear. */
    private String uploadedCodeOf(Learner learner) {
        return owners.onlySubmissionOf(learner)
                .filter(only ->
                        !owners.isClone(only) && !owners.download().attempts().containsKey(only.name()))
                .map(code::hashOf)
                .orElse(GradedCodeHasher.NONE);
    }

    private Source sourceOf(Submission one, Optional<String> commit) {
        return sources.computeIfAbsent(Map.entry(one.name(), commit), _ -> {
            Authors team = new Authors(
                    owners.authorsOf(one.name()).stream().map(authors::get).toList());
            Set<Rule> ownership = owners.rulesOf(one);
            return code.cloneOf(one, team, commit)
                    .map(clone -> new Source(clone.submission(), team, ownership, clone.history(), clone.notices()))
                    .orElseGet(() -> new Source(one, team, ownership, uploadsOf(one), plainFolderNotices(one, team)));
        });
    }

    private History uploadsOf(Submission one) {
        SubmissionDownload download = owners.download();
        SortedMap<LocalDateTime, Map<String, Path>> files =
                download.attempts().getOrDefault(one.name(), new TreeMap<>());
        boolean comparesCode = files.size() > 1 && policy.uploadDays() != UploadDays.NOWHERE;
        List<HandIn> attempts = new ArrayList<>();
        files.forEach((time, own) -> {
            Submission attempt = time.equals(files.lastKey()) ? one : one.withUploads(own);
            attempts.add(
                    new HandIn(comparesCode ? code.hashOf(attempt) : GradedCodeHasher.NONE, time, Evidence.DOWNLOAD));
        });
        Optional<Boolean> isFlaggedLate = download.names().getOrDefault(one.name(), List.of()).stream()
                .filter(name -> name.platform().flagsLateWork())
                .map(name -> name.attempt().late())
                .reduce(Boolean::logicalOr);
        return new History.Uploads(attempts, isFlaggedLate);
    }

    private List<Notice> plainFolderNotices(Submission one, Authors team) {
        boolean isAmongClones =
                policy.onlyCommits() && owners.download().latestOf(one.name()).isEmpty();
        return isAmongClones
                        && one.defect().isEmpty()
                        && policy.daysForCommits(team).isEmpty()
                ? List.of(new Notice(
                        Notice.Kind.VERSION,
                        Rule.LATE_DAYS,
                        "this is no git clone, so it is graded as it is",
                        Notice.ENTER_DAYS))
                : List.of();
    }

    private LearnerFacts factsOf(Learner learner) {
        Author author = authors.get(learner);
        List<Source> own = owners.submissionsOf(learner).stream()
                .map(one -> sourceOf(one, author.entries().commit()))
                .toList();
        List<Notice> notices = new ArrayList<>();
        if (own.size() == 1 && own.getFirst().submission().defect().isEmpty()) {
            requireReadableTime(learner, own.getFirst());
            compareWithTypedDays(learner, own.getFirst()).ifPresent(notices::add);
        }
        owners.spellingDoubt(learner).ifPresent(notices::add);
        return new LearnerFacts(
                author,
                own,
                owners.absenceOf(learner, author.row().status()),
                code.otherRepositoryOf(learner),
                owners.uncollectedMemberOf(learner).map(roster::labelOf),
                notices);
    }

    private void requireReadableTime(Learner learner, Source source) {
        Author author = authors.get(learner);
        boolean needsTime = policy.countsUploadDays(author, source)
                && author.entries().days().isEmpty()
                && policy.dueTimeOfUploads(source.authors()).lastMinute().isPresent()
                && author.row().status().state() != SubmissionStatus.State.REOPENED;
        if (needsTime) {
            roster.format().ifPresent(format -> format.requireReadableTime(learner));
        }
    }

    private Optional<Notice> compareWithTypedDays(Learner learner, Source source) {
        Entries entries = authors.get(learner).entries();
        Optional<BigDecimal> days = source.isClone()
                ? policy.daysForCommits(entries)
                : entries.days().map(Entries.Days::count);
        if (days.isEmpty() || records.isEmpty()) {
            return Optional.empty();
        }
        String hash = source.history() instanceof History.Commits commits
                ? commits.newest().handIn().code()
                : code.hashOf(source.submission());
        return records.get().typedDays().add(learner, days.get(), entries.commit(), hash);
    }
}
