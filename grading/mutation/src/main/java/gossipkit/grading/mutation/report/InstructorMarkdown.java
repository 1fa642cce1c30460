package gossipkit.grading.mutation.report;

import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.mutation.CheckKills;
import gossipkit.grading.mutation.ExplainedMutant;
import gossipkit.grading.mutation.KillMatrix;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.mutation.SuggestedTests;
import gossipkit.grading.mutation.UnmutatedMethod;
import gossipkit.grading.report.text.MarkdownText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** {@code report.md}: what counts of the report, for the summary of a job. */
public final class InstructorMarkdown {

    /** GitHub drops a summary of more than 1 MiB. */
    private static final int LIST_LINES_MAX = 30;

    private InstructorMarkdown() {}

    /** The whole text. */
    public static String of(InstructorReport report) {
        GradeReport reference = report.matrix().reference();
        String title = "# " + MutationPhrases.TITLE + ": " + report.lab() + "\n\n";
        if (!report.matrix().hasScore()) {
            return title + headline(List.of(report));
        }
        return title
                + headline(List.of(report))
                + MarkdownText.course(Labs.settings().terms())
                + "Gossip Kit " + reference.header().kit() + ", " + report.seedText() + ", fingerprint "
                + Fingerprint.of(report.lab())
                + ". The reference has " + reference.score() + " of " + Points.of(reference.maxScore())
                + " points"
                + (reference.bonusMax() == 0 ? "" : ", bonus " + reference.bonus() + " of " + reference.bonusMax())
                + ".\n\n"
                + scores(report)
                + changes(report)
                + survivors(report)
                + unmutated(report)
                + report.suggested().map(InstructorMarkdown::suggested).orElse("")
                + origins(report)
                + classics(report)
                + "<details><summary>Diagnostics</summary>\n\n" + firstFailures(report.matrix())
                + report.provenance()
                        .diagnosticsNote(report.lab())
                        .map(note -> note + "\n\n")
                        .orElse("") + "</details>\n\n"
                + checks(report)
                + (report.lab().rules().isEmpty() ? "" : "\n" + rules(report));
    }

    /** The guard's first line in bold, and its other lines as a list. */
    static String failedGuard(String text) {
        List<String> lines =
                text.lines().map(String::strip).map(MarkdownText::escape).toList();
        return "**Failed: " + lines.get(0) + "**\n\n"
                + lines.stream().skip(1).map(line -> "- " + line + "\n").collect(Collectors.joining()) + "\n";
    }

    static String headline(List<InstructorReport> reports) {
        List<String> problems = InstructorReport.problems(reports).stream()
                .map(MarkdownText::escape)
                .toList();
        return InstructorReport.headline(reports).stream()
                        .map(line -> line + "\n\n")
                        .collect(Collectors.joining())
                + (problems.isEmpty() ? "" : list(problems) + "\n");
    }

    private static String scores(InstructorReport report) {
        return "| mutation score | killed / all |\n|---|---|\n"
                + "| written mutants | " + report.matrix().scoreText() + " |\n"
                + "| PIT on the reference | " + report.pit().reference().text() + " |\n"
                + "| PIT on the variants | " + report.pit().variantsText() + " |\n\n"
                + report.matrix()
                        .misfitNote()
                        .map(note -> MarkdownText.escape(note) + "\n\n")
                        .orElse("")
                + (report.pit().isComplete() || report.pit().variantsPending()
                        ? ""
                        : "To run PIT, add `--with-pit`, or run `mvn -Pmutation verify` in a checkout.\n\n");
    }

    private static String unmutated(InstructorReport report) {
        List<String> methods = report.pit().unmutated().stream()
                .map(method -> MarkdownText.escape(method.toString()))
                .toList();
        return methods.isEmpty() ? "" : UnmutatedMethod.HEADING + "\n\n" + list(methods) + "\n";
    }

    private static String origins(InstructorReport report) {
        List<String> lines = new ArrayList<>();
        report.origins().forEach((label, origin) -> lines.add(label + ": " + origin));
        Reruns.inFiles(report).forEach(rerun -> lines.add(rerun.purpose() + ": `" + rerun.command() + "`"));
        return "## Where the results come from\n\n" + list(lines) + "\n";
    }

    private static String classics(InstructorReport report) {
        if (report.classics().isEmpty()) {
            return "";
        }
        return report.classics().stream()
                .map(InstructorMarkdown::row)
                .collect(Collectors.joining(
                        "",
                        "## Classic mutants\n\n| mutant | what it changes | points | verdict | killed by |\n|---|---|---|---|---|\n",
                        "\n"));
    }

