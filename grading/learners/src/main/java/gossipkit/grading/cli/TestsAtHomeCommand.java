package gossipkit.grading.cli;

import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.Ungradable;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kit grade-tests} in a kit without mutants. */
@Command(
        name = "grade-tests",
        description = {
            "Run your own tests on your own code, and list those that your instructor's kit would not grade.",
            "It gives no points."
        },
        exitCodeList = {
            "0:every test would be graded, and passes",
            "1:some test would not be graded, or does not pass",
            "2:wrong usage",
            "3:no test can run",
            "4:the grader itself failed"
        })
final class TestsAtHomeCommand implements Callable<Integer> {

    private final Equipment equipment;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "LAB", arity = "0..1", description = "Name of the lab, as kit labs lists it.")
    private String named;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed of the tests and of your code (default 1).")
    private long seed = TestsAtHome.SEED;

    TestsAtHomeCommand(Equipment equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() {
        Lab lab = named == null ? Labs.flagship() : Labs.of(named);
        try {
            TestsAtHome tests = run(lab);
            String warnings = tests.warnings(Terminal.paint(spec));
            PrintWriter out = spec.commandLine().getOut();
            out.print("Gossip Kit " + KitVersion.text() + "  your tests on your class, lab " + lab + ", seed " + seed
                    + "\n" + lab.terms().headingLine() + "\n" + (warnings.isEmpty() ? "" : warnings + "\n") + "  "
                    + tests.summary() + "\n");
            out.print(
                    "  For points, a test must also pass on your instructor's correct classes, and fail on a mutant.\n");
            out.flush();
            return ExitStatus.of(Verdict.GRADED, tests.isFine()).code();
        } catch (Ungradable why) {
            spec.commandLine().getErr().println("kit: " + TestsAtHome.notGraded(why));
            return ExitStatus.of(why.verdict(), false).code();
        }
    }

    private TestsAtHome run(Lab lab) throws Ungradable {
        try (ProgressLine progress = new ProgressLine(spec.commandLine().getErr(), "tests")) {
            return TestsAtHome.run(equipment, lab, seed, progress);
        }
    }
}
