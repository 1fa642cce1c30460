package gossipkit.grading.importer.building;

import java.util.List;
import java.util.Set;

/** The tools that can build an imported project for its learners. Paths are relative to the project's folder. */
public enum BuildTool {
    MAVEN("Maven", "mvn", ".cmd", List.of(".mvn/wrapper/maven-wrapper.properties")),
    GRADLE(
            "Gradle",
            "gradle",
            ".bat",
            List.of("gradle/wrapper/gradle-wrapper.properties", "gradle/wrapper/gradle-wrapper.jar"));

    private final String title;
    private final String program;
    private final String windowsEnding;
    private final List<String> wrapperFiles;

    BuildTool(String title, String program, String windowsEnding, List<String> wrapperFiles) {
        this.title = title;
        this.program = program;
        this.windowsEnding = windowsEnding;
        this.wrapperFiles = wrapperFiles;
    }

    /** Whether a project with those files has a build for this tool. */
    public boolean builds(Set<String> paths) {
        return switch (this) {
            case MAVEN -> paths.contains("pom.xml");
            case GRADLE -> {
                boolean hasSettings = paths.stream().anyMatch(path -> path.matches("settings\\.gradle(\\.kts)?"));
                yield scriptsAmong(paths).stream().anyMatch(script -> hasSettings || !script.contains("/"));
            }
        };
    }

    /** The build files of the project and of its modules. */
    public List<String> scriptsAmong(Set<String> paths) {
        return paths.stream()
                .filter(BuildFile.NAME.asMatchPredicate())
                .filter(path -> path.endsWith("pom.xml") == (this == MAVEN))
                .sorted()
                .toList();
    }

    String program() {
        return program;
    }

    public String wrapper() {
        return program + "w";
    }

    public String windowsWrapper() {
        return wrapper() + windowsEnding;
    }

    /** The files without which the wrapper's script cannot start. */
    List<String> wrapperFiles() {
        return wrapperFiles;
    }

    public boolean hasWrapperIn(Set<String> paths) {
        return paths.contains(wrapper()) && paths.containsAll(wrapperFiles);
    }

    /** What learners type to run the tests of a project with those files. */
    public String testCommand(Set<String> paths) {
        return (hasWrapperIn(paths) ? "./" + wrapper() : program) + " test";
    }

    @Override
    public String toString() {
        return title;
    }
}
