package gossipkit.grading.importer;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.CheckMethod;
import gossipkit.grading.core.lab.Lab;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the tests that JUnit runs, but that the kit cannot count. A lab without them would give wrong marks. */
final class UncountedTests {
    /** JUnit's reason for {@code @EnabledIfEnvironmentVariable}. */
    private static final Pattern MISSING_VARIABLE = Pattern.compile("^Environment variable \\[(.+?)] does not exist");

    private final Set<String> foundByJunit;
    private final SortedMap<String, String> reasons = new TreeMap<>();

    /** Takes the tests that JUnit finds in the lab's classes, each as {@code package.Class#method}. */
    UncountedTests(Lab lab, List<String> foundByJunit) {
        this.foundByJunit = Set.copyOf(foundByJunit);
        Set<String> known = Stream.of(CheckCatalogue.shownClasses(lab), CheckCatalogue.hiddenClasses(lab))
                .flatMap(List::stream)
                .flatMap(type -> CheckMethod.in(type).stream())
                .flatMap(UncountedTests::namesOf)
                .collect(Collectors.toSet());
        foundByJunit.stream()
                .filter(test -> !known.contains(test))
                .forEach(test -> reasons.put(
                        test, "the kit does not recognise it as a test. Make it a @Test method of a top-level class"));
    }

    /** JUnit names an inherited test by the class that runs it, and jqwik by the class that declares it. */
    private static Stream<String> namesOf(CheckMethod test) {
        return Stream.of(test.owner(), test.method().getDeclaringClass())
                .map(type -> type.getName() + "#" + test.method().getName());
    }

    /**
     * Adds a check that was skipped on the reference, unless plain JUnit would skip it too.
     *
     * @param reason empty if JUnit has reported no end of the test
     * @param ranInPart whether it has passed in another row, or with another seed
     */
    void addSkipped(CheckInfo check, String reason, boolean ranInPart) {
        if (ranInPart) {
            reasons.put(
                    check.id(),
                    "JUnit runs some of its cases and skips others (" + reason
                            + "). A test counts only if all its cases run: remove those that do not apply");
        } else if (MISSING_VARIABLE.matcher(reason).results().anyMatch(name -> System.getenv(name.group(1)) != null)) {
            reasons.put(check.id(), "tests cannot read environment variables in the grader. Remove its condition");
        } else if (reason.isEmpty()
                && namesOf(new CheckMethod(check.type(), check.nested(), check.method()))
                        .anyMatch(foundByJunit::contains)) {
            reasons.put(check.id(), "its runner gives the kit no result for it. Use one of JUnit's own runners");
        }
    }

    /** Throws a {@link UsageError} that names each such test, if there are any. */
    void requireNone() {
        if (!reasons.isEmpty()) {
            throw new UsageError("JUnit runs these tests, but the kit cannot count them:"
                    + reasons.keySet().stream()
                            .map(test -> "\n  " + test + ": " + reasons.get(test))
                            .collect(Collectors.joining())
                    + "\nChange each test, or leave its check or class out with --exclude.");
        }
    }
}
