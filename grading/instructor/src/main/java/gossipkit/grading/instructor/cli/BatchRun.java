package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.IsolationOption;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Terminal;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.instructor.batch.BatchOrder;
import gossipkit.grading.instructor.batch.BatchPipeline;
import gossipkit.grading.instructor.batch.BatchResult;
import gossipkit.grading.instructor.batch.Graders;
import gossipkit.grading.instructor.batch.Submissions;
import gossipkit.grading.instructor.exam.TestsClassReport;
import gossipkit.grading.instructor.exam.TestsReports;
import gossipkit.grading.report.marking.MarkingScheme;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine;

/** Runs a batch of code or of tests, and shows its progress and its summary. */
final class BatchRun {

    private static final List<String> CODE_ONLY_OPTIONS =
            List.of("--hint", "--show-hidden", "--comments", "--earlier", "--no-mutants");

    private final Terminal terminal;
    private final BatchOrder order;
    private final Submissions submissions;
    private final Gradebook gradebook;
    private final GradebookOptions.Opened opened;
    private final Set<String> alreadyShown = ConcurrentHashMap.newKeySet();

    BatchRun(Terminal terminal, BatchOrder order, GradebookOptions.Opened opened) {
        this.terminal = terminal;
        this.order = order;
        this.submissions = opened.submissions();
        this.gradebook = opened.gradebook();
        this.opened = opened;
    }

    /** Refuses a folder with marks of code for a batch of tests, or the reverse: they would be overwritten. */
    static void requireOwnFolder(Path out, boolean tests) {
        boolean holdsTests = Files.exists(out.resolve(TestsClassReport.FOUND));
        if (Files.exists(out.resolve("grades.csv")) && holdsTests != tests) {
            throw new UsageError(
                    out + " has the grades of " + (holdsTests ? "tests" : "code") + ": name another folder with --out");
        }
    }

    /** Refuses options that do not apply. {@code tests}: grades only tests; {@code testsPart}: tests and code. */
    static void requireOwnOptions(CommandLine command, boolean tests, boolean testsPart, IsolationOption isolation) {
        List<String> testsOnlyOptions = testsPart ? List.of() : List.of(InstructorOptions.HideMutants.NAME);
        for (String option : tests ? CODE_ONLY_OPTIONS : testsOnlyOptions) {
            if (command.getParseResult().hasMatchedOption(option)) {
                throw new UsageError(option
                        + (tests ? " does not work with --tests or a tests-only lab" : " works only with --tests")
                        + ": leave it out");
            }
        }
        if ((tests || testsPart) && isolation.insideGrader()) {
            throw new UsageError("tests always run in a separate process: leave out --isolation none");
        }
    }

    ExitStatus gradeTestsThenCode(TestsReports tests, Function<Graders, ExitStatus> code, Graders graders) {
        boolean othersGraded = gradeOtherVersions(tests, graders);
        BatchResult result;
        try (ProgressLine line = terminal.progress("submissions' tests");
                BatchPipeline pipeline = pipeline(tests, line)) {
            result = pipeline.run(submissions.all(), graders);
        }
        terminal.println("tests graded now: " + result.gradedNow());
        ExitStatus status = code.apply(graders);
        if (result.faults() == 0) {
            return othersGraded ? status : ExitStatus.FAULT;
        }
        terminal.notice("the grader itself failed on the tests of " + submissionCount(result.faults())
                + ": run the command again");
        return ExitStatus.FAULT;
    }

    /** Grades what has no grade yet, and writes all results. */
    ExitStatus grade(BatchPipeline.ScoredReports reports, Graders graders) {
        boolean othersGraded = gradeOtherVersions(reports, graders);
        BatchResult result;
        try (ProgressLine line = terminal.progress("submissions");
                BatchPipeline pipeline = pipeline(reports, line)) {
            result = pipeline.run(submissions.all(), graders);
            pipeline.finish(submissions.all());
        }
        printSummary(result);
        if (result.faults() > 0) {
            terminal.notice("the grader itself failed on " + submissionCount(result.faults())
                    + ": see GRADER_ERROR in grades.csv, and run the command again");
        }
        return othersGraded && result.faults() == 0 ? ExitStatus.OK : ExitStatus.FAULT;
    }

    /** Grades the commits that notices name as alternatives to the marked one. False if the grader itself failed. */
    private boolean gradeOtherVersions(BatchPipeline.ScoredReports reports, Graders graders) {
        List<Submission> others = gradebook.handIns().otherCode();
        if (others.isEmpty()) {
            return true;
        }
        BatchResult result;
        try (ProgressLine line = terminal.progress("other commits");
                BatchPipeline pipeline = pipeline(new OtherVersionScores(reports, gradebook), line)) {
            result = pipeline.run(others, graders);
        }
        if (result.faults() > 0) {
            terminal.notice("the grader itself failed on a commit that a notice names: run the command again");
        }
        return result.faults() == 0;
    }

    private static String submissionCount(long submissions) {
        return submissions + (submissions == 1 ? " submission" : " submissions");
    }

    private BatchPipeline pipeline(BatchPipeline.Reports reports, ProgressLine line) {
        // The other commits and the submissions share a cache, so a notice about it is shown only once.
        Consumer<String> notices = text -> {
            if (reports instanceof OtherVersionScores ? alreadyShown.add(text) : !alreadyShown.contains(text)) {
                terminal.notice(text);
            }
        };
        return new BatchPipeline(order, reports, progress -> line.show(progress.text(line.elapsed())), notices);
    }

    private void printSummary(BatchResult result) {
        boolean ofCode = gradebook.scheme().work() == MarkingScheme.Work.CODE;
        String all = submissionCount(result.grades().size());
        List<String> lines = new ArrayList<>();
        if (ofCode) {
            lines.add(all + ": " + result.counts());
            lines.add("graded as the lab " + order.lab());
        } else {
            lines.add("tests of " + all + ", lab " + order.lab() + ": " + result.counts());
        }
        order.lab().terms().heading().ifPresent(lines::add);
        order.lab().terms().noteOnDroppedChecks().ifPresent(lines::add);
        lines.add(submissions.naming());
        int others = result.grades().size() - result.gradedNow();
        lines.add("graded now: " + result.gradedNow()
                + "; not run, since they were graded before, are copies or cannot be read: " + others);
        lines.add("grades: " + order.out().resolve("grades.csv"));
        lines.add("reports: " + order.out().resolve("reports") + ", a folder for each");
        if (ofCode && order.seed().hidden()) {
            lines.add("private reports with replay commands, only for you: "
                    + order.out().resolve("private"));
        }
        if (!submissions.leftOut().isEmpty()) {
            lines.add("skipped, since they are no submissions: "
                    + Harmless.name(String.join(", ", submissions.leftOut())));
        }
        if (submissions.all().stream()
                .anyMatch(one -> one.name().equals(order.lab().exercise().className()))) {
            lines.add("if this folder is a single submission, use " + KitCommand.of("grade") + " instead");
        }
        terminal.print(String.join("\n", lines) + "\n");
        opened.showChanges(terminal::print);
        terminal.print(gradebook.summary(order.out()));
    }
}
