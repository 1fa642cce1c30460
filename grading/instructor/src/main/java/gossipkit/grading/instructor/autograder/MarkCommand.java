package gossipkit.grading.instructor.autograder;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.IsolationOption;
import gossipkit.grading.cli.MoreCommands;
import gossipkit.grading.cli.Options;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.cli.TestsOnlyGrade;
import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.LearnersView;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.StarterCode;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.exam.OwnTestsGrader;
import gossipkit.grading.instructor.guard.CourseGuard;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import gossipkit.grading.report.owntests.OwnTestsReport;
import gossipkit.grading.report.owntests.OwnTestsText;
import gossipkit.grading.report.platform.GradescopeReport;
import gossipkit.grading.report.platform.MarkCoverage;
import gossipkit.grading.report.platform.ReportFiles;
import gossipkit.grading.report.platform.UploadMark;
import gossipkit.grading.report.text.Feedback;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.ReplayCommands;
import gossipkit.grading.report.text.ReportMark;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command with which an autograder package grades one upload, and writes its reports and mark. */
@Command(name = "mark", hidden = true)
public final class MarkCommand extends Subcommand implements MoreCommands {

    private static final String NAME = "submission";

    @Parameters
    private Path folder;

    @Option(names = "--out", required = true)
    private Path out;

    @Option(names = "--gradescope-metadata")
    private Optional<Path> metadataFile = Optional.empty();

    @Mixin
    private Options.AnySeed seedOption;

    @Mixin
    private IsolationOption isolation;

    @Mixin
    private Options.Hint hint;

    @Override
    public List<Subcommand> commands(Equipment ofPackage) {
        return List.of(this);
    }

    @Override
    protected ExitStatus execute() {
        Lab lab = Labs.flagship(); // the default lab of this package
        CourseGuard.require(equipment.kit(), lab);
        Seed seed = seedOption.seed();
        if (lab.isTestsOnly()) {
            return markTests(lab, seed);
        }
        Submission upload = new Submission(NAME, Optional.empty(), NAME, new TreeMap<>(Map.of(NAME, folder)));
        GradeReport code = new LearnersView(false, !seed.hidden())
                .of(gradeCode(upload, lab, seed.value()))
                .forUpload();
        // A learners' kit has no reference. A package has the reference only if it is to grade tests.
        Optional<OwnTestsReport> tests =
                equipment.kit().isLearners() ? Optional.empty() : Optional.of(gradeTests(upload, lab, seed));
        if (code.verdict() == Verdict.GRADER_ERROR) {
            write(reports(code, new Feedback(List.of()), Optional.empty()));
        } else if (tests.isPresent() && tests.get().verdict() == Verdict.GRADER_ERROR) {
            terminal.notice("no mark, because of the tests: " + OwnTestsText.notGraded(tests.get()));
            return ExitStatus.FAULT;
        } else {
            markCode(code, tests);
        }
        return ExitStatus.of(code);
    }

    private GradeReport gradeCode(Submission upload, Lab lab, long seed) {
        Grader grader = equipment.grader(lab);
        try (IsolatedSubjects sandbox = equipment.isolated().get()) {
            isolation.unsafe().require(sandbox.box());
            Optional<FileSelection> files = Optional.empty();
            try {
                SubjectSources sources = upload.read(lab);
                files = StarterCode.of(equipment.kit(), lab).selectionOf(sources);
                try (LoadedSubject loaded = sandbox.loadLast(sources)) {
                    return grader.grade(loaded, seed, Optional.empty()).withFiles(files);
                }
            } catch (Ungradable why) {
                return grader.ungradable(why, sandbox.isolation(), seed, Optional.empty())
                        .withFiles(files);
            }
        }
    }

    private OwnTestsReport gradeTests(Submission upload, Lab lab, Seed seedOfCode) {
        long seed = seedOfCode.forOwnTests();
        try (IsolatedTests sandbox = IsolatedTests.start()) {
            isolation.unsafe().require(sandbox.box());
            try {
                // A mutant's name would tell learners, who can upload again, which test to add.
                return new OwnTestsGrader(equipment.kit(), lab)
                        .grade(upload.readTests(lab), seed, sandbox, Progress.NONE)
                        .withoutMutantNames();
            } catch (Ungradable why) {
                return OwnTestsReport.notGraded(lab, why, seed, sandbox.isolation());
            }
        }
    }

    private ExitStatus markTests(Lab lab, Seed seed) {
        TestsOnlyGrade grade;
        try (IsolatedTests sandbox = IsolatedTests.start()) {
            isolation.unsafe().require(sandbox.box());
            TestsOnlyGrade found = TestsOnlyGrade.of(
                    equipment.kit(), lab, folder.toString(), seed.forOwnTests(), sandbox, Progress.NONE);
            grade = new TestsOnlyGrade(found.report().forUpload(), found.isStarter());
        }
        if (grade.status() == ExitStatus.FAULT) {
            write(grade.files(List.of()));
        } else {
            mark(
                    lab,
                    Map.of(Work.TESTS, grade.score()),
                    mark -> grade.files(mark.account().paragraphs()),
                    (account, score) -> GradescopeReport.ofTests(
                            grade.files(account.paragraphs()).get("report.txt"), score));
        }
        return grade.status();
    }

    private void markCode(GradeReport code, Optional<OwnTestsReport> tests) {
        Map<Work, Score> scores = new EnumMap<>(Map.of(Work.CODE, ReportMark.scoreOf(code)));
        tests.ifPresent(report -> scores.put(Work.TESTS, Score.of(report.score(), OwnTestsText.result(report))));
        Optional<String> onTests = tests.map(report -> OwnTestsText.of(report, Paint.PLAIN));
        mark(
                code.lab(),
                scores,
                mark -> reports(code, mark.account().aboveChecks(), Optional.of(mark.points())),
                (account, score) -> GradescopeReport.marked(
                        code,
                        hint.steps(code.lab()),
                        score,
                        account.aboveChecks().paragraphs(),
                        onTests));
    }

    /** Computes the mark, and writes all files. The second function gets its account and Gradescope's score. */
    private void mark(
            Lab lab,
            Map<Work, Score> scores,
            Function<UploadMark, Map<String, String>> reports,
            BiFunction<Feedback, Double, String> gradescope) {
        Optional<GradescopeMetadata> metadata = metadataFile.map(GradescopeMetadata::read);
        long lateDays = metadata.map(known -> known.lateDays(lab.terms())).orElse(0L);
        MarkCoverage coverage = new MarkCoverage(lab.terms(), scores.containsKey(Work.TESTS), metadata.isPresent());
        UploadMark mark = UploadMark.of(lab.passMark(), coverage, scores, lateDays);
        Map<String, String> files = reports.apply(mark);
        files.put("mark.txt", mark.points() + "\n");
        metadata.ifPresent(known ->
                files.put("gradescope.json", gradescope.apply(mark.account(), known.scale(mark.points(), coverage))));
        write(files);
    }

    private Map<String, String> reports(GradeReport code, Feedback explanation, Optional<Points> mark) {
        Lab lab = code.lab();
        return new TreeMap<>(ReportFiles.of(
                code, ReplayCommands.inHandout(Subject.Starter.argumentFor(lab)), hint.steps(lab), explanation, mark));
    }

    private void write(Map<String, String> files) {
        ReportFiles.write(reportFolder(out), files);
        terminal.print(files.get("report.txt"));
    }
}
