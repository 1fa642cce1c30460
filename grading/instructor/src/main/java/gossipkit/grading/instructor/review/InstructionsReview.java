package gossipkit.grading.instructor.review;

import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Guarantee;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.Flaw;
import gossipkit.grading.instructor.publish.MovedPages;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks for {@code kit verify} that a lab's README.md or BONUS.md fits lab.yaml, the checks and the interface. */
final class InstructionsReview {

    private static final String REQUIREMENT = "the instructions fit lab.yaml";
    private static final Pattern RULE = Pattern.compile("(?m)^- <a id=\"\\w+\"></a>\\*\\*\\w+\\*\\*(?= )");
    private static final Pattern RULE_LINK = Pattern.compile("\\[([A-Z]\\d+)\\]\\(#([a-z]\\d+)\\)");
    private static final Pattern FILE_LINK = Pattern.compile("\\]\\(([\\w./-]+)(#[^)]*)?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^### Task B?\\d+: \\w+ \\(\\d+ points\\)$");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| B?\\d+ \\| `\\w+` \\| \\w+ \\| \\d+ \\|");
    private static final Pattern RULES_THAT_COUNT = Pattern.compile("Rules\\s+that\\s+count:([^.]*)\\.");
    private static final Pattern PASS_MARK = Pattern.compile("To\\s+pass,\\s+you\\s+need\\s+(\\d+)\\s+points");
    private static final Pattern HOURS =
            Pattern.compile("plan (?:\\d+ to )?(\\d+) hours? to pass, and (?:\\d+ to )?(\\d+) hours? for 100 points"
                    .replace(" ", "\\s+"));

    private final KitFolder kit;
    private final Lab lab;
    private final Part part;
    private final LabFileText page;
    private final List<Flaw> flaws = new ArrayList<>();

    private InstructionsReview(KitFolder kit, Lab lab, Part part) {
        this.kit = kit;
        this.lab = lab;
        this.part = part;
        this.page = LabFileText.read(kit.instructions(lab).resolve(isMainPart() ? "README.md" : "BONUS.md"));
    }

    /** @param checks empty if the checks cannot be listed; the rules of the tasks are then not compared */
    static Finding review(KitFolder kit, Lab lab, Optional<CheckCatalogue> checks) {
        List<Flaw> flaws = lab.parts().stream()
                .flatMap(part -> new InstructionsReview(kit, lab, part).flaws(checks).stream())
                .toList();
        return Finding.of(REQUIREMENT, lab.items().size() + " tasks", flaws);
    }

    private boolean isMainPart() {
        return part.equals(lab.exercise());
    }

    private List<Flaw> flaws(Optional<CheckCatalogue> checks) {
        if (!page.exists()) {
            return List.of(page.flaw("this file is missing"));
        }
        // A page may state each rule below the task that needs it.
        requireLinesInAnyOrder(
                RULE, part.rules(), rule -> "- <a id=\"%s\"></a>**%s**".formatted(anchor(rule.id()), rule.id()));
        requireLines(HEADING, part.items(), InstructionsReview::heading);
        requireLines(ROW, part.items(), InstructionsReview::row);
        part.items().forEach(item -> reviewTask(item, checks.map(all -> rulesOf(item, all))));
        reviewLinks();
        reviewNames();
        if (isMainPart()) {
            requireNumbers(PASS_MARK, "the pass mark", lab.passMark());
            requireNumbers(HOURS, "the hours", lab.hours().pass(), lab.hours().all());
            reviewGuarantees();
        }
        return flaws;
    }

    private static String heading(Item item) {
        return "### Task %s: %s (%s points)".formatted(item.task(), item.id(), item.points());
    }

    private static String row(Item item) {
        return "| %s | `%s` | %s | %s |".formatted(item.task(), item.id(), item.category(), item.points());
    }

    private static String anchor(String rule) {
        return rule.toLowerCase(Locale.ROOT);
    }

    /** The page's lines that match {@code kind} must be those that lab.yaml implies, in the same order. */
    private <T> void requireLines(Pattern kind, List<T> fromLabYaml, Function<T, String> line) {
        List<String> expected = fromLabYaml.stream().map(line).toList();
        List<MatchResult> found = page.matches(kind);
        List<String> texts = found.stream().map(MatchResult::group).toList();
        if (texts.containsAll(expected) && texts.size() == expected.size() && !texts.equals(expected)) {
            int first = Arrays.mismatch(texts.toArray(), expected.toArray());
            flaws.add(page.flawAt(
                    found.get(first).start(), "in the order of lab.yaml, this is next: " + expected.get(first)));
        }
        requireLinesInAnyOrder(kind, fromLabYaml, line);
    }

