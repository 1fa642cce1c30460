package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.report.text.MarkdownText;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** States the rules that a course adds in a lab's instructions, in one language. */
record AddedRuleNotices(String statement, String needed, String onlyHidden, String inPassSentence) {

    private static final String NAME_AS_CODE = "`[\\w.()]+`";

    static final AddedRuleNotices ENGLISH = new AddedRuleNotices(
            "**Added rule %s:** %s",
            "It overrides the other rules. To pass, you must write task %s and keep this rule.",
            "Only your instructor has its checks.",
            "what your course adds (%s), ");

    static final AddedRuleNotices FRENCH = new AddedRuleNotices(
            "**Règle ajoutée %s :** %s",
            "Elle prime sur les autres règles. Pour réussir, vous devez écrire la tâche %s et respecter cette règle.",
            "Seul votre enseignant en a les contrôles.",
            "ce que votre cours ajoute (%s), ");

    /** A line of Markdown for each rule, for the top of the first page. */
    List<String> lines(Lab lab) {
        return lab.addedRules().stream()
                .map(rule -> {
                    List<CheckInfo> checks = CheckCatalogue.of(lab).of(rule);
                    String tasks = tasksOf(checks).stream().map(Item::task).collect(Collectors.joining(", "));
                    return stated(rule) + " " + needed.formatted(tasks)
                            + (checks.stream().allMatch(CheckInfo::hidden) ? " " + onlyHidden : "");
                })
                .toList();
    }

    /** States each rule below the heading of each of its tasks, and in that task's row on a first page. */
    String atTasks(Lab lab, String page) {
        String text = page;
        for (Rule rule : lab.addedRules().reversed()) {
            for (Item task : tasksOf(CheckCatalogue.of(lab).of(rule))) {
                Pattern heading =
                        Pattern.compile("(?m)^#+ (?:Task|Tâche) " + task.task() + "\\h?: " + task.id() + " .*$");
                text = CourseInstructions.addBelow(heading, text, stated(rule));
            }
        }
        for (Rule rule : lab.addedRules()) {
            for (Item task : tasksOf(CheckCatalogue.of(lab).of(rule))) {
                String row = "(?m)^(\\| " + task.task() + " `" + task.id() + "` \\| [\\d.]+ \\| .*?)\\.? \\|$";
                text = text.replaceFirst(row, "$1. " + Matcher.quoteReplacement(stated(rule)) + " |");
            }
        }
        return text;
    }

    /** What comes before the points in the sentence that says what a pass needs. */
    String beforePoints(Lab lab) {
        String ids = lab.addedRules().stream().map(Rule::id).collect(Collectors.joining(", "));
        return ids.isEmpty() ? "" : inPassSentence.formatted(ids);
    }

    private String stated(Rule rule) {
        String sentence = rule.sentence().matches(".*[.!?]") ? rule.sentence() : rule.sentence() + ".";
        return statement.formatted(rule.id(), asMarkdown(sentence));
    }

    /** A name in backticks is shown as code, and all else as it is written. */
    private static String asMarkdown(String sentence) {
        return Stream.of(sentence.splitWithDelimiters(NAME_AS_CODE, 0))
                .map(part -> part.matches(NAME_AS_CODE) ? part : MarkdownText.escape(part))
                .collect(Collectors.joining());
    }

    private static List<Item> tasksOf(List<CheckInfo> checks) {
        return checks.stream().map(CheckInfo::item).distinct().toList();
    }
}
