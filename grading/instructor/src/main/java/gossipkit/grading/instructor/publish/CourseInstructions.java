package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.lab.Prerequisites;
import gossipkit.grading.report.text.MarkdownText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Adapts a lab's instruction pages to the course, by patterns that match their English and French wording. */
final class CourseInstructions {

    private static final Pattern PASS_SENTENCE = Pattern.compile(
            "(To\\s+pass,\\s+you\\s+need\\s+|Pour\\s+réussir,\\s+il\\s+vous\\s+faut\\s+)\\d+([^.]*\\.)");
    private static final Pattern GUARANTEES_HEADING = Pattern.compile("(?m)^#+ (Guarantees|Garanties)$");
    private static final Pattern MISTAKES_HEADING = Pattern.compile("(?m)^## .*(classic mistakes|erreurs classiques)$");
    static final Pattern TITLE = Pattern.compile("(?m)^# .*$");

    /** Sentences that state sums of points, which are wrong once the course changes the points. */
    private static final Pattern POINTS_SUM =
            Pattern.compile("(Tasks\\s+\\d+\\s+to\\s+\\d+\\s+are|Each\\s+task\\s+is)\\s+worth\\s+\\d+\\s+points\\.\\s");

    private static final Pattern ANY_MISTAKE =
            Pattern.compile("(With any one of these|Avec une seule de ces erreurs)([^.]*\\.)\\s");
    private static final Pattern TWO_MISTAKES =
            Pattern.compile("\\s([A-Z]) (?:and|et) ([A-Z]) (?:count|comptent) [^.]*\\.");
    private static final Pattern GUARANTEE_DECIDES =
            Pattern.compile("\\s(A broken guarantee costs|Each guarantee must hold)[^.]*\\.");
    private static final Pattern HINT_OFFER = Pattern.compile("  more hints: .*\n| `--hint 2` shows the next one\\.");

    private static final Pattern PASS_MARK_IN_GLOSSARY = Pattern.compile("(you need to pass: )\\d+( of 100)");

    private static final Pattern ENOUGH_TO_PASS =
            Pattern.compile("(This page is enough to pass\\. |Cette page suffit pour réussir\\. )([^.]*\\.)");
    private static final Pattern MARKING_HEADING = Pattern.compile("(?m)^## .*(Marking|La notation)$");
    private static final Pattern HOURS = Pattern.compile("(?m)^\\*\\*(Time|Durée)[^.]*100\\s+points\\.[ \\n]");

    private static final Pattern GUIDE =
            Pattern.compile("\\[(The guide|Le guide|GUIDE\\.md)]\\(GUIDE\\.md\\)[^.]*\\.[ \\n]");

    private final Lab lab;
    private final Lab defaults;

    /** {@code lab} has the course's settings, and {@code defaults} is the same lab as its lab.yaml describes it. */
    CourseInstructions(Lab lab, Lab defaults) {
        this.lab = lab;
        this.defaults = defaults;
    }

    CourseInstructions(Lab lab) {
        this(lab, Labs.defaults(lab.id()));
    }

