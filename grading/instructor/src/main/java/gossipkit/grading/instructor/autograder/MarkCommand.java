package gossipkit.grading.instructor.autograder;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.IsolationOption;
import gossipkit.grading.cli.MoreCommands;
import gossipkit.grading.cli.Options;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.LearnersView;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.gradebook.marking.MarkingScheme.Work;
import gossipkit.grading.gradebook.marking.Score;
import gossipkit.grading.gradebook.marking.UploadMark;
import gossipkit.grading.instructor.exam.OwnTestsGrader;
import gossipkit.grading.instructor.exam.TestsWorker;
import gossipkit.grading.instructor.guard.CourseGuard;
import gossipkit.grading.report.owntests.OwnTestsReport;
import gossipkit.grading.report.owntests.OwnTestsText;
import gossipkit.grading.report.platform.GradescopeReport;
import gossipkit.grading.report.platform.MarkCoverage;
import gossipkit.grading.report.platform.ReportFiles;
import gossipkit.grading.report.text.Feedback;
import gossipkit.grading.report.text.Paint;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
        Submission upload = new Submission(NAME, Optional.empty(), NAME, new TreeMap<>(Map.of(NAME, folder)));
        GradeReport code = new LearnersView(false, !seed.hidden())
                .of(gradeCode(upload, lab, seed.value()))
                .forUpload();
        // A learners' kit has no reference. A package has the reference only if it is to grade tests.
        Optional<OwnTestsReport> tests =
                equipment.kit().isLearners() ? Optional.empty() : Optional.of(gradeTests(upload, lab, seed));
        if (code.verdict() == Verdict.GRADER_ERROR) {
            write(reports(code, new Feedback(List.of())));
        } else if (tests.isPresent() && tests.get().verdict() == Verdict.GRADER_ERROR) {
            terminal.notice("no mark, because of the tests: " + OwnTestsText.notGraded(tests.get()));
            return ExitStatus.FAULT;
        } else {
            mark(code, tests);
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
                files = sources.selection();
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
        long seed = TestsWorker.seedOfTests(seedOfCode);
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

    private void mark(GradeReport code, Optional<OwnTestsReport> tests) {
        CourseTerms terms = code.lab().terms();
        Map<Work, Score> scores = new EnumMap<>(Map.of(Work.CODE, Score.of(code)));
        tests.ifPresent(report -> scores.put(Work.TESTS, Score.of(report.score(), OwnTestsText.result(report))));
        Optional<GradescopeMetadata> metadata = metadataFile.map(GradescopeMetadata::read);
        long lateDays = metadata.map(known -> known.lateDays(terms)).orElse(0L);
        MarkCoverage coverage = new MarkCoverage(terms, tests.isPresent(), metadata.isPresent());
        UploadMark mark = UploadMark.of(code.lab().passMark(), coverage, scores, lateDays);
        Feedback explanation = mark.account().aboveChecks();
        Map<String, String> files = reports(code, explanation);
        files.put("mark.txt", mark.points() + "\n");
        if (metadata.isPresent()) {
            Optional<String> onTests = tests.map(report -> OwnTestsText.of(report, Paint.PLAIN));
            double score = metadata.get().scale(mark.points(), coverage);
            files.put(
                    "gradescope.json",
                    GradescopeReport.marked(code, hint.steps(code.lab()), score, explanation.paragraphs(), onTests));
        }
        write(files);
    }

    private Map<String, String> reports(GradeReport code, Feedback explanation) {
        Lab lab = code.lab();
        return new TreeMap<>(ReportFiles.of(code, Subject.Starter.argumentFor(lab), hint.steps(lab), explanation));
    }

    private void write(Map<String, String> files) {
        files.forEach(new OutputFolder(out)::write);
        terminal.print(files.get("report.txt"));
    }
}
