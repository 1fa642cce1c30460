package gossipkit.grading.remote.testrunner;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.UniqueId.Segment;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * The ids and names of tests in a class template, such as a {@code @ParameterizedClass}. JUnit discovers such a test
 * once, as {@code class/method}, and runs it in each invocation of the class, as {@code class/invocation/method}.
 */
public final class ClassTemplates {
    private static final String INVOCATION = "class-template-invocation";

    private ClassTemplates() {}

    /** Names the case: the invocations around that test, and then its own row. Empty for a test that runs once. */
    public static String caseOf(TestIdentifier test, TestPlan plan) {
        Deque<String> names = new ArrayDeque<>();
        Stream.iterate(
                        test,
                        one -> one.getParentIdObject().isPresent(),
                        one -> plan.getParent(one).orElseThrow())
                .filter(one -> isInvocation(one.getUniqueIdObject()) || one == test && isRow(one))
                .forEach(one -> names.push(one.getDisplayName()));
        return String.join(" > ", names);
    }

    /** Row ids end in "#1" under Jupiter, and in "method[0]" under JUnit 4. */
    private static boolean isRow(TestIdentifier test) {
        return test.getUniqueIdObject().getLastSegment().getValue().matches("(?sU)#.*|\\w+\\[.*");
    }

    static boolean isInvocation(UniqueId id) {
        return id.getLastSegment().getType().equals(INVOCATION);
    }

    /** The id under which a test of a template runs in one of that template's invocations. */
    static UniqueId inInvocation(UniqueId test, UniqueId invocation) {
        List<Segment> segments = test.getSegments();
        return append(
                invocation, segments.stream().skip(invocation.getSegments().size() - 1));
    }

    /** The id under which JUnit has discovered a running test. */
    static UniqueId asDiscovered(UniqueId id) {
        return append(
                UniqueId.forEngine(id.getEngineId().orElseThrow()),
                id.getSegments().stream().skip(1).filter(one -> !one.getType().equals(INVOCATION)));
    }

    private static UniqueId append(UniqueId start, Stream<Segment> segments) {
        UniqueId id = start;
        for (Segment segment : segments.toList()) {
            id = id.append(segment);
        }
        return id;
    }
}
