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
import gossipkit.grading.instructor.clones.Clone;
import gossipkit.grading.report.marking.MarkingScheme;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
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
    /** The names of the versions that this run has given to a grader. */
    private final Set<String> commitsGraded = new HashSet<>();

    private boolean hasFaults;

    BatchRun(Terminal terminal, BatchOrder order, GradebookOptions.Opened opened) {
        this.terminal = terminal;
        this.order = order;
        this.submissions = opened.submissions();
        this.gradebook = opened.gradebook();
        this.opened = opened;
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

    /**
     * Grades what has no grade yet, and writes all results.
     *
     * @param parts the reports of each graded part. The last states the final marks.
     */
    ExitStatus grade(List<BatchPipeline.ScoredReports> parts, Graders graders) {
        List<Submission> chosen =
                gradebook.choose(commits -> parts.forEach(part -> gradeCommits(commits, part, graders)));
        BatchPipeline.ScoredReports last = parts.getLast();
        for (BatchPipeline.ScoredReports tests : parts.subList(0, parts.size() - 1)) {
            BatchResult result = run(tests, "submissions' tests", chosen, graders);
            terminal.println("tests graded now: " + gradedNow(result).size());
            noteFaults(result, "the tests of " + submissionCount(result.faults()) + ": run the command again");
        }
        BatchResult result = run(last, "submissions", chosen, graders);
        try (BatchPipeline pipeline = new BatchPipeline(order, last, progress -> {}, terminal::notice)) {
            pipeline.finish(chosen);
        }
        printSummary(result);
        noteFaults(
                result,
                submissionCount(result.faults()) + ": see GRADER_ERROR in grades.csv, and run the command again");
        return hasFaults ? ExitStatus.FAULT : ExitStatus.OK;
    }

    private void gradeCommits(List<Submission> commits, BatchPipeline.ScoredReports part, Graders graders) {
        if (!commits.isEmpty()) {
            BatchResult result = run(new VersionScores(part, gradebook), "commits", commits, graders);
            commitsGraded.addAll(result.gradedNow());
            noteFaults(result, "a commit: run the command again");
        }
    }

    private void noteFaults(BatchResult result, String where) {
        if (result.faults() > 0) {
            hasFaults = true;
            terminal.notice("the grader itself failed on " + where);
        }
    }

    private static String submissionCount(long submissions) {
        return submissions + (submissions == 1 ? " submission" : " submissions");
    }

    private BatchResult run(BatchPipeline.Reports reports, String what, List<Submission> all, Graders graders) {
        // Commits and submissions share a cache, so a notice about it is shown only once.
        Consumer<String> notices = text -> {
            if (reports instanceof VersionScores ? alreadyShown.add(text) : !alreadyShown.contains(text)) {
                terminal.notice(text);
            }
        };
        try (ProgressLine line = terminal.progress(what);
                BatchPipeline pipeline = new BatchPipeline(
                        order, reports, progress -> line.show(progress.text(line.elapsed())), notices)) {
            return pipeline.run(all, graders);
        }
    }

    /** A clone's commits are graded before its report is written, which then finds their grades in the cache. */
    private Set<String> gradedNow(BatchResult result) {
        Set<String> names = new HashSet<>(result.gradedNow());
        commitsGraded.forEach(commit -> names.add(Clone.submissionOf(commit)));
        return names;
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
        lines.addAll(opened.evidence());
        int gradedNow = gradedNow(result).size();
        long compared = commitsGraded.size()
                - commitsGraded.stream().map(Clone::submissionOf).distinct().count();
        if (compared > 0) {
            lines.add("more commits graded to compare them: " + compared);
        }
        int others = result.grades().size() - gradedNow;
        lines.add("graded now: " + gradedNow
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
        terminal.print(gradebook.export().summary(order.out()));
    }
}
