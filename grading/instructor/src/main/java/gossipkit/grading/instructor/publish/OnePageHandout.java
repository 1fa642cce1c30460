package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.lab.FirstPage;
import gossipkit.grading.core.lab.Lab;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.io.FilenameUtils;

/**
 * Rewrites a lab's files for {@code rules: page}. The README keeps only the first page, and the rest moves to {@code
 * RULES.md}. Whatever still cites the detailed rules says that they earn no points.
 */
record OnePageHandout(Lab lab, HandoutFiles files) {

    private static final Pattern DETAILS = Pattern.compile(FirstPage.END_HEADING);
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern LINK_TO_SECTION = Pattern.compile("(?<=]\\()([\\w.]*)#([^)]+)");

    /** The sentences to insert, in one language. {@code suffix} ends the names of that language's files. */
    private record Words(String suffix, String mistakes, String footer, String notNeeded, String unused, String cites) {

        static final Words ENGLISH = new Words(
                ".md",
                "Reports name the classic mistakes as follows: %s. ",
                "See also [what your code may use](../docs/ALLOWED.md), and [how to read a report](../docs/GRADING.md)."
                        + " You do not need [the detailed rules](RULES.md).",
                " (not needed in your course)",
                "This file is for a course that marks by all rules. Yours runs neither their checks, nor random"
                        + " histories, nor the guarantees' runs with later tasks. All 100 points need only"
                        + " [the first page](README.md).",
                "The detailed rules that this file cites earn no points in your course. All 100 points need only"
                        + " [the first page](README.md).");

        static final Words FRENCH = new Words(
                ".fr.md",
                "Les rapports nomment ainsi les erreurs classiques : %s. ",
                "Voir aussi [ce que votre code peut utiliser](../docs/ALLOWED.md) et [comment lire un"
                        + " rapport](../docs/GRADING.fr.md). Vous n'avez pas besoin des [règles détaillées](RULES.fr.md).",
                " (inutile dans votre cours)",
                "Ce fichier vaut pour un cours qui note toutes les règles. Le vôtre n'exécute ni leurs contrôles, ni"
                        + " les historiques aléatoires, ni les garanties avec les tâches suivantes. [La première"
                        + " page](README.fr.md) suffit pour les 100 points.",
                "Les règles détaillées que cite ce fichier ne rapportent pas de points dans votre cours. [La première"
                        + " page](README.fr.md) suffit pour les 100 points.");

        static Words of(String name) {
            return name.endsWith(FRENCH.suffix) ? FRENCH : ENGLISH;
        }
    }

    void rewrite() {
        splitReadme(Words.ENGLISH);
        splitReadme(Words.FRENCH);
        for (String name : pageNames()) {
            files.add(path(name), withNote(name, files.text(path(name))));
        }
        String starter = "exercise/src/main/java/gossipkit/exercise/" + lab + "/"
                + lab.exercise().file();
        if (files.ofKit().containsKey(starter)) {
            files.add(starter, withoutRules(files.text(starter)));
        }
    }

    private void splitReadme(Words words) {
        String readme = "README" + words.suffix();
        String rules = "RULES" + words.suffix();
        String text = pageNames().contains(readme) ? files.text(path(readme)) : "";
        Matcher details = DETAILS.matcher(text);
        if (!details.find()) {
            return;
        }
        String page = text.substring(0, details.start());
        files.add(path(readme), page + footer(words));
        files.add(path(rules), "# " + text.substring(details.start(1)));

        List<String> onPage = HEADING.matcher(page)
                .results()
                .map(found -> anchor(found.group(1)))
                .toList();
        for (String name : pageNames()) {
            boolean isPart = name.equals(readme) || name.equals(rules);
            String relinked = LINK_TO_SECTION.matcher(files.text(path(name))).replaceAll(link -> {
                boolean leadsToReadme =
                        link.group(1).equals(readme) || link.group(1).isEmpty() && isPart;
                String target = onPage.contains(link.group(2)) ? readme : rules;
                return leadsToReadme ? (target.equals(name) ? "" : target) + "#$2" : "$0";
            });
            // Where a link shows the file's name, it stands for the detailed rules.
            files.add(path(name), relinked.replaceAll("\\[" + readme + "]\\([\\w.]+", "[" + rules + "](" + rules));
        }
    }

    private String footer(Words words) {
        String mistakes =
                lab.classicMistakes().stream().map(ClassicMistake::toString).collect(Collectors.joining("; "));
        return (mistakes.isEmpty() ? "" : words.mistakes().formatted(mistakes)) + words.footer() + "\n";
    }

    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\d _-]", "")
                .replace(' ', '-');
    }

    private static String withNote(String name, String text) {
        Words words = Words.of(name);
        if (name.startsWith("RULES.") || name.startsWith("SUMMARY.")) {
            String marked = CourseInstructions.TITLE.matcher(text).replaceFirst("$0" + words.notNeeded());
            return CourseInstructions.addBelow(CourseInstructions.TITLE, marked, words.unused());
        }
        // The bonus is marked by the detailed rules in every course.
        boolean citesRules = text.contains("](RULES.") && !name.matches("(README|BONUS)\\..*");
        return citesRules ? CourseInstructions.addBelow(CourseInstructions.TITLE, text, words.cites()) : text;
    }

    /** Keeps each line in its place, because the pages show reports with the starter's line numbers. */
    private static String withoutRules(String starter) {
        return starter.replaceAll(" In detail: rules? [^.]*\\.| \\(rule \\w+\\)", "")
                .replaceAll(
                        "The detailed rules \\([^)]*\\) come after it", "The rules that the API cites earn no points");
    }

    private List<String> pageNames() {
        return files.ofKit().keySet().stream()
                .filter(path -> path.matches(path("[^/]*\\.md")))
                .map(FilenameUtils::getName)
                .toList();
    }

    private String path(String name) {
        return "exercise/" + lab + "/" + name;
    }
}
