package gossipkit.grading.remote.testrunner;

import java.util.List;
import java.util.Map;

/**
 * A submission for an imported lab, ready to share a class loader with tests. All names are binary names.
 *
 * @param classes its class files and those of the given types, which count their steps
 * @param required the top-level classes that learners write
 * @param given the top-level classes that learners get
 * @param assertions whether {@code assert} is on in these classes
 * @param limitFactor multiplies the limits of steps and calls
 */
public record LinkedClasses(
        Map<String, byte[]> classes, List<String> required, List<String> given, boolean assertions, int limitFactor) {
    /** No classes, for tests whose implementation is in another process. */
    public static final LinkedClasses NONE = new LinkedClasses(Map.of(), List.of(), List.of(), true, 1);
}
