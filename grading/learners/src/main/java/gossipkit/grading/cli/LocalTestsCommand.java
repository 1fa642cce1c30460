package gossipkit.grading.cli;

import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.Ungradable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kit grade-tests} in a learner's handout: runs the learner's tests locally, and gives no points. */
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
final class LocalTestsCommand extends Subcommand {

    @Parameters(paramLabel = "LAB", arity = "0..1", description = "Name of the lab, as kit labs lists it.")
    private String named;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed of the tests and of your code (default 1).")
    private long seed = LocalTestRun.SEED;

    @Override
    protected ExitStatus execute() {
        Lab lab = named == null ? Labs.flagship() : Labs.of(named);
        try {
            LocalTestRun tests = run(lab);
            String warnings = tests.warnings(terminal.paint());
            terminal.print("Gossip Kit " + KitVersion.text() + "  your tests on " + tests.testedCode() + ", lab " + lab
                    + ", seed "
                    + seed
                    + "\n" + lab.terms().headingLine() + "\n" + (warnings.isEmpty() ? "" : warnings + "\n") + "  "
                    + tests.summary() + "\n");
            terminal.print(
                    "  For points, a test must also pass on your instructor's correct solutions, and fail on a mutant.\n");
            return ExitStatus.of(Verdict.GRADED, tests.isFine());
        } catch (Ungradable why) {
            terminal.notice(LocalTestRun.notGraded(why));
            return ExitStatus.of(why.verdict(), false);
        }
    }

    private LocalTestRun run(Lab lab) throws Ungradable {
        try (ProgressLine progress = terminal.progress("tests")) {
            return LocalTestRun.run(equipment, lab, seed, progress);
        }
    }
}
