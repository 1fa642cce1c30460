package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.IsolationOption;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Terminal;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.exam.OwnTestsGrader;
import gossipkit.grading.instructor.exam.OwnTestsJson;
import gossipkit.grading.instructor.exam.OwnTestsReport;
import gossipkit.grading.instructor.exam.OwnTestsText;
import gossipkit.grading.report.text.Paint;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kit grade-tests}. */
@Command(
        name = "grade-tests",
        description = "Grade tests that a learner wrote: how many known mistakes (mutants) do they find?",
        exitCodeListHeading = "Exit status:%n",
        exitCodeList = {
            "0:at least one test scores",
            "1:no test scores",
            "2:wrong usage, or a learners' kit: it has no mutants",
            "3:cannot be graded: no tests, they do not compile, or they use something forbidden",
            "4:the grader itself failed"
        })
final class GradeTestsCommand implements Callable<Integer> {

    private final Equipment equipment;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "PATH",
            arity = "0..1",
            description = {
                "The folder, zip or .java file of the tests",
                "(default: exercise/src/test/java/gossipkit/exercise/swim)."
            })
    private String path;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Random seed of jqwik properties (default 1).")
    private long seed;

    @Option(names = "--out", paramLabel = "DIR", description = "Write tests.json, tests.txt and tests.md there.")
    private Path out;

    @Option(names = "--json", description = "Print only tests.json.")
    private boolean json;

    @Mixin
    private IsolationOption.Unsafe unsafe;

    GradeTestsCommand(Equipment equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() {
        KitFolder kit = equipment.kit();
        OwnTestsGrader grader = new OwnTestsGrader(kit);
        Optional<OutputFolder> folder = Optional.ofNullable(out).map(OutputFolder::new);
        OwnTestsReport report = report(grader, path == null ? kit.ownTests().toString() : path);
        folder.ifPresent(files -> {
            files.write("tests.json", OwnTestsJson.of(report));
            files.write("tests.txt", OwnTestsText.of(report, Paint.PLAIN));
            files.write("tests.md", OwnTestsText.markdown(report));
        });
        show(report);
        return ExitStatus.of(report.verdict(), report.score().compareTo(Points.ZERO) > 0)
                .code();
    }

    private OwnTestsReport report(OwnTestsGrader grader, String tests) {
        try (ProgressLine progress = new ProgressLine(spec.commandLine().getErr(), "runs");
                IsolatedTests isolated = IsolatedTests.start()) {
            unsafe.check(isolated.box(), path != null);
            return grader.grade(tests, seed, isolated, progress);
        }
    }

    private void show(OwnTestsReport report) {
        if (json) {
            spec.commandLine().getOut().print(OwnTestsJson.of(report));
        } else if (report.verdict() == Verdict.GRADED) {
            spec.commandLine().getOut().print(OwnTestsText.of(report, Terminal.paint(spec)));
        }
        spec.commandLine().getOut().flush();
        if (report.verdict() != Verdict.GRADED) {
            spec.commandLine().getErr().println("kit: " + OwnTestsText.notGraded(report));
        }
    }
}
