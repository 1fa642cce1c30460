package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The instructions for learners agree with the card of each lab, its checks, its vocabulary and its starter. */
class InstructionsTest {

    private static final Pattern RULE = Pattern.compile("(?m)^- <a id=\"(\\w+)\"></a>\\*\\*(\\w+)\\*\\* ");
    private static final Pattern LINK = Pattern.compile("\\[([A-Z]\\d)\\]\\(#([a-z]\\d)\\)");
    private static final Pattern TASK =
            Pattern.compile("(?ms)^### (Task B?\\d+: \\w+ \\(\\d+ points\\))\n(.*?)(?=^##|\\z)");
    private static final Pattern ROW = Pattern.compile("(?m)^(\\| B?\\d+ \\| `\\w+` \\| \\w+ \\| \\d+ \\|)(.*)$");
    private static final Pattern COUNTING = Pattern.compile("Rules that count: ([^.]*)\\.");
    private static final Pattern TODO = Pattern.compile("// TODO (B?\\d+): ");
    private static final Pattern THROWN = Pattern.compile("\"TODO (B?\\d+): (\\w+)\"");
    private static final Pattern METHOD = Pattern.compile("(?s)@Override\\s+public [^(]*?(\\w+)\\(.*?\n    }\n");

    /**
     * What is written of one class of a lab.
     *
     * @param lab which lab
     * @param part which class of it
     * @param instructions the page
     * @param starter the class as it is handed out
     */
    private record Text(Lab lab, Part part, String instructions, String starter) {

        static Text of(Lab lab, Part part) {
            boolean bonus = !part.equals(lab.exercise());
            KitFolder kit = KitFolder.find();
            return new Text(
                    lab,
                    part,
                    read(kit.instructions(lab).resolve(bonus ? "BONUS.md" : "README.md")),
                    read(kit.exercise(lab).resolve(part.file())));
        }

        private static String read(Path file) {
            try {
                return Files.readString(file);
            } catch (IOException e) {
                throw new AssertionError("a part of the lab is missing: " + file, e);
            }
        }

        @Override
        public String toString() {
            return lab + " " + part.className();
        }
    }

    static Stream<Text> texts() {
        return Labs.all().stream().flatMap(lab -> lab.parts().stream().map(part -> Text.of(lab, part)));
    }

    private static List<MatchResult> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }

    @ParameterizedTest
    @MethodSource("texts")
    void everyRuleIsDefinedOnceAndInOrder(Text text) {
        List<MatchResult> definitions = matches(RULE, text.instructions());
        assertThat(definitions)
                .extracting(definition -> definition.group(2))
                .containsExactlyElementsOf(
                        text.part().rules().stream().map(Rule::id).toList());
        assertThat(definitions)
                .allSatisfy(definition -> assertThat(definition.group(1)).isEqualTo(anchor(definition.group(2))));
    }

    @ParameterizedTest
    @MethodSource("texts")
    void everyLinkToARuleLeadsToIt(Text text) {
        assertThat(matches(LINK, text.instructions()))
                .isNotEmpty()
                .allSatisfy(link -> assertThat(link.group(2)).isEqualTo(anchor(link.group(1))));
    }

    private static String anchor(String rule) {
        return rule.toLowerCase(Locale.ROOT);
    }

    @ParameterizedTest
    @MethodSource("texts")
    void theTasksAndTheMarkingTableAreTheItemsInTheirOrder(Text text) {
        assertThat(matches(TASK, text.instructions()))
                .extracting(task -> task.group(1))
                .containsExactlyElementsOf(text.part().items().stream()
                        .map(item -> "Task " + item.task() + ": " + item.id() + " (" + item.points() + " points)")
                        .toList());
        assertThat(matches(ROW, text.instructions()))
                .extracting(row -> row.group(1))
                .containsExactlyElementsOf(text.part().items().stream()
                        .map(item -> "| " + item.task() + " | `" + item.id() + "` | " + item.category() + " | "
                                + item.points() + " |")
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("texts")
    void everyTaskHasAnExample(Text text) {
        assertThat(matches(TASK, text.instructions()))
                .allSatisfy(task -> assertThat(task.group(2)).contains("```\n"));
    }

    @ParameterizedTest
    @MethodSource("texts")
    void theRulesOfAnItemsChecksAreThoseOfItsTaskAndItsRow(Text text) {
        CheckCatalogue checks = CheckCatalogue.of(text.lab());
        List<Item> items = text.part().items();
        for (int i = 0; i < items.size(); i++) {
            Set<String> checked = new TreeSet<>();
            checks.of(items.get(i)).forEach(check -> check.rules().forEach(rule -> checked.add(rule.id())));
            String task = matches(TASK, text.instructions()).get(i).group(2).replaceAll("\\s+", " ");
            assertThat(matches(COUNTING, task))
                    .as("lines with rules at " + items.get(i))
                    .hasSize(1);
            assertThat(rulesIn(text, matches(COUNTING, task).get(0).group(1)))
                    .as("task " + items.get(i).id())
                    .containsExactlyInAnyOrderElementsOf(checked);
            assertThat(rulesIn(text, matches(ROW, text.instructions()).get(i).group(2)))
                    .as("row " + items.get(i).id())
                    .containsExactlyInAnyOrderElementsOf(checked);
        }
    }

    /** In the order of the lab. */
    private static List<String> rulesIn(Text text, String links) {
        List<Rule> rules = matches(LINK, links).stream()
                .map(link -> text.lab().rule(link.group(1)).orElseThrow())
                .toList();
        assertThat(rules).isSorted();
        return rules.stream().map(Rule::id).toList();
    }

    @ParameterizedTest
    @MethodSource("texts")
    void everyCallIsExplained(Text text) {
        Class<?> type = text.part().type();
        Stream<Method> own = Arrays.stream(
                text.part().equals(text.lab().exercise()) ? type.getMethods() : type.getDeclaredMethods());
        assertThat(own.map(Method::getName))
                .allSatisfy(call -> assertThat(text.instructions()).contains("`" + call + "("));
    }

    @ParameterizedTest
    @MethodSource("texts")
    void theStarterHasATodoForEachTask(Text text) {
        assertThat(matches(TODO, text.starter()).stream()
                        .map(todo -> todo.group(1))
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(
                        text.part().items().stream().map(Item::task).toList());
    }

    @ParameterizedTest
    @MethodSource("texts")
    void whatIsThrownNamesItsMethodAndATodoInIt(Text text) {
        assertThat(matches(METHOD, text.starter()))
                .isNotEmpty()
                .allSatisfy(method -> matches(THROWN, method.group()).forEach(thrown -> {
                    assertThat(thrown.group(2)).isEqualTo(method.group(1));
                    assertThat(method.group()).contains("// TODO " + thrown.group(1) + ": ");
                }));
    }
}
