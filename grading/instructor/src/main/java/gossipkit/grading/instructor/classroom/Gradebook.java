package gossipkit.grading.instructor.classroom;

import gossipkit.grading.core.base.CsvLine;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.result.Feedback;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.Submission;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The marks of a class. It never guesses whose a submission is: what is unclear gets no mark, and is listed. */
public final class Gradebook {

    /** The file with a line for each learner. */
    public static final String MARKS = "final.csv";

    /** The file for the platform. */
    public static final String IMPORT = "gradebook.csv";

    static final String NOTHING = "handed in nothing";
    static final String NO_FILE = "no file to grade";

    private final Roster roster;
    private final Optional<ImportFile> importFile;
    private final Optional<Worksheet> worksheet;
    private final int passMark;
    private final Adjustments adjustments;
    private final Attribution attribution;
    private final Map<Learner, Mark> marks = new ConcurrentHashMap<>();
    private final Map<String, String> withheld = new ConcurrentHashMap<>();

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

    /** @param passMark in points of 100 */
    public Gradebook(Roster roster, Optional<ImportFile> importFile, List<Submission> submissions, int passMark) {
        this.roster = roster;
        this.importFile = importFile;
        this.passMark = passMark;
        this.worksheet = importFile.flatMap(ImportFile::worksheet);
        this.attribution = new Attribution(roster, submissions);
        this.adjustments = new Adjustments(table -> new NamedRows(roster, table, attribution::matchOf));
    }

    /** Notes who has handed in online text, among the entries of a download that are no submissions. */
    public void addOnlineTexts(List<String> entries) {
        entries.forEach(attribution::addOnlineText);
    }

    /**
     * Takes points off for the late days in Moodle's worksheet. Late days that were added before count instead.
     *
     * @throws UsageError if the roster does not tell them
     */
    public void addLateDaysOfRoster(BigDecimal pointsPerDay) {
        if (worksheet.filter(Worksheet::hasStatus).isEmpty()) {
            throw new UsageError("--late-from-roster needs Moodle's grading worksheet, with its column Status, as"
                    + " --roster. With another roster, use --late");
        }
        for (Learner learner : roster.learners()) {
            if (!attribution.submissionsOf(learner).isEmpty() && !adjustments.hasLateDays(learner)) {
                adjustments.addLateDays(
                        learner, BigDecimal.valueOf(statusOf(learner).daysLate()), pointsPerDay);
            }
        }
    }

    /** Late days and other changes. They must all be added before the first mark is entered. */
    public Adjustments adjustments() {
        return adjustments;
    }

    /** Whose submission that is: one learner's or a team's. Empty if that is not clear. */
    public List<Learner> authorsOf(String submission) {
        return attribution
                .matchOf(submission)
                .filter(Match::isSure)
                .map(Match::learners)
                .orElse(List.of());
    }

    /** Those for its report. A team shares one report, which shows them only if they are the same for all members. */
    public List<Feedback.Adjustment> adjustmentsOf(String submission) {
        List<List<Feedback.Adjustment>> different =
                authorsOf(submission).stream().map(adjustments::of).distinct().toList();
        return different.size() == 1 ? different.get(0) : List.of();
    }

    /**
     * Enters the mark of a submission for each of its authors, from any thread.
     *
     * @param mark gives the mark after an author's adjustments
     */
    public void enter(String submission, Function<Feedback, Mark> mark) {
        authorsOf(submission).forEach(author -> marks.put(author, mark.apply(feedbackFor(author))));
    }

    /** Notes why a submission has no score, from any thread. */
    public void withhold(String submission, String reason) {
        withheld.put(submission, reason);
    }

    private Feedback feedbackFor(Learner learner) {
        return new Feedback(adjustments.of(learner), List.of());
    }

    /** The submissions that fit nobody, and then the learners whose mark is not written. */
    public List<Problem> problems() {
        Stream<Problem> learners =
                results().stream().filter(result -> !result.isWritten()).map(result -> result.problemIn(roster));
        return Stream.concat(strangers().stream(), learners).toList();
    }

    /** What the class report shows of the marks. */
    public MarkSheet sheet() {
        return MarkSheet.of(roster, results(), problems());
    }

    private List<Problem> strangers() {
        List<Problem> strangers = new ArrayList<>();
        attribution.forEachDoubt((name, doubt) -> strangers.add(
                new Problem(name, withheld.containsKey(name) ? doubt + "; also " + withheld.get(name) : doubt)));
        return strangers;
    }

