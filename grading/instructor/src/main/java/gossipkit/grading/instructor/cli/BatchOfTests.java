package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.IsolationOption;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.batch.BatchOrder;
import gossipkit.grading.instructor.exam.OwnTestsGrader;
import gossipkit.grading.instructor.exam.TestsBatch;
import gossipkit.grading.instructor.exam.TestsClassReport;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/** {@code kit batch --tests}. */
record BatchOfTests(CommandLine command, KitFolder kit, BatchOrder order) {

    private static final List<String> FOR_CLASSES_ONLY =
            List.of("--queue", "--jobs", "--hint", "--show-hidden", "--comments", "--earlier", "--no-mutants");

    /** @throws UsageError if a batch of the other kind has written there: its marks would be overwritten */
    static void requireOwnFolder(Path out, boolean tests) {
        boolean holdsTests = Files.exists(out.resolve(TestsClassReport.FOUND));
        if (Files.exists(out.resolve("grades.csv")) && holdsTests != tests) {
            throw new UsageError(out + " has the grades of " + (holdsTests ? "tests" : "classes")
                    + ": name another folder with --out");
        }
    }

    int run(CourseOptions course, IsolationOption isolation) {
        for (String option : FOR_CLASSES_ONLY) {
            if (command.getParseResult().hasMatchedOption(option)) {
                throw new UsageError(option + " does not work with --tests: leave it out");
            }
        }
        if (isolation.insideGrader()) {
            throw new UsageError("tests always run in a separate process: leave out --isolation none");
        }
        GradebookOptions.Opened opened = course.open(order, order.lab() + "-tests", this::warn);
        OwnTestsGrader grader = new OwnTestsGrader(kit, order.lab());
        try (IsolatedTests isolated = IsolatedTests.start()) {
            isolation.unsafe().check(isolated.box(), true);
            TestsBatch batch = new TestsBatch(order, grader, isolated, this::warn);
            TestsClassReport report;
            try (ProgressLine progress = new ProgressLine(command.getErr(), "tests")) {
                report = batch.run(opened.submissions().all(), opened.gradebook(), progress::show);
            }
            show(report, batch.gradedNow(), opened);
            long faults = report.count(Verdict.GRADER_ERROR);
            if (faults > 0) {
                warn("the grader itself failed on " + faults
                        + " submissions: see GRADER_ERROR in grades.csv, and run the command again");
            }
            return (faults == 0 ? ExitStatus.OK : ExitStatus.FAULT).code();
        }
    }

    private void show(TestsClassReport report, int gradedNow, GradebookOptions.Opened opened) {
        PrintWriter screen = command.getOut();
        String counts = Stream.of(Verdict.values())
                .filter(verdict -> report.count(verdict) > 0)
                .map(verdict -> report.count(verdict) + " " + (verdict == Verdict.GRADED ? "graded" : verdict))
                .collect(Collectors.joining(", "));
        screen.println("tests of " + report.rows().size() + " submissions, lab " + order.lab() + ": " + counts);
        screen.println(opened.submissions().naming());
        screen.println("graded now: " + gradedNow
                + "; the others were graded before, are identical to another one, or could not be read");
        screen.println("grades: " + order.out().resolve("grades.csv"));
        screen.println("class report: " + order.out().resolve("class.html"));
        screen.println("reports: " + order.out().resolve("reports") + ", a folder for each");
        screen.print(opened.gradebook().summary(order.out()));
        screen.flush();
    }

    private void warn(String text) {
        command.getErr().println("kit: " + text);
        command.getErr().flush();
    }
}