    private <T> void requireLinesInAnyOrder(Pattern kind, List<T> fromLabYaml, Function<T, String> line) {
        List<String> expected = fromLabYaml.stream().map(line).toList();
        List<MatchResult> found = page.matches(kind);
        Deque<String> missing = new ArrayDeque<>(expected);
        found.forEach(one -> missing.remove(one.group()));
        Set<String> seen = new HashSet<>();
        for (MatchResult one : found) {
            if (!expected.contains(one.group())) {
                String what = missing.isEmpty() ? "lab.yaml does not have this" : "lab.yaml says: " + missing.remove();
                flaws.add(page.flawAt(one.start(), what));
            } else if (!seen.add(one.group())) {
                flaws.add(page.flawAt(one.start(), "this is here twice: " + one.group()));
            }
        }
        for (String absent : missing) {
            String what = "this line is missing: " + absent;
            flaws.add(
                    found.isEmpty()
                            ? page.flaw(what)
                            : page.flawAt(found.getLast().start(), what));
        }
    }

    private static List<String> rulesOf(Item item, CheckCatalogue checks) {
        return checks.of(item).stream()
                .filter(check ->
                        !check.hidden() && !ActiveCourse.adds(check.lab().id(), check.type()))
                .flatMap(check -> check.rules().stream())
                .distinct()
                .sorted()
                .map(Rule::id)
                .toList();
    }

    private void reviewTask(Item item, Optional<List<String>> rules) {
        Pattern section = Pattern.compile("(?ms)^### Task B?\\d+: " + Pattern.quote(item.id()) + " .*?(?=^##|\\z)");
        for (MatchResult task : page.matches(section)) {
            if (!task.group().contains("```\n")) {
                flaws.add(page.flawAt(task.start(), "this task needs an example in a code block"));
            }
            List<MatchResult> lists =
                    RULES_THAT_COUNT.matcher(task.group()).results().toList();
            if (lists.size() == 1) {
                rules.ifPresent(ids -> requireRules(
                        ids, lists.get(0).group(1), task.start() + lists.get(0).start()));
            } else {
                String sentence = "Rules that count: "
                        + rules.map(InstructionsReview::links).orElse("..") + ".";
                flaws.add(page.flawAt(task.start(), "this task needs this sentence once: " + sentence));
            }
        }
        Pattern row =
                Pattern.compile("(?m)^\\| B?\\d+ \\| `" + Pattern.quote(item.id()) + "` \\| \\w+ \\| \\d+ \\|(.*)$");
        rules.ifPresent(ids -> page.matches(row).forEach(found -> requireRules(ids, found.group(1), found.start())));
    }

    private void requireRules(List<String> expected, String text, int index) {
        if (!RULE_LINK
                .matcher(text)
                .results()
                .map(link -> link.group(1))
                .toList()
                .equals(expected)) {
            flaws.add(page.flawAt(index, "the checks of this task name these rules: " + links(expected)));
        }
    }

    private static String links(List<String> rules) {
        return rules.stream().map(id -> "[" + id + "](#" + anchor(id) + ")").collect(Collectors.joining(", "));
    }

    private void reviewLinks() {
        for (MatchResult link : page.matches(RULE_LINK)) {
            if (lab.rule(link.group(1)).isEmpty()) {
                flaws.add(page.flawAt(link.start(), "lab.yaml has no rule " + link.group(1)));
            } else if (!link.group(2).equals(anchor(link.group(1)))) {
                flaws.add(page.flawAt(link.start(), link.group() + " leads to another rule"));
            }
        }
        for (MatchResult link : page.matches(FILE_LINK)) {
            // In a handout, the files of a course's own lab lie among those of the kit.
            Path target = Path.of("exercise", lab.id())
                    .resolve(MovedPages.redirect(link.group(1)))
                    .normalize();
            if (Stream.of(kit.rootOf(lab), kit.root()).noneMatch(root -> Files.exists(root.resolve(target)))) {
                flaws.add(page.flawAt(link.start(), "there is no file " + link.group(1)));
            }
        }
    }

    private void reviewNames() {
        if (page.matches(Pattern.compile("\\b" + Pattern.quote(part.className()) + "\\b"))
                .isEmpty()) {
            flaws.add(page.flaw("it does not name the class " + part.className()));
        }
        Stream.of(isMainPart() ? part.type().getMethods() : part.type().getDeclaredMethods())
                .map(Method::getName)
                .distinct()
                .sorted()
                .filter(name -> !page.text().contains("`" + name + "("))
                .forEach(name -> flaws.add(page.flaw("it does not explain the method `" + name + "(...)`")));
    }

    private void reviewGuarantees() {
        String text = page.text().replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
        lab.guarantees().stream()
                .map(Guarantee::sentence)
                .filter(sentence -> !text.contains(sentence.toLowerCase(Locale.ROOT)))
                .forEach(sentence -> flaws.add(page.flaw("it does not state the guarantee \"" + sentence + "\"")));
    }

    /** If the page has that sentence, its numbers must be those of lab.yaml. */
    private void requireNumbers(Pattern sentence, String what, int... numbers) {
        List<String> expected = IntStream.of(numbers).mapToObj(String::valueOf).toList();
        for (MatchResult found : page.matches(sentence)) {
            if (!IntStream.rangeClosed(1, numbers.length)
                    .mapToObj(found::group)
                    .toList()
                    .equals(expected)) {
                flaws.add(page.flawAt(found.start(), "lab.yaml has " + what + " " + String.join(" and ", expected)));
            }
        }
    }
}
