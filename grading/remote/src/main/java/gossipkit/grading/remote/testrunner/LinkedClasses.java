package gossipkit.grading.remote.testrunner;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A submission for an imported lab, ready to share a class loader with tests. All names are binary names.
 *
 * @param classes its class files and those of the given types, which count their steps
 * @param required the top-level classes that learners write
 * @param given the top-level classes that learners get
 * @param limitFactor multiplies the limits of steps and calls
 * @param locale the default locale with which each run starts, as a language tag
 */
public record LinkedClasses(
        Map<String, byte[]> classes, List<String> required, List<String> given, int limitFactor, String locale) {
    /** No classes, for tests whose implementation is in another process. */
    public static final LinkedClasses NONE = new LinkedClasses(Map.of(), List.of(), List.of(), 1, "en");

    /** Sets the default locale of this JVM, whatever an earlier run has left there. */
    void resetLocale() {
        Locale.setDefault(Locale.forLanguageTag(locale));
    }
}
