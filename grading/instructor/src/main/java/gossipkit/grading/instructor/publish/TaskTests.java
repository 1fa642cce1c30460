package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.SubjectPackage;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;

/** A test class for each task of a lab, and one for its guarantees, so that Maven and editors can run its checks. */
final class TaskTests {

    private static final String GUARANTEES = "GuaranteesTest";
    private static final String CLASS = """
            package %1$s;

            import gossipkit.grading.junit.ItemTests;
            import gossipkit.grading.junit.TaskChecks;
            import org.junit.jupiter.api.DisplayName;
            import org.junit.jupiter.api.MethodOrderer;
            import org.junit.jupiter.api.Order;
            import org.junit.jupiter.api.Test;
            import org.junit.jupiter.api.TestMethodOrder;
            import org.junit.jupiter.api.extension.RegisterExtension;

            @DisplayName("%2$s")
            @Order(%3$s)
            @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
            class %4$s {

                @RegisterExtension
                static final TaskChecks CHECKS = new TaskChecks(() -> ItemTests.%5$s);
            %6$s}
            """;
    private static final String METHOD = """

                @Test
                @Order(%1$s)
                @DisplayName("%2$s")
                void %3$s() throws Throwable {
                    CHECKS.run("%2$s");
                }
            """;

    private static final Pattern WORD_START = Pattern.compile("[^a-zA-Z0-9]+(.?)");
    private static final Set<String> INHERITED =
            Stream.of(Object.class.getDeclaredMethods()).map(Method::getName).collect(Collectors.toSet());

    private TaskTests() {}

    /** The text of each, by its path in the handout. */
    static SortedMap<String, String> of(Lab lab) {
        CheckCatalogue catalogue = CheckCatalogue.of(lab);
        SortedMap<String, String> tests = new TreeMap<>();
        for (Item item : lab.exercise().items()) {
            String title = "Task " + item.number() + ": " + item.id().replace('_', ' ');
            String call = "of(\"" + lab + "\", \"" + item.id() + "\")";
            String methods = methods(lab, catalogue.of(item));
            tests.put(
                    path(lab, nameOf(item)),
                    CLASS.formatted(SubjectPackage.ofLearners(lab), title, item.number(), nameOf(item), call, methods));
        }
        if (!lab.guarantees().isEmpty()) {
            String call = "ofGuarantees(\"" + lab + "\")";
            String methods = methods(lab, catalogue.of(Item.GUARANTEES));
            // They run last: the short run of a task is nearer to the cause.
            tests.put(
                    path(lab, GUARANTEES),
                    CLASS.formatted(
                            SubjectPackage.ofLearners(lab),
                            "Guarantees",
                            "Integer.MAX_VALUE",
                            GUARANTEES,
                            call,
                            methods));
        }
        return tests;
    }

    private static String methods(Lab lab, List<CheckInfo> checks) {
        StringBuilder methods = new StringBuilder();
        List<String> names = new ArrayList<>();
        for (CheckInfo check : checks) {
            if (!check.hidden() && lab.decidesPass(check.id())) {
                String name = methodName(check.id(), names);
                names.add(name);
                methods.append(METHOD.formatted(names.size(), check.id(), name));
            }
        }
        return methods.toString();
    }

    /** {@code anyHistory} for {@code leave.any-history}, with underscores in front if Java would refuse that name. */
    static String methodName(String check, List<String> taken) {
        String name = WORD_START
                .matcher(check.substring(check.indexOf('.') + 1))
                .replaceAll(start -> start.group(1).toUpperCase(Locale.ROOT));
        while (!SourceVersion.isName(name) || INHERITED.contains(name) || taken.contains(name)) {
            name = "_" + name;
        }
        return name;
    }

    private static String path(Lab lab, String className) {
        return "grading/src/test/java/" + SubjectPackage.ofLearners(lab).replace('.', '/') + "/" + className + ".java";
    }

    /** {@code ProbeCycleTest} for {@code probe_cycle}. */
    static String nameOf(Item item) {
        return Stream.of(item.id().split("_"))
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining("", "", "Test"));
    }
}