    private List<LearnerResult> results() {
        return roster.learners().stream().map(this::resultOf).toList();
    }

    private LearnerResult resultOf(Learner learner) {
        Optional<Mark> mark = markOf(learner);
        Optional<String> problem = mark.isEmpty()
                ? Optional.of(whyNoMark(learner))
                : importFile.flatMap(file -> file.conflict(learner, mark.get(), passMark));
        boolean changesRow = problem.isEmpty()
                && importFile
                        .filter(file -> file.changes(learner, mark.orElseThrow()))
                        .isPresent();
        List<String> own = attribution.submissionsOf(learner).stream()
                .map(Submission::name)
                .toList();
        List<Caution> cautions = new ArrayList<>();
        if (!own.isEmpty()) {
            cautions.addAll(Caution.of(statusOf(learner), adjustments.hasLateDays(learner)));
        }
        if (changesRow && worksheet.isPresent() && importFile.orElseThrow().hasInstructorsText(learner)) {
            cautions.add(Caution.FLATTENED_COMMENT);
        }
        return new LearnerResult(learner, own, mark, problem, changesRow, cautions);
    }

    private SubmissionStatus statusOf(Learner learner) {
        return worksheet.map(sheet -> sheet.statusOf(learner)).orElse(SubmissionStatus.UNKNOWN);
    }

    private Optional<Mark> markOf(Learner learner) {
        if (attribution.hasNoFile(learner) && adjustments.givesPointsTo(learner)) {
            String reason = attribution.whyNone(learner, statusOf(learner)).isPresent() ? NO_FILE : NOTHING;
            return Optional.of(Mark.of(Points.ZERO, reason, feedbackFor(learner), passMark));
        }
        return attribution.onlySubmissionOf(learner).map(only -> marks.get(learner));
    }

    private String whyNoMark(Learner learner) {
        Optional<Submission> only = attribution.onlySubmissionOf(learner);
        if (only.isPresent()) {
            return withheld.getOrDefault(only.get().name(), "the submission could not be marked");
        }
        String nothing = NOTHING + (adjustments.of(learner).isEmpty() ? "" : ", but has late days");
        return attribution.whyNone(learner, statusOf(learner)).orElse(nothing)
                + (attribution.hasNoFile(learner) ? attribution.teamHint(learner) : "");
    }

    /**
     * Writes {@link #MARKS}, with a roster {@link #IMPORT}, and with Moodle's worksheet the files to upload there. It
     * deletes those of an earlier run, which would have outdated marks.
     *
     * @param out has the learners' reports already, if there are any
     */
    public void write(OutputFolder out) {
        StringBuilder table =
                new StringBuilder(CsvLine.of("learner", "submission", "score", "final", "passed", "remark"));
        Map<Learner, Mark> written = new HashMap<>();
        List<LearnerResult> results = results();
        for (LearnerResult result : results) {
            result.writtenMark().ifPresent(mark -> written.put(result.learner(), mark));
            table.append(line(
                    result.learner().name(), String.join("; ", result.submissions()), result.mark(), result.remark()));
        }
        strangers().forEach(one -> table.append(line("", one.name(), Optional.empty(), one.reason())));
        out.write(MARKS, table.toString());
        importFile.ifPresentOrElse(file -> out.write(IMPORT, file.text(written)), () -> out.delete(IMPORT));
        upload(results).ifPresentOrElse(upload -> upload.write(out.path()), () -> MoodleUpload.delete(out.path()));
    }

    private Optional<MoodleUpload> upload(List<LearnerResult> results) {
        return worksheet.map(sheet -> MoodleUpload.of(sheet, importFile.orElseThrow(), results, attribution));
    }

    private static String line(String learner, String submission, Optional<Mark> mark, String remark) {
        return CsvLine.of(
                CsvLine.text(learner),
                CsvLine.text(submission),
                mark.<Object>map(Mark::score).orElse(""),
                mark.<Object>map(Mark::points).orElse(""),
                mark.<Object>map(Mark::passed).orElse(""),
                CsvLine.text(remark));
    }

    /** Where the files in that folder are, what is left to do, and the totals, in lines for the screen. */
    public String summary(Path out) {
        List<LearnerResult> results = results();
        return new MarksSummary(roster, importFile.map(ImportFile::column), results, strangers()).text(out)
                + upload(results).map(upload -> upload.steps(out)).orElse("");
    }
}