    private static String row(ExplainedMutant mutant) {
        return MarkdownText.row(
                "`" + mutant.id() + "`",
                MarkdownText.escape(mutant.result().mutant().title()),
                mutant.points(),
                MarkdownText.escape(mutant.verdict().text() + mutant.finalMarkText()),
                mutant.killerText()
                        + mutant.verdict()
                                .killer()
                                .map(killer -> " (`" + killer.method() + "`)")
                                .orElse(""));
    }

    private static String suggested(SuggestedTests tests) {
        return "## Suggested tests\n\n"
                + list(tests.summary().entrySet().stream()
                        .map(fact -> fact.getKey() + ": " + fact.getValue())
                        .toList()) + "\n";
    }

    private static String survivors(InstructorReport report) {
        SurvivorText text = new SurvivorText(MarkdownText::escape);
        // Finding a changed line means parsing its file, so only the listed survivors get a text.
        List<Supplier<String>> open = new ArrayList<>();
        for (MutantResult result : report.survivors()) {
            open.add(() ->
                    text.of(result, report.differences().get(result.mutant().id())));
        }
        report.pit().all().stream()
                .flatMap(outcome -> outcome.survivors().stream())
                .filter(survivor -> !survivor.mutation().leavesDenominator())
                .forEach(survivor -> open.add(() -> text.of(survivor)));
        String none = report.pit().isComplete()
                ? "None that is not excluded.\n"
                : "None is known, but PIT's results are " + (report.pit().isStale() ? "stale" : "missing") + ".\n";
        return "## Survivors\n\n" + (open.isEmpty() ? none : list(open, Supplier::get)) + "\n";
    }

    private static String firstFailures(KillMatrix matrix) {
        List<String> misleading = matrix.misleading().stream()
                .map(result -> "`mutant:" + result.mutant().id() + "` " + result.firstFailureText())
                .toList();
        return "## First failures\n\nThe " + MatrixText.NAMES_RULE + ": " + matrix.firstFailures() + ".\n\n"
                + (misleading.isEmpty() ? "" : list(misleading) + "\n")
                + "A " + MutationPhrases.FINDS_LINE + ": " + matrix.suspects() + ".\n\n";
    }

    private static String changes(InstructorReport report) {
        return "## Since the last report\n\n"
                + report.changes()
                        .map(changes ->
                                changes.isEmpty() ? "Nothing has changed.\n" : list(changes, MarkdownText::escape))
                        .orElse("This is the first one here.\n")
                + "\n";
    }

    static String list(List<String> entries) {
        return list(entries, Function.identity());
    }

    static <T> String list(List<T> entries, Function<T, String> text) {
        int more = entries.size() - LIST_LINES_MAX;
        return entries.stream()
                        .limit(LIST_LINES_MAX)
                        .map(entry -> "- " + text.apply(entry) + "\n")
                        .collect(Collectors.joining())
                + (more > 0 ? "- and " + more + " more, in the lab's `report.html`\n" : "");
    }

    private static String rules(InstructorReport report) {
        List<String> unguarded = report.unguarded();
        return "## Rules\n\n"
                + (unguarded.isEmpty()
                        ? "Each of the "
                                + report.matrix().reference().lab().rules().size() + " rules has a check.\n"
                        : "**Without a check: " + String.join(", ", unguarded) + "**\n")
                + RuleCoverage.of(report).stream()
                        .map(InstructorMarkdown::row)
                        .collect(
                                Collectors.joining("", "\n| rule | checks | written mutants |\n|---|---|---|\n", "\n"));
    }

    private static String row(RuleCoverage rule) {
        List<String> mutants =
                rule.mutants().stream().map(result -> result.mutant().id()).toList();
        List<String> checks =
                rule.checks().stream().map(check -> "`" + check + "`").toList();
        return MarkdownText.row(rule.rule(), String.join(", ", checks), String.join(", ", mutants));
    }

    private static String checks(InstructorReport report) {
        return report.matrix().checks().stream()
                .map(InstructorMarkdown::row)
                .collect(Collectors.joining(
                        "", "## Checks\n\n| check | rules | kills | alone |\n|---|---|---|---|\n", ""));
    }

    private static String row(CheckKills check) {
        String rules = String.join(", ", check.rules());
        return MarkdownText.row(check.check(), rules, check.kills().size(), String.join(", ", check.alone()));
    }
}
