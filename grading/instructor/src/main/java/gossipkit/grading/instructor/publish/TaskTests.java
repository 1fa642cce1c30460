package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A test class for each task of a lab, and one for its guarantees, so that Maven and editors can run its checks. */
final class TaskTests {

    private static final String GUARANTEES = "GuaranteesTest";
    private static final String CLASS = """
            package gossipkit.exercise.%1$s;

            import gossipkit.grading.junit.ItemTests;
            import java.util.stream.Stream;
            import org.junit.jupiter.api.DisplayName;
            import org.junit.jupiter.api.DynamicTest;
            import org.junit.jupiter.api.TestFactory;

            @DisplayName("%2$s")
            class %3$s {

                @TestFactory
                Stream<DynamicTest> checks() {
                    return ItemTests.%4$s;
                }
            }
            """;

    private TaskTests() {}

    /** The text of each, by its path in the handout. */
    static SortedMap<String, String> of(Lab lab) {
        SortedMap<String, String> tests = new TreeMap<>();
        for (Item item : lab.exercise().items()) {
            String title = "Task " + item.number() + ": " + item.id().replace('_', ' ');
            String call = "of(\"" + lab + "\", \"" + item.id() + "\")";
            tests.put(path(lab, nameOf(item)), CLASS.formatted(lab, title, nameOf(item), call));
        }
        if (!lab.guarantees().isEmpty()) {
            String call = "ofGuarantees(\"" + lab + "\")";
            tests.put(path(lab, GUARANTEES), CLASS.formatted(lab, "Guarantees", GUARANTEES, call));
        }
        return tests;
    }

    private static String path(Lab lab, String className) {
        return "grading/src/test/java/gossipkit/exercise/" + lab + "/" + className + ".java";
    }

    /** {@code ProbeCycleTest} for {@code probe_cycle}. */
    static String nameOf(Item item) {
        return Stream.of(item.id().split("_"))
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining("", "", "Test"));
    }
}
