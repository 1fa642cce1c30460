package gossipkit.grading.gradebook;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.handin.HandInReceipt;
import gossipkit.grading.gradebook.handin.HandInTracker;
import gossipkit.grading.gradebook.handin.Notice;
import gossipkit.grading.gradebook.handin.SubmissionAuthors;
import gossipkit.grading.gradebook.handin.SubmissionDownload;
import gossipkit.grading.gradebook.marking.Adjustments;
import gossipkit.grading.gradebook.marking.EnteredScores;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.RowLearnerMatcher;
import gossipkit.grading.gradebook.versions.VersionChooser;
import gossipkit.grading.report.marking.LearnerTerms;
import gossipkit.grading.report.marking.Mark;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import gossipkit.grading.report.text.Feedback;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The marks of a class. It never guesses whose a submission is: what is unclear gets no mark, and is listed. */
public final class Gradebook {

    /** The file with a line for each learner. */
    public static final String MARKS = "final.csv";

    /** The roster with the marks. Moodle and Canvas get a {@link PlatformUpload} in its place. */
    public static final String IMPORT = "gradebook.csv";

    static final String NOTHING = "handed in nothing";
    static final String NO_FILE = "no file to grade";

    private final Roster roster;
    private final Optional<ImportFile> importFile;
    private final MarkingScheme scheme;
    private final Adjustments adjustments;
    private final SubmissionAuthors attribution;
    private final HandInTracker handIns;
    private final EnteredScores scores;
    private final VersionChooser versions;
    private final ScoreInputs inputs = new ScoreInputs();
    private final Map<Map.Entry<String, Work>, List<LostPoints>> losses = new ConcurrentHashMap<>();
    private final Set<Notice> cohortNotices = new CopyOnWriteArraySet<>();

    /**
     * Something that a person has to look at.
     *
     * @param name of a learner or a submission
     * @param reason in a line
     */
    public record Problem(String name, String reason) {
        /** Makes the text safe to print. */
        public Problem {
            name = Harmless.line(name, Harmless.CHARS_MAX);
            reason = Harmless.line(reason, Harmless.CHARS_MAX);
        }

        @Override
        public String toString() {
            return name + ": " + reason;
        }
    }

    /** @param importFile empty if no marks are exported */
    public Gradebook(
            Roster roster,
            Optional<ImportFile> importFile,
            List<Submission> submissions,
            SubmissionDownload download,
            MarkingScheme scheme) {
        this.roster = roster;
        this.importFile = importFile;
        this.scheme = scheme;
        this.attribution = new SubmissionAuthors(roster, submissions, download);
        this.adjustments = new Adjustments(table -> new RowLearnerMatcher(roster, table, attribution::matchOf));
        this.handIns = new HandInTracker(roster, attribution, adjustments, scheme.late());
        this.scores = new EnteredScores(scheme);
        this.versions = new VersionChooser(attribution, adjustments, handIns, scores);
        download.names().forEach((submission, names) -> handIns.add(submission, HandInReceipt.of(names)));
    }

    /** When and how the submissions were handed in. */
    public HandInTracker handIns() {
        return handIns;
    }

    /** Which commit of each git clone counts. */
    public VersionChooser versions() {
        return versions;
    }

    /** The commits that notices compare with those that count. Ask once the submissions have their scores. */
    public List<Submission> otherCode() {
        return versions.otherCode(this::markOf);
    }

    /** Hides the learners' names and ids, and the names of those submissions. */
    public UnaryOperator<String> mask(List<Submission> submissions) {
        return new NameMask(roster, submissions);
    }

    /** What the scores depend on. */
    public ScoreInputs inputs() {
        return inputs;
    }

    /** How the marks are computed. */
    public MarkingScheme scheme() {
        return scheme;
    }

    /** Late days and other changes. They must all be added before the first mark is entered. */
    public Adjustments adjustments() {
        return adjustments;
    }

    /** Whose submission that is: one learner's or a team's. Empty if that is not clear. */
    public List<Learner> authorsOf(String submission) {
        return attribution.authorsOf(submission);
    }

    /** The final mark for the report on a submission whose scores are all entered. */
    public Feedback accountOf(String submission) {
        List<Feedback> different = authorsOf(submission).stream()
                .map(this::resultOf)
                .filter(result -> scores.isScored(submission) || result.mark().isPresent())
                .map(LearnerResult::account)
                .distinct()
                .toList();
        // A team shares one report, and one member's reasons are private.
        return different.size() > 1
                ? new Feedback(List.of(
                        "the members of your team are marked individually: your final mark is in the gradebook"))
                : different.stream().findFirst().orElse(new Feedback(List.of()));
    }

    /** Enters a score of a submission, from any thread. */
    public void enter(String submission, Work work, Score score) {
        scores.enter(submission, work, score);
    }

    /** Notes what a score may have lost for other reasons than wrong answers, from any thread. */
    public void enterLosses(String submission, Work work, List<LostPoints> lost) {
        losses.put(Map.entry(submission, work), lost);
    }

