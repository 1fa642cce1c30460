package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.IsolationOption;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Terminal;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.batch.BatchOrder;
import gossipkit.grading.instructor.batch.Graders;
import gossipkit.grading.instructor.batch.Pipeline;
import gossipkit.grading.instructor.exam.OwnTestsGrader;
import gossipkit.grading.instructor.exam.TestsClassReport;
import gossipkit.grading.instructor.exam.TestsReports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/** What {@code kit batch --tests} does differently from a batch of classes. */
final class BatchOfTests {

    private static final List<String> FOR_CLASSES_ONLY =
            List.of("--hint", "--show-hidden", "--comments", "--earlier", "--no-mutants");

    private final Terminal terminal;
    private final BatchOrder order;
    private final GradebookOptions.Opened opened;
    private final TestsReports reports;

    /** @throws UsageError if the lab has no mutants */
    BatchOfTests(
            Terminal terminal, KitFolder kit, BatchOrder order, GradebookOptions.Opened opened, boolean hideMutants) {
        this.terminal = terminal;
        this.order = order;
        this.opened = opened;
        this.reports = new TestsReports(order, new OwnTestsGrader(kit, order.lab()), opened.gradebook(), hideMutants);
    }

    /** @throws UsageError if a batch of the other kind has written there: its marks would be overwritten */
    static void requireOwnFolder(Path out, boolean tests) {
        boolean holdsTests = Files.exists(out.resolve(TestsClassReport.FOUND));
        if (Files.exists(out.resolve("grades.csv")) && holdsTests != tests) {
            throw new UsageError(out + " has the grades of " + (holdsTests ? "tests" : "classes")
                    + ": name another folder with --out");
        }
    }

    /** @throws UsageError if an option is for the other kind of batch */
    static void requireOwnOptions(CommandLine command, boolean tests, boolean testsPart, IsolationOption isolation) {
        List<String> forTests = testsPart ? List.of() : List.of(InstructorOptions.HideMutants.NAME);
        for (String option : tests ? FOR_CLASSES_ONLY : forTests) {
            if (command.getParseResult().hasMatchedOption(option)) {
                throw new UsageError(
                        option + (tests ? " does not work with" : " works only with") + " --tests: leave it out");
            }
        }
        if ((tests || testsPart) && isolation.insideGrader()) {
            throw new UsageError("tests always run in a separate process: leave out --isolation none");
        }
    }

    /** Grades the tests as a part of the mark, and then runs the batch of the code. */
    ExitStatus runBefore(Function<Graders, ExitStatus> code, Graders graders) {
        int gradedNow;
        try (ProgressLine line = terminal.progress("submissions' tests");
                Pipeline pipeline = pipeline(line)) {
            gradedNow = pipeline.run(reports.kind(), opened.submissions().all(), graders);
        }
        terminal.println("tests graded now: " + gradedNow);
        ExitStatus status = code.apply(graders);
        if (reports.faults() == 0) {
            return status;
        }
        terminal.notice(
                "the grader itself failed on the tests of " + reports.faults() + " submissions: run the command again");
        return ExitStatus.FAULT;
    }

    ExitStatus run(Graders graders) {
        TestsClassReport report;
        int gradedNow;
        try (ProgressLine line = terminal.progress("submissions");
                Pipeline pipeline = pipeline(line)) {
            gradedNow = pipeline.run(reports.kind(), opened.submissions().all(), graders);
            report = reports.finish(pipeline.out());
            pipeline.setAsideAllBut(
                    report.rows().stream().map(TestsClassReport.Row::folder).toList());
        }
        show(report, gradedNow);
        long faults = report.count(Verdict.GRADER_ERROR);
        if (faults > 0) {
            terminal.notice("the grader itself failed on " + faults
                    + " submissions: see GRADER_ERROR in grades.csv, and run the command again");
        }
        return faults == 0 ? ExitStatus.OK : ExitStatus.FAULT;
    }

    private Pipeline pipeline(ProgressLine line) {
        return new Pipeline(order, reports, progress -> line.show(progress.text(line.elapsed())), terminal::notice);
    }

    private void show(TestsClassReport report, int gradedNow) {
        String counts = Stream.of(Verdict.values())
                .filter(verdict -> report.count(verdict) > 0)
                .map(verdict -> report.count(verdict) + " " + (verdict == Verdict.GRADED ? "graded" : verdict))
                .collect(Collectors.joining(", "));
        terminal.println("tests of " + report.rows().size() + " submissions, lab " + order.lab() + ": " + counts);
        order.lab().terms().heading().ifPresent(terminal::println);
        terminal.println(opened.submissions().naming());
        terminal.println("graded now: " + gradedNow
                + "; the others were graded before, are identical to another one, or could not be read");
        terminal.println("grades: " + order.out().resolve("grades.csv"));
        terminal.println("cohort report: " + order.out().resolve("class.html"));
        terminal.println("reports: " + order.out().resolve("reports") + ", a folder for each");
        terminal.print(opened.gradebook().summary(order.out()));
    }
}
