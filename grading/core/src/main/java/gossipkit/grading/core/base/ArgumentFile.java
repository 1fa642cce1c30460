package gossipkit.grading.core.base;

import java.util.List;

/** The files with the JVM's flags, which the launchers give to {@code java} after an {@code @}. The jar has a copy. */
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
    List<String> flags() {
        return text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }
}
