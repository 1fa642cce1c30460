package gossipkit.grading.core.base;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The system properties that the kit passes to its own child processes. A submission's process gets none of them. */
public final class InheritedSettings {

    /** The path of the kit's folder. */
    public static final String HOME = "gossipkit.home";

    /** True if a fault is printed with its stack trace. */
    public static final String DEBUG = "gossipkit.debug";

    private InheritedSettings() {}

    public static List<String> flags() {
        return flagsOf(HOME, DEBUG).toList();
    }

    /** The flags for a child that works on the kit in the folder {@code home}. */
    public static List<String> flags(Path home) {
        return Stream.concat(Stream.of("-D" + HOME + "=" + home), flagsOf(DEBUG))
                .toList();
    }

    /** The flags that pass on those system properties, where they are set. */
    public static Stream<String> flagsOf(String... names) {
        return Stream.of(names)
                .filter(name -> System.getProperty(name) != null)
                .map(name -> "-D" + name + "=" + System.getProperty(name));
    }
}
