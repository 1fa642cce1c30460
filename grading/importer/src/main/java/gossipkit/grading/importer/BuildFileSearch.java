package gossipkit.grading.importer;

import gossipkit.grading.core.base.GraphSearch;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.imported.StarterFolder;
import gossipkit.grading.importer.building.BuildTool;
import gossipkit.grading.importer.building.GradleBuild;
import gossipkit.grading.importer.building.ScriptReferences;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/**
 * Finds the files that make up the build of a teacher's project: those that Maven and Gradle look for, and the scripts,
 * settings and libraries that these name. Any other file that a script names may be private, and is not among them.
 */
final class BuildFileSearch {

    private static final String SCRIPT = ".*\\.gradle(\\.kts)?|(.*/)?pom\\.xml";
    private static final String TOOL_SETTINGS =
            "(?i:.*(style|pmd|spotbugs|findbugs|(?<![a-z])(format|lint)|suppress|ruleset|header|licen[sc]e|assembly|manifest).*)";

    /** The build's files among those with a name that begins with a dot. The import reads no others. */
    static final Pattern HIDDEN_BY_DOT =
            Pattern.compile("(?!(.*/)?\\.(git|svn|hg|gradle|idea|settings|metadata|history|meta|_[^/]*)(/|$))"
                    + "((.*/)?(\\.mvn/.*|\\.editorconfig)|" + TOOL_SETTINGS + "\\.xml)");

    private static final Pattern OF_MAVEN = Pattern.compile("pom\\.xml|mvnw(\\.cmd)?|\\.mvn/.*|\\.editorconfig");
    private static final Pattern OF_GRADLE = Pattern.compile("(build|settings)\\.gradle(\\.kts)?|\\.editorconfig"
            + "|gradle(\\.properties|\\.lockfile|w|w\\.bat)|(gradle|buildSrc|build-logic|config/checkstyle)/.*");
    private static final Pattern OF_MODULE =
            Pattern.compile("pom\\.xml|build\\.gradle(\\.kts)?|gradle\\.(properties|lockfile)");

    private static final Pattern NAMES_FILES = Pattern.compile(SCRIPT + "|.*\\.xml|\\.mvn/.*\\.config");
    private static final Pattern MAY_BE_NAMED = Pattern.compile(SCRIPT + "|.*\\.toml|" + TOOL_SETTINGS);

    private static final Pattern MAY_HAVE_PASSWORD =
            Pattern.compile("(.*/)?gradle\\.properties|(gradle|\\.mvn)/.*\\.(properties|xml|config)");
    private static final Pattern PASSWORD = Pattern.compile(
            "(?i)(password|passphrase|secret|token|api.?key)\\h*[=:>]\\h*[^\\s$<]|://[^/\\s:@]+:[^/\\s$@]+@");

    private final CompiledExercise exercise;
    /** The folder of the build: the top, or else a folder such as {@code starter/}. Paths in this class start there. */
    private final String base;

    private final SortedMap<String, Path> files = new TreeMap<>();

    /** @param mayBePublic whether neither an option nor its name keeps a file from learners */
    BuildFileSearch(CompiledExercise exercise, Predicate<String> mayBePublic) {
        this.exercise = exercise;
        ExerciseFolder folder = exercise.folder();
        boolean hasBuildAtTop = Stream.of(BuildTool.values())
                .anyMatch(tool -> tool.builds(folder.files().keySet()));
        base = folder.starter().stream()
                .map(ExerciseSource::path)
                .filter(path -> !hasBuildAtTop && StarterFolder.isInVersion(path) && !StarterFolder.isInSolution(path))
                .map(path -> path.substring(0, path.indexOf('/') + 1))
                .findFirst()
                .orElse("");
        folder.files().forEach((path, file) -> {
            if (path.startsWith(base) && mayBePublic.test(path) && !folder.isCode(path)) {
                files.put(path.substring(base.length()), file);
            }
        });
        files.keySet().removeIf(path -> StarterFolder.isInVersion(path) || hasPassword(path));
    }

    private boolean hasPassword(String path) {
        return MAY_HAVE_PASSWORD.matcher(path).matches()
                && PASSWORD.matcher(TextFile.read(files.get(path))).find();
    }

    /** The paths in the teacher's project. */
    Set<String> paths() {
        Set<String> start = new HashSet<>();
        if (BuildTool.MAVEN.builds(files.keySet())) {
            start.addAll(filesOf(BuildTool.MAVEN, OF_MAVEN));
        }
        if (BuildTool.GRADLE.builds(files.keySet())
                && !GradleBuild.isSubproject(exercise.folder().root().resolve(base))) {
            start.addAll(filesOf(BuildTool.GRADLE, OF_GRADLE));
        }
        files.keySet().stream().filter("build.xml"::equalsIgnoreCase).forEach(start::add);
        return GraphSearch.from(start, this::namedBy).stream().map(base::concat).collect(Collectors.toSet());
    }

    private List<String> filesOf(BuildTool tool, Pattern conventional) {
        List<String> unusable =
                tool.hasWrapperIn(files.keySet()) ? List.of() : List.of(tool.wrapper(), tool.windowsWrapper());
        return files.keySet().stream()
                .filter(path -> conventional.matcher(path).matches()
                        || isOfUsedModule(path) && path.endsWith("pom.xml") == (tool == BuildTool.MAVEN))
                .filter(path -> !unusable.contains(path))
                .toList();
    }

    private boolean isOfUsedModule(String path) {
        return OF_MODULE.matcher(FilenameUtils.getName(path)).matches()
                && exercise.used().stream()
                        .anyMatch(source ->
                                StarterFolder.withoutVersion(source.path()).startsWith(FilenameUtils.getPath(path)));
    }

    private List<String> namedBy(String script) {
        if (!NAMES_FILES.matcher(script).matches()) {
            return List.of();
        }
        ScriptReferences references = new ScriptReferences(script, TextFile.read(files.get(script)));
        return references.among(files.keySet()).stream()
                .filter(path -> path.endsWith(".jar")
                        ? exercise.libraries().isPublic(files.get(path))
                        : (references.namesAsRules(path)
                                        || MAY_BE_NAMED.matcher(path).matches())
                                && !InstructionPages.looksPrivate(path))
                .toList();
    }
}
