package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.IsolationOption;
import gossipkit.grading.cli.Options;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.search.OwnTests;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.exam.OwnTestsGrader;
import gossipkit.grading.mutation.GradedMutants;
import gossipkit.grading.report.owntests.OwnTestsFiles;
import gossipkit.grading.report.owntests.OwnTestsJson;
import gossipkit.grading.report.owntests.OwnTestsReport;
import gossipkit.grading.report.owntests.OwnTestsText;
import gossipkit.grading.report.platform.ReportFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kit grade-tests}. */
@Command(
        name = "grade-tests",
        description = "Grade tests that a learner wrote: how many mutants (deliberate bugs) do they find?",
        exitCodeList = {
            "0:at least one test scores, or is correct in a lab where no mutant counts",
            "1:no test scores",
            "2:wrong usage",
            "3:cannot be graded: there is no test that can run",
            "4:the grader itself failed"
        })
final class GradeTestsCommand extends Subcommand {

    @Parameters(
            paramLabel = "PATH",
            arity = "0..1",
            description = {
                "The folder, zip or .java file of the tests. Their package selects the lab.",
                "The name of a lab means exercise/src/test/java/gossipkit/exercise/LAB (default: " + Labs.FLAGSHIP
                        + ")."
            })
    private String path;

    @Mixin
    private Options.WhichLab lab;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Random seed of the tests and of the implementations (default 1).")
    private long seed;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Write tests.json, tests.txt, tests.md and tests.html there.")
    private Path out;

    @Option(names = "--json", description = "Print only tests.json.")
    private boolean json;

    @Mixin
    private InstructorOptions.HideMutants hideMutants;

    @Mixin
    private IsolationOption.Unsafe unsafe;

    @Override
    protected ExitStatus execute() {
        Optional<RecordedFolder> folder = Optional.ofNullable(out).map(this::reportFolder);
        OwnTestsReport report = hideMutants.isGiven() ? report().withoutMutantNames() : report();
        folder.ifPresent(files -> ReportFiles.write(files, new OwnTestsFiles(report, List.of()).contents()));
        show(report);
        return ExitStatus.of(
                report.verdict(),
                report.mutants().isEmpty()
                        ? report.wrong() < report.tests().size()
                        : report.score().compareTo(Points.ZERO) > 0);
    }

    private OwnTestsReport report() {
        KitFolder kit = equipment.kit();
        // A kit without mutants says so before it looks for tests.
        equipment.mutants().get();
        boolean namesLab = path != null && Labs.has(path) && !lab.isGiven() && Files.notExists(Path.of(path));
        boolean atHome = path == null || namesLab;
        Lab named = namesLab ? Labs.of(path) : lab.one();
        try (ProgressLine progress = terminal.progress("tests");
                IsolatedTests isolated = IsolatedTests.start()) {
            unsafe.check(isolated.box(), !atHome);
            try {
                SubjectSources tests = atHome
                        ? OwnTests.local(kit, named)
                        : OwnTests.find(path, Optional.of(named).filter(any -> lab.isGiven()));
                new GradedMutants(kit, tests.lab())
                        .warning()
                        .ifPresent(warning -> terminal.notice("warning: " + warning));
                return new OwnTestsGrader(kit, tests.lab()).grade(tests, seed, isolated, progress);
            } catch (Ungradable why) {
                return OwnTestsReport.notGraded(named, why, seed, isolated.isolation());
            }
        }
    }

    private void show(OwnTestsReport report) {
        if (json) {
            terminal.print(OwnTestsJson.of(report));
        } else if (report.verdict() == Verdict.GRADED) {
            terminal.print(OwnTestsText.of(report, terminal.paint()));
        }
        if (report.verdict() != Verdict.GRADED) {
            terminal.notice(OwnTestsText.notGraded(report));
        }
    }
}
