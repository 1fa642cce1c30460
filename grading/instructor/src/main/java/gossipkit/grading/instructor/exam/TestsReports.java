package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.search.StarterCode;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.export.ScoreInputs.Input;
import gossipkit.grading.instructor.batch.BatchOrder;
import gossipkit.grading.instructor.batch.BatchPipeline;
import gossipkit.grading.instructor.batch.Grade;
import gossipkit.grading.instructor.batch.GradeKey;
import gossipkit.grading.instructor.batch.JobKind;
import gossipkit.grading.instructor.batch.JobResult;
import gossipkit.grading.instructor.batch.ReturnedReports;
import gossipkit.grading.instructor.batch.TestsGrade;
import gossipkit.grading.report.marking.MarkingScheme;
import gossipkit.grading.report.marking.Score;
import gossipkit.grading.report.owntests.OwnTestsFiles;
import gossipkit.grading.report.owntests.OwnTestsReport;
import gossipkit.grading.report.owntests.OwnTestsText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Writes the reports and marks of {@code kit batch --tests}. */
public final class TestsReports implements BatchPipeline.ScoredReports {

    static final Isolation NOT_RUN = new Isolation("process", Optional.empty(), "the tests were not graded");

    private final BatchOrder order;
    private final OwnTestsGrader grader;
    private final Gradebook gradebook;
    private final boolean hideMutants;
    private final long seed;

    /** A repository has one returned report. If the lab has code, it is the one on that. */
    private final Optional<ReturnedReports> returned;

    private final StarterCode starterCode;
    private final Set<String> starters = ConcurrentHashMap.newKeySet();
    private final List<TestsClassReport.Row> rows = new ArrayList<>();

    /** @param hideMutants whether learners' reports number the mutants instead of naming them */
    public TestsReports(BatchOrder order, OwnTestsGrader grader, Gradebook gradebook, boolean hideMutants) {
        this.order = order;
        this.grader = grader;
        this.gradebook = gradebook;
        this.hideMutants = hideMutants;
        this.returned =
                order.lab().isTestsOnly() ? Optional.of(new ReturnedReports(order, gradebook)) : Optional.empty();
        this.starterCode = grader.starterCode();
        this.seed = order.seed().forOwnTests();
    }

    @Override
    public void inspect(Submission submission, SubjectSources sources) {
        if (order.lab().isTestsOnly() && starterCode.matches(sources)) {
            starters.add(submission.name());
        }
    }

    @Override
    public synchronized Optional<Score> scoreOf(Submission submission, JobResult result) {
        return scoreOf(submission, grader.report(submission.name(), seed, (TestsGrade) result));
    }

    @Override
    public Optional<Score> scoreOf(Submission submission, Ungradable why) {
        return scoreOf(submission, TestsGrade.of(why, NOT_RUN));
    }

    private Optional<Score> scoreOf(Submission submission, OwnTestsReport report) {
        return Optional.of(Score.of(report.score(), OwnTestsText.result(report)))
                .map(score -> score.withCompiles(report.verdict() != Verdict.NOT_COMPILED))
                .map(score -> score.withStarter(starters.contains(submission.name())))
                .filter(any -> report.verdict().hasScore());
    }

    @Override
    public JobKind kind() {
        return new JobKind(
                order.lab(),
                Optional.of(grader.hash()),
                grader.mutants().stream().map(KnownMutant::id).toList());
    }

    @Override
    public void found(Submission submission, SubjectSources sources) {
        inspect(submission, sources);
        gradebook.inputs().add(submission.name(), Input.TESTS, GradeKey.hash(sources));
        gradebook.inputs().add(submission.name(), Input.MUTANTS, grader.hash());
        gradebook.inputs().add(submission.name(), Input.JUNIT, KitVersion.ofJunit());
    }

    @Override
    public void write(Submission submission, Ungradable why, boolean wasRead) {
        write(submission, TestsGrade.of(why, NOT_RUN));
    }

    @Override
    public synchronized Grade write(Submission submission, JobResult grade) {
        String name = submission.name();
        OwnTestsReport report = grader.report(name, seed, (TestsGrade) grade);
        // If tests are only a part of the mark, they are graded first, and the code's report has the final mark.
        boolean isPartOfMark = gradebook.scheme().hasTestsPart();
        String result = OwnTestsText.result(report);
        scoreOf(submission, report)
                .ifPresentOrElse(
                        score -> gradebook.enter(name, MarkingScheme.Work.TESTS, score),
                        () -> gradebook.withhold(name, isPartOfMark ? "tests: " + result : result));
        List<String> feedback = new ArrayList<>(
                isPartOfMark ? List.of() : gradebook.accountOf(name).paragraphs());
        gradebook.noteOn(name).ifPresent(feedback::add);
        OwnTestsReport shown = hideMutants ? report.withoutMutantNames() : report;
        returned.ifPresent(reports -> reports.add(submission, report.verdict(), () -> toReturn(name, shown)));
        OwnTestsFiles files = new OwnTestsFiles(shown, feedback, gradebook.learnersOf(name));
        order.results().folder("reports").folder(submission.folder()).write(files.contents());
        TestsClassReport.Row row = new TestsClassReport.Row(name, submission.folder(), report);
        rows.add(row);
        gradebook.enterLosses(name, MarkingScheme.Work.TESTS, row.losses());
        return new Grade(name, report.verdict(), false);
    }

    private ReturnedReports.Texts toReturn(String name, OwnTestsReport report) {
        List<String> lines = Stream.concat(Stream.of(ReturnedReports.NO_MARK), gradebook.noteOn(name).stream())
                .toList();
        Map<String, String> texts = new OwnTestsFiles(report, lines, gradebook.learnersOf(name)).contents();
        return new ReturnedReports.Texts(texts.get("tests.md"), texts.get("tests.html"));
    }

    @Override
    public synchronized void finish(RecordedFolder out) {
        rows.sort(Comparator.comparing(TestsClassReport.Row::name));
        new TestsClassReport(order, rows, gradebook.export().sheet()).write(out);
        gradebook.export().write(out);
        returned.ifPresent(ReturnedReports::finish);
    }
}
