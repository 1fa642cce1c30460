package gossipkit.grading.remote.testrunner;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Finds and selects tests of JUnit 3 and 4. Their engine has no id for all rows of a method, and listing the rows would
 * run the class under test. So the kit makes its own ids. It matches by name, since JUnit 4 is usually absent.
 */
final class Junit4Tests {

    static final String ENGINE = "junit-vintage";

    private Junit4Tests() {}

    /** The tests that run in that class, in JUnit's order. */
    static List<Method> in(Class<?> type) {
        boolean byName =
                Stream.of(type.getAnnotations()).anyMatch(one -> one.toString().contains("NAME_ASCENDING"));
        return Stream.of(type.getMethods())
                .filter(method -> TestMethods.isVintage(method) && !Modifier.isAbstract(type.getModifiers()))
                .sorted(Comparator.comparing(
                                (Method method) -> byName ? 0 : method.getName().hashCode())
                        .thenComparing(Method::getName))
                .toList();
    }

    static UniqueId idOf(String className, String method) {
        return UniqueId.forEngine(ENGINE).append("class", className).append("method", method);
    }

    /** The id of the method that has run; for a test of another engine, its own id. */
    static UniqueId idOf(TestIdentifier test) {
        return isVintageId(test.getUniqueIdObject()) && test.getSource().orElse(null) instanceof MethodSource source
                ? idOf(source.getClassName(), source.getMethodName())
                : test.getUniqueIdObject();
    }

    /** Selects the test with that id, of any engine. */
    static DiscoverySelector select(UniqueId id) {
        return isVintageId(id)
                ? DiscoverySelectors.selectMethod(
                        id.getSegments().get(1).getValue(), id.getLastSegment().getValue())
                : DiscoverySelectors.selectUniqueId(id);
    }

    static boolean isRow(TestIdentifier test) {
        return isVintageId(test.getUniqueIdObject())
                && test.isTest()
                && test.getDisplayName().endsWith("]");
    }

    private static boolean isVintageId(UniqueId id) {
        return id.hasPrefix(UniqueId.forEngine(ENGINE));
    }
}