    /** Returns the page with that file name, adapted to the course. */
    String page(String name, String original) {
        Words words = name.endsWith(".fr.md") ? Words.FRENCH : Words.ENGLISH;
        String text = original.replace("\r\n", "\n");
        for (Item item : defaults.items()) {
            text = withPoints(text, item, words);
        }
        text = PASS_SENTENCE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(passSentence(found, words)));
        text = text.replaceAll(
                "(?<=Use Java |Utilisez Java )25", Integer.toString(lab.java().number()));
        text = PASS_MARK_IN_GLOSSARY.matcher(text).replaceAll("$1" + lab.passMark() + "$2");
        if (!lab.items().equals(defaults.items())) {
            text = POINTS_SUM.matcher(text).replaceAll("");
        }
        if (lab.marking().isShort()) {
            text = forShortLab(text, words);
        } else if (changesMarking()) {
            // With other points or another pass mark, a pass may need rules too.
            text = ENOUGH_TO_PASS.matcher(text).replaceAll("$2");
        }
        if (dropsGuarantees()) {
            text = addBelow(GUARANTEES_HEADING, GUARANTEE_DECIDES.matcher(text).replaceAll(""), words.noGuarantees());
        }
        if (!lab.classicMistakes().equals(defaults.classicMistakes())) {
            text = addBelow(MISTAKES_HEADING, withoutWaivedMistakes(text, words), noteOnWaived(words));
        }
        if (lab.terms().hints().isPresent()) {
            text = HINT_OFFER.matcher(text).replaceAll("");
        }
        return withNoteBelowTitle(name, words.addedRules().atTasks(lab, text), words);
    }

    private String withNoteBelowTitle(String name, String text, Words words) {
        if (name.startsWith("README")) {
            return addBelow(TITLE, text, summary(words));
        }
        if (name.equals("GUIDE.md") && lab.marking().isShort()) {
            return addBelow(TITLE, text, Words.NO_GUIDE);
        }
        return name.equals("GUIDE.md") && changesMarking() ? addBelow(TITLE, text, Words.SAMPLES) : text;
    }

    /** What the course sets, and how a score becomes a mark, as a paragraph. */
    String terms() {
        return "> " + summary(Words.ENGLISH) + "\n\n";
    }

    /** Rewrites or removes what holds only if all rules earn points: their hours, the guide, and the debrief's start. */
    private String forShortLab(String page, Words words) {
        boolean byPage = lab.marking() == Marking.PAGE;
        String text =
                ENOUGH_TO_PASS.matcher(page).replaceAll(byPage ? words.pageIsAll() : "$1" + words.rulesAreAdvice());
        text = HOURS.matcher(text).replaceAll("");
        text = GUIDE.matcher(text).replaceAll("");
        text = text.replace("exercise/" + lab + "/GUIDE.md", "exercise/" + lab + "/README.md")
                .replace("Your class keeps all rules. This page shows what follows from them", Words.DEBRIEF)
                .replace("Rules that count", byPage ? "Rules in detail" : "Rules that are checked")
                .replace("ègles qui comptent", byPage ? "ègles en détail" : "ègles contrôlées");
        return addBelow(MARKING_HEADING, text, noteOnMarking(words));
    }

    private String noteOnMarking(Words words) {
        return lab.marking() == Marking.PAGE ? words.byPage() : words.essentialsOnly();
    }

    /** Rewrites or removes the sentences which say that a classic mistake counts, if the course waives it. */
    private String withoutWaivedMistakes(String page, Words words) {
        String counted = letters(lab.classicMistakes());
        String text = ANY_MISTAKE
                .matcher(page)
                .replaceAll(counted.isEmpty() ? "" : words.anyMistake().formatted(counted) + "$2\n");
        return TWO_MISTAKES
                .matcher(text)
                .replaceAll(found -> counted.contains(found.group(1)) && counted.contains(found.group(2)) ? "$0" : "");
    }

    private boolean changesMarking() {
        return lab.passMark() != defaults.passMark() || !lab.items().equals(defaults.items());
    }

    private boolean dropsGuarantees() {
        return lab.terms().drops(Item.GUARANTEES.id());
    }

    /** Writes the course's points into the task's heading, the links to that heading, and the table. */
    private String withPoints(String page, Item item, Words words) {
        BigDecimal points = lab.item(item.id()).map(Item::points).orElse(BigDecimal.ZERO);
        String inAnchor = points.toString().replace(".", "");
        String id = Pattern.quote(item.id());
        String heading = "(?m)^(#+ (?:Task|Tâche) " + item.task() + "\\h?: " + id + " \\()[\\d.]+( points\\))$";
        String text = page.replaceAll(heading, "$1" + points + "$2")
                .replaceAll(
                        "(?i)(#(?:task|tâche)-" + item.task() + "--?" + id + "-)\\d+(-points)", "$1" + inAnchor + "$2")
                .replaceAll("(?m)^(\\| " + item.task() + " \\| `" + id + "` \\| [^|]+ \\| )\\d+", "$1" + points)
                .replaceAll("(?m)^(\\| " + item.task() + " `" + id + "` \\| )\\d+", "$1" + points);
        return points.signum() > 0 ? text : addBelow(Pattern.compile(heading), text, noteOnDropped(item, words));
    }

    private String noteOnDropped(Item item, Words words) {
        if (!lab.guarantees().isEmpty()
                && Prerequisites.of(defaults).ofGuarantees().contains(item)) {
            return words.neededToPass();
        }
        boolean last = lab.items().stream().noneMatch(task -> task.bonus() == item.bonus() && task.compareTo(item) > 0);
        return last ? words.skip() : words.needed();
    }

    private String passSentence(MatchResult sentence, Words words) {
        String start = sentence.group(1) + words.addedRules().beforePoints(lab) + lab.passMark();
        if (!dropsGuarantees() && lab.classicMistakes().equals(defaults.classicMistakes())) {
            return start + sentence.group(2);
        }
        List<String> parts = new ArrayList<>(List.of(start + " points"));
        if (!lab.guarantees().isEmpty()) {
            parts.add(words.allGuarantees());
        }
        if (!lab.classicMistakes().isEmpty()) {
            parts.add(words.noMistake().formatted(letters(lab.classicMistakes())));
        }
        String end = parts.removeLast();
        return (parts.isEmpty() ? "" : String.join(", ", parts) + words.and()) + end + ".";
    }

    private String summary(Words words) {
        List<String> lines = new ArrayList<>();
        lab.terms().course().ifPresent(name -> lines.add(words.course().formatted(MarkdownText.escape(name))));
        lab.terms().deadline().ifPresent(time -> lines.add(words.deadline().formatted(MarkdownText.escape(time))));
        lines.addAll(words.addedRules().lines(lab));
        lines.addAll(words.marking().lines(lab));
        if (lab.java() != JavaRelease.DEFAULT) {
            lines.add("Java " + lab.java().number());
        }
        if (lab.passMark() != defaults.passMark()) {
            lines.add(words.passMark().formatted(lab.passMark()));
        }
        if (lab.marking().isShort()) {
            lines.add(noteOnMarking(words));
            if (!lab.hours().equals(Lab.Hours.UNKNOWN)) {
                lines.add(words.hours().formatted(lab.hoursInCourse().text().replace(" to ", words.to())));
            }
        }
        String dropped = defaults.items().stream()
                .filter(item -> lab.terms().drops(item.id()))
                .map(item -> item.task() + " (`" + item.id() + "`)")
                .collect(Collectors.joining(", "));
        if (!dropped.isEmpty()) {
            lines.add(words.dropped().formatted(dropped));
        }
        lab.terms().droppedChecks().forEach(id -> lines.add(words.droppedCheck().formatted(id)));
        if (!lab.classicMistakes().equals(defaults.classicMistakes())) {
            lines.add(noteOnWaived(words));
        }
        if (dropsGuarantees()) {
            lines.add(words.noGuarantees());
        }
        lab.terms().hints().ifPresent(count -> lines.add(words.hints().formatted(count)));
        return lines.stream().map(line -> "- " + line).collect(Collectors.joining("\n> "));
    }

    private String noteOnWaived(Words words) {
        List<ClassicMistake> waived = new ArrayList<>(defaults.classicMistakes());
        waived.removeAll(lab.classicMistakes());
        return words.waived().formatted(letters(waived));
    }

    private static String letters(List<ClassicMistake> mistakes) {
        return mistakes.stream().map(ClassicMistake::letter).collect(Collectors.joining(", "));
    }

    /** Adds the note as a block quote below the first heading that matches. */
    static String addBelow(Pattern heading, String page, String note) {
        return heading.matcher(page).replaceFirst(found -> Matcher.quoteReplacement(found.group() + "\n\n> " + note));
    }

    /** The sentences to insert, in one language. The constants below list them in the order of the components. */
    private record Words(
            String course,
            String deadline,
            String passMark,
            String dropped,
            String droppedCheck,
            String waived,
            String hints,
            String skip,
            String needed,
            String neededToPass,
            String anyMistake,
            String noGuarantees,
            String allGuarantees,
            String noMistake,
            String and,
            String essentialsOnly,
            String rulesAreAdvice,
            String byPage,
            String pageIsAll,
            String hours,
            String to,
            MarkingNotice marking,
            AddedRuleNotices addedRules) {

        static final String SAMPLES = "Your course has other points or another pass mark than the reports on this page."
                + " [The instructions](README.md) have yours.";

        static final String NO_GUIDE = "This guide is for a course that marks by all rules. Yours does not, so you will"
                + " not get the reports on this page. Start with [the instructions](README.md).";

        static final String DEBRIEF =
                "Your points did not need all rules, so your results may differ from the answers.\n"
                        + "This page shows what follows from the rules";

        static final Words ENGLISH = new Words(
                "Course: **%s**",
                "Deadline: **%s**",
                "Pass mark: %d points",
                "Tasks that are not graded, not even with `--task`: %s",
                "The check `%s` is not graded, and you do not need it to pass.",
                "Classic mistakes that do not count in your course: %s",
                "Hints for each failure: %d",
                "This task is not graded in your course. You can skip it.",
                "This task is not graded in your course. Later tasks may build on it: write as much of it as they need.",
                "This task is not graded in your course, but the guarantees need it: write it to pass.",
                "With any mistake that counts (%s)",
                "In your course, the guarantees are not checked, and you do not need them to pass.",
                "all [guarantees](#guarantees)",
                "none of these classic mistakes: %s",
                " and ",
                "In your course, a task has all its points if its essential checks pass, and otherwise none. Other failed checks"
                        + " are advice, unless they prevent a pass.",
                "In your course, the rules after it earn no points.",
                "In your course, the statements of the first page take the place of the detailed rules. All 100 points"
                        + " need only that page.",
                "This page is the whole lab.",
                "Time (estimated): %s hours",
                " to ",
                MarkingNotice.ENGLISH,
                AddedRuleNotices.ENGLISH);

        static final Words FRENCH = new Words(
                "Cours : **%s**",
                "Date limite : **%s**",
                "Seuil de réussite : %d points",
                "Tâches qui ne sont pas notées, même avec `--task` : %s",
                "Le contrôle `%s` n'est pas noté, et il ne vous le faut pas pour réussir.",
                "Erreurs classiques qui ne comptent pas dans votre cours : %s",
                "Indices pour chaque échec : %d",
                "Cette tâche n'est pas notée dans votre cours. Vous pouvez la sauter.",
                "Cette tâche n'est pas notée dans votre cours. Les suivantes peuvent en dépendre : écrivez-en ce qu'il"
                        + " leur faut.",
                "Cette tâche n'est pas notée dans votre cours, mais les garanties en dépendent : écrivez-la pour"
                        + " réussir.",
                "Avec une seule des erreurs qui comptent (%s)",
                "Dans votre cours, les garanties ne sont pas contrôlées, et il ne vous les faut pas pour réussir.",
                "toutes les [garanties](#garanties)",
                "aucune de ces erreurs classiques : %s",
                " et ",
                "Dans votre cours, une tâche a tous ses points si ses contrôles essentiels réussissent, et sinon aucun."
                        + " Les autres échecs sont des conseils, sauf s'ils empêchent de réussir.",
                "Dans votre cours, les règles qui la suivent ne rapportent pas de points.",
                "Dans votre cours, les énoncés de la première page remplacent les règles détaillées. Cette page suffit"
                        + " pour les 100 points.",
                "Cette page est tout l'énoncé.",
                "Durée (estimée) : %s heures",
                " à ",
                MarkingNotice.FRENCH,
                AddedRuleNotices.FRENCH);
    }
}
