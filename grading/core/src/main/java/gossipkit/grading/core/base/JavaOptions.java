package gossipkit.grading.core.base;

import java.util.List;
import java.util.Map;

/**
 * The options that every JVM takes from the environment. The launchers follow the same rule.
 *
 * @param environment that of a process
 */
public record JavaOptions(Map<String, String> environment) {

    private static final List<String> VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /** The options of this process, which its children inherit. */
    public static JavaOptions inherited() {
        return new JavaOptions(System.getenv());
    }

    /** The variables that tune the JVM, themselves or by a file: the kit's own collector and heap may clash with them. */
    public List<String> tuning() {
        return VARIABLES.stream()
                .filter(name -> environment.getOrDefault(name, "").matches("(?s).*(-X|@).*"))
                .toList();
    }
}
