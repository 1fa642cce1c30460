package gossipkit.grading.core.base;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts the Java that runs now once more. */
public final class ThisJava {

    /** The launcher sets it under {@code ulimit -v}, where Java would reserve more addresses than it may have. */
    private static final String HEAP_MAX = "gossipkit.heapMax";

    /** The files with the flags, which the launchers give to {@code java} after an {@code @}. The jar has a copy. */
    public enum ArgumentFile {
        COMMON("common.args"),
        MEMORY("memory.args");

        private final String name;
        private final String text;

        ArgumentFile(String name) {
            this.name = name;
            this.text = Resource.text(ArgumentFile.class, name);
        }

        /** Its path from the root of any kit. */
        public String path() {
            return "grading/jvm/" + name;
        }

        public String text() {
            return text;
        }

        /** For a JVM that cannot open the file, as in the sandbox. */
        private List<String> flags() {
            return text.lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
        }
    }

    private ThisJava() {}

    /** Where it is installed. */
    public static Path home() {
        return Path.of(System.getProperty("java.home"));
    }

    /** What its compiler needs for labs: the options of the root pom, so that the same sources give the same classes. */
    public static List<String> compilerOptions(JavaRelease release) {
        List<String> options = new ArrayList<>(
                List.of("-g", "-parameters", "-proc:none", "-XDstringConcat=inline", "-encoding", "UTF-8", "-nowarn"));
        options.addAll(release.compilerOptions());
        return options;
    }

    /** The beginning of a command line, to be added to. */
    public static List<String> command() {
        return command(JavaOptions.inherited());
    }

    /** The same for a process that does not inherit the user's {@link JavaOptions}. */
    public static List<String> commandInEmptyEnvironment() {
        return command(new JavaOptions(Map.of()));
    }

    static List<String> command(JavaOptions ofUser) {
        boolean yields = !ofUser.tuning().isEmpty();
        List<String> command =
                new ArrayList<>(List.of(home().resolve("bin/java").toString()));
        command.addAll(ArgumentFile.COMMON.flags());
        command.addAll(yields ? List.of() : ArgumentFile.MEMORY.flags());
        String heapMax = System.getProperty(HEAP_MAX);
        if (heapMax != null) {
            command.addAll(List.of("-D" + HEAP_MAX + "=" + heapMax, "-XX:CompressedClassSpaceSize=128m"));
            command.addAll(yields ? List.of() : List.of("-Xmx" + heapMax));
        }
        return command;
    }
}