    /** Adds a notice for the whole cohort, from any thread. Equal ones are listed once. */
    public void addCohortNotice(Notice notice) {
        cohortNotices.add(notice);
    }

    /** Notes why a submission has no score, from any thread. */
    public void withhold(String submission, String reason) {
        scores.withhold(submission, reason);
    }

    /** The submissions that fit nobody, and then the learners whose mark is not written. */
    public List<Problem> problems() {
        Stream<Problem> learners =
                results().stream().filter(result -> !result.isWritten()).map(result -> result.problemIn(roster));
        return Stream.concat(strangers().stream(), learners).toList();
    }

    /** What the class report shows of the marks. */
    public MarkSheet sheet() {
        List<LearnerResult> results = results();
        MarkSheet.Upload upload = uploadOf(results)
                .map(files -> files instanceof MoodleUpload ? MarkSheet.Upload.MOODLE : MarkSheet.Upload.CANVAS)
                .orElse(importFile.isPresent() ? MarkSheet.Upload.GRADEBOOK : MarkSheet.Upload.NONE);
        return MarkSheet.of(roster, results, problems(), notices(results), upload);
    }

    private Stream<Notice> cohortNotices() {
        return Stream.concat(handIns.cohortNotice().stream(), cohortNotices.stream());
    }

    private List<ListedNotice> notices(List<LearnerResult> results) {
        List<ListedNotice> all = new ArrayList<>();
        cohortNotices().forEach(notice -> all.add(ListedNotice.ofCohort(notice)));
        strangers().forEach(stranger -> all.add(ListedNotice.ofUnmatched(stranger)));
        results.forEach(result -> all.addAll(result.listed(roster, adjustments.of(result.learner()))));
        all.sort(Comparator.comparing(ListedNotice::kind));
        return all;
    }

    /** The marks and what they were computed from, for the next run to compare. */
    public List<RecordedMark> recordedMarks() {
        return results().stream().map(this::recorded).toList();
    }

    private RecordedMark recorded(LearnerResult result) {
        Learner learner = result.learner();
        Optional<String> only = attribution.onlySubmissionOf(learner).map(Submission::name);
        Function<Work, Optional<Score>> own = work -> enteredScoreOf(learner, work)
                .filter(any -> handIns.whyNoMark(learner).isEmpty());
        Map<MarkFactor, String> factors = MarkFactor.of(scheme, own, adjustments.of(learner), result);
        versions.countedFor(learner)
                .filter(version -> version.time().isPresent())
                .ifPresent(version -> factors.put(MarkFactor.COMMIT, version.label()));
        return RecordedMark.of(roster, result, factors, only.map(inputs::of).orElse(Map.of()));
    }

    private List<Problem> strangers() {
        List<Problem> strangers = new ArrayList<>();
        attribution.forEachDoubt((name, doubt) -> strangers.add(new Problem(
                name, doubt + scores.whyWithheld(name).map("; also "::concat).orElse(""))));
        return strangers;
    }

    private List<LearnerResult> results() {
        return roster.learners().stream().map(this::resultOf).toList();
    }

    private LearnerResult resultOf(Learner learner) {
        LearnerTerms terms = adjustments.of(learner);
        List<Submission> own = attribution.submissionsOf(learner);
        List<Notice> notices = new ArrayList<>(handIns.noticesOf(learner));
        Optional<Mark> given = markOf(learner);
        notices.addAll(versions.noticesOf(learner, given));
        notices.addAll(new UnusedEntries(scheme, handIns, terms, own).notices(given, work -> scoreOf(learner, work)));
        attribution.spellingDoubt(learner).ifPresent(notices::add);
        importFile.ifPresent(file -> notices.addAll(new CanvasNotices(file, attribution, this::markOf).of(learner)));
        Optional<RosterCell> present =
                importFile.map(file -> file.cellOf(learner)).filter(cell -> !cell.isEmpty());
        if (given.isEmpty()) {
            MarkOmission why = whyNoMark(learner)
                    .orElseThrow()
                    .and(present.map(cell -> "; the roster keeps " + cell.text())
                            .orElse(""));
            return new LearnerResult(
                    learner, own, Optional.empty(), Optional.of(why), false, present.isPresent(), notices);
        }
        Mark mark = given.get();
        Optional<MarkOmission> conflict = importFile.flatMap(file -> file.conflict(learner, mark));
        Optional<ImportFile> changed = importFile.filter(file -> conflict.isEmpty() && file.changes(learner, mark));
        changed.ifPresent(file -> notices.addAll(file.notices(learner, mark)));
        notices.addAll(lossesOf(learner, terms));
        notices.removeIf(notice -> notice.kind().isAnsweredBy(terms));

        return new LearnerResult(
                learner, own, Optional.of(mark), conflict, changed.isPresent(), conflict.isPresent(), notices);
    }

    private List<Notice> lossesOf(Learner learner, LearnerTerms terms) {
        Function<Score, Points> finalMark =
                other -> scheme.mark(work -> work == Work.CODE ? other : scoreOf(learner, work), terms)
                        .points();
        return attribution.onlySubmissionOf(learner).stream()
                .flatMap(only -> Stream.of(Work.values()).map(work -> Map.entry(only.name(), work)))
                .flatMap(key -> losses.getOrDefault(key, List.of()).stream())
                .map(lost -> lost.notice(finalMark))
                .toList();
    }

