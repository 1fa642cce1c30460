package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.remote.sequence.MemberLookup;
import java.util.Comparator;

/** The versions of JUnit in which suggested tests can be written. */
enum JunitVersion {
    THREE("junit-vintage", "junit.framework.TestCase", ""),
    FOUR("junit-vintage", "org.junit.Test", "org.junit.Assert"),
    JUPITER("junit-jupiter", "org.junit.jupiter.api.Test", "org.junit.jupiter.api.Assertions");

    final String engine;
    /** The annotation or the superclass that makes a method a test. */
    final String marker;
    /** The class with the assertions; empty if they are inherited. */
    final String assertions;

    JunitVersion(String engine, String marker, String assertions) {
        this.engine = engine;
        this.marker = marker;
        this.assertions = assertions;
    }

    /** The newest version among the project's own tests. A course may add hidden checks in another version. */
    static JunitVersion of(CheckCatalogue checks) {
        return checks.checks().stream()
                .max(Comparator.comparing((CheckInfo check) -> !check.hidden()).thenComparing(JunitVersion::ofCheck))
                .map(JunitVersion::ofCheck)
                .orElse(JUPITER);
    }

    private static JunitVersion ofCheck(CheckInfo check) {
        if (!check.testName().engine().equals(FOUR.engine)) {
            return JUPITER;
        }
        return MemberLookup.supertypes(check.type())
                        .anyMatch(type -> type.getName().equals(THREE.marker))
                ? THREE
                : FOUR;
    }
}
