package gossipkit.grading.instructor.cohort;

import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.gradebook.export.ListedNotice;
import gossipkit.grading.instructor.cohort.Likeness.Near;
import gossipkit.grading.report.text.MarkdownText;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * {@code class.md}: the report as tables, for wherever Markdown is read. Names are code, so that they say nothing else.
 */
final class ClassMarkdown {

    private static final String FENCE = "```";

    private final ClassReport report;
    private final StringBuilder text = new StringBuilder();

    private ClassMarkdown(ClassReport report) {
        this.report = report;
    }

    static String of(ClassReport report) {
        ClassMarkdown markdown = new ClassMarkdown(report);
        markdown.writeScores();
        markdown.writeShared();
        markdown.writeItems();
        markdown.writeRules();
        markdown.writeMutants();
        markdown.writeAlike();
        markdown.writeSubmissions();
        return markdown.text.toString();
    }

    private void writeScores() {
        Scores scores = report.scores();
        line("# Cohort report on " + report.marks().total());
        line("");
        report.setting().lab().terms().heading().ifPresent(heading -> line(code(heading) + "\n"));
        line(report.rows().size() + " submissions, " + report.setting().seedText() + ", Gossip Kit "
                + report.setting().kit() + ", fingerprint "
                + Fingerprint.of(report.setting().lab()) + ". The pass mark is "
                + report.setting().lab().passMark() + ".");
        writeNotices();
        Spread.of(report.marks().points()).ifPresent(marks -> {
            section("Final marks of the learners who have one");
            line(marks.inWords());
        });
        section("Scores of those with a grade");
        line(CohortPhrases.SCORES);
        scores.spread().map(Spread::inWords).ifPresent(this::line);
        table("verdict", "submissions");
        report.verdicts().forEach(this::row);
        table("score", "submissions");
        scores.histogram().forEach(bin -> row(bin.label(), bin.count()));
    }

    private void writeNotices() {
        if (!report.marks().notices().isEmpty()) {
            section("Notices");
            table("kind", "who", "mark given", "other mark", "what was found", "what to do", "rule");
            for (ListedNotice one : report.marks().notices()) {
                String remedy = one.notice().remedy();
                row(
                        one.kind().title(),
                        code(one.whoText()),
                        one.markText(),
                        one.otherMarkText(),
                        code(one.notice().text()),
                        remedy.isEmpty() ? "" : code(remedy),
                        Integer.toString(one.notice().rule().number()));
            }
        }
    }

    private void writeShared() {
        section("Shared mistakes");
        table("mistake", "submissions", "who", "in words");
        report.shared()
                .forEach(one ->
                        row(code(one.id()), one.submissions().size(), code(one.submissions()), code(one.title())));
    }

    private void writeItems() {
        section(CohortPhrases.TASKS);
        line("Of the " + report.graded() + " submissions with a grade.");
        writeStandings(report.items());
        if (report.bonusTried() > 0) {
            section(CohortPhrases.BONUS);
            line(CohortPhrases.TRIED + ": " + report.bonusTried() + " of " + report.graded() + ".");
            writeStandings(report.bonus());
        }
    }

    private void writeStandings(List<ItemStanding> standings) {
        table("task", "mean", "of", "all points", "no points");
        standings.forEach(
                one -> row(code(one.item().id()), one.mean(), one.item().points(), one.full(), one.zero()));
    }

    private void writeRules() {
        if (report.setting().lab().rules().isEmpty()) {
            return;
        }
        section(CohortPhrases.RULES);
        line(CohortPhrases.RULES_NOTE);
        if (!report.starters().isEmpty()) {
            line("\n" + CohortPhrases.STARTERS + " " + code(report.starters()) + ".");
        }
        table("rule", "submissions", "what it demands");
        report.rules()
                .forEach(one -> row(one.rule(), one.submissions(), one.rule().sentence()));
        report.rules().forEach(this::writeExample);
    }

    private void writeExample(RuleStanding standing) {
        Example example = standing.example();
        line("");
        boolean isNamedAfterCheck = standing.rule().id().equals(example.check());
        line("### " + (isNamedAfterCheck ? "" : standing.rule() + ": ") + code(example.check()));
        line("");
        line(fenced(example.message()
                + example.diagram().map(diagram -> "\n\n" + diagram).orElse("")));
    }

    private void writeMutants() {
        section(CohortPhrases.MUTANTS);
        if (report.withoutMutants().isPresent()) {
            line("Not compared: " + report.withoutMutants().get() + ".");
            return;
        }
        line(CohortPhrases.MUTANTS_NOTE);
        table("mutant", "exactly", "nearly", "its mistake");
        report.mutants().forEach(one -> row(code(one.id()), one.exact(), one.near(), code(one.title())));
    }

    private void writeAlike() {
        section("Similar sources");
        line(CohortPhrases.NO_PROOF + " " + report.similarity().scope());
        table("submissions", "also like", "alike");
        report.alike().forEach(group -> row(code(group.submissions()), code(group.known()), group.degree()));
    }

    private void writeSubmissions() {
        section("Submissions");
        table(
                "submission",
                "score",
                "bonus",
                "verdict",
                "failed checks",
                CohortPhrases.SAME_CHECKS.toLowerCase(Locale.ROOT));
        report.rows()
                .forEach(row -> row(
                        code(row.entry().name()),
                        row.entry().scoreText(),
                        row.entry().bonusText(),
                        row.entry().verdict(),
                        row.entry().isGraded() ? row.entry().failed().size() : "",
                        like(row.likeness())));
    }

    private static String like(Likeness likeness) {
        List<String> near = likeness.near().stream()
                .map(Near::toString)
                .map(text -> "nearly " + code(text))
                .toList();
        List<String> exact = likeness.exact().stream().map(ClassMarkdown::code).toList();
        return String.join(", ", exact.isEmpty() ? near : exact);
    }

    private void section(String title) {
        line("");
        line("## " + title);
        line("");
    }

    private void table(String... head) {
        line("");
        row((Object[]) head);
        line("|" + "---|".repeat(head.length));
    }

    private void row(Object... cells) {
        text.append(MarkdownText.row(cells));
    }

    private void line(String line) {
        text.append(line).append('\n');
    }

    /** Code in a cell: no backtick ends it, no bar ends the cell. */
    private static String code(String text) {
        return "`" + text.replace('`', '\'').replace("|", "\\|") + "`";
    }

    private static String code(List<String> texts) {
        return texts.stream().map(ClassMarkdown::code).collect(Collectors.joining(", "));
    }

    private static String fenced(String text) {
        return FENCE + "text\n" + text.replace(FENCE, "'''") + "\n" + FENCE;
    }
}