    private Optional<Mark> markOf(Learner learner) {
        return Optional.of(adjustments.of(learner))
                .filter(terms -> terms.mark.isPresent() || whyNoMark(learner).isEmpty())
                .map(terms -> scheme.mark(work -> scoreOf(learner, work), terms));
    }

    private Optional<MarkOmission> whyNoMark(Learner learner) {
        return handIns.whyNoMark(learner)
                .map(MarkOmission::of)
                .or(() -> whyNoScore(learner))
                .or(() -> scheme.whyNoMark(adjustments.of(learner)).map(MarkOmission::noMark));
    }

    private Optional<String> scoredNameOf(Learner learner) {
        return attribution.onlySubmissionOf(learner).map(only -> versions.scoredName(learner, only.name()));
    }

    /** A clone's history shows its starter even if the instructor has edited the lab's since. */
    private Optional<Score> enteredScoreOf(Learner learner, Work work) {
        boolean isStarter = work == scheme.work()
                && versions.countedFor(learner)
                        .filter(version -> !version.hasWork())
                        .isPresent();
        return scoredNameOf(learner)
                .flatMap(name -> scores.find(name, work))
                .map(score -> isStarter && score.graded() && !score.isFull() ? score.withStarter(true) : score);
    }

    private Score scoreOf(Learner learner, Work work) {
        return enteredScoreOf(learner, work)
                .orElseGet(() -> Score.of(
                        Points.ZERO,
                        attribution.whyNone(learner, handIns.statusOf(learner)).isPresent() ? NO_FILE : NOTHING));
    }

    private Optional<MarkOmission> whyNoScore(Learner learner) {
        Optional<String> only = scoredNameOf(learner);
        if (only.isPresent()) {

            return only.flatMap(scores::whyWithheld)
                    .or(() -> scores.isScored(only.get())
                            ? Optional.empty()
                            : Optional.of("the submission could not be marked"))
                    .map(MarkOmission::noMark);
        }
        LearnerTerms terms = adjustments.of(learner);
        if (attribution.hasNoFile(learner) && !terms.corrections.isEmpty()) {
            return Optional.empty();
        }
        MarkOmission nothing = new MarkOmission(MarkOmission.Kind.NO_SUBMISSION, NOTHING)
                .and(terms.isLate() ? ", but has late days" : "")
                .and(terms.extension
                        .map(until -> ", but has an extension until " + until)
                        .orElse(""));
        return Optional.of(attribution
                .whyNone(learner, handIns.statusOf(learner))
                .map(MarkOmission::noMark)
                .orElse(nothing)
                .and(attribution.hasNoFile(learner) ? attribution.teamHint(learner) : ""));
    }

    /** @param out has the learners' reports already, if there are any */
    public void write(OutputFolder out) {
        List<LearnerResult> results = results();
        StringBuilder table =
                new StringBuilder(CsvLine.of("learner", "submission", "score", "final", "passed", "remark"));
        Map<Learner, Mark> written = new LinkedHashMap<>();
        List<Notice> ofCohort = cohortNotices()
                .map(ListedNotice::ofCohort)
                .map(ListedNotice::notice)
                .toList();
        for (LearnerResult result : results) {
            result.writtenMark().ifPresent(mark -> written.put(result.learner(), mark));
            table.append(result.csvLine(ofCohort));
        }
        for (Problem stranger : strangers()) {
            table.append(CsvLine.of("", CsvLine.text(stranger.name()), "", "", "", CsvLine.text(stranger.reason())));
        }

        // In this order, a batch that is killed leaves no file to upload that is outdated or not in the record.
        UploadRecord uploads = new UploadRecord(out.path());
        boolean recordsUploads = importFile.isPresent() || uploads.exists();
        out.delete(UploadRecord.FILE); // If this run is killed, the next one recovers the record.
        out.delete(IMPORT);
        PlatformUpload.delete(out.path());
        importFile.ifPresent(file -> file.recordWith(written).write(out));
        handIns.write(out);
        out.write(MARKS, table.toString());
        uploadOf(results)
                .ifPresentOrElse(
                        upload -> upload.write(out.path()),
                        () -> importFile.ifPresent(file -> out.write(IMPORT, target -> file.write(target, written))));
        if (recordsUploads) {
            uploads.write();
        }
    }

    /** The total, the notices, and what to open and upload in that folder, in lines for the screen. */
    public String summary(Path out) {
        List<LearnerResult> results = results();
        Optional<String> steps = uploadOf(results).map(upload -> upload.steps(out));
        return new MarksSummary(roster, scheme, importFile.map(ImportFile::column), results, sheet(), steps).text(out);
    }

    private Optional<PlatformUpload> uploadOf(List<LearnerResult> results) {
        return importFile.flatMap(file -> PlatformUpload.of(file, results, scheme.reports()));
    }
}
