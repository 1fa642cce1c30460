package gossipkit.grading.core.base;

import java.util.List;
import java.util.Map;

/** Reads the options that every JVM takes from environment variables. The launch scripts follow the same rule. */
public record JavaOptions(Map<String, String> environment) {

    private static final List<String> VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /** The options of this process, which its children inherit. */
    public static JavaOptions inherited() {
        return new JavaOptions(System.getenv());
    }

    /** The variables with {@code -X} options or an argument file. They may clash with the kit's GC and heap. */
    public List<String> tuning() {
        return VARIABLES.stream()
                .filter(name -> environment.getOrDefault(name, "").matches("(?s).*(-X|@).*"))
                .toList();
    }
}
