package gossipkit.grading.importer.building;

import gossipkit.grading.core.base.GraphSearch;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** Finds the scripts and version catalogs that give a Gradle project its dependencies. It runs none of them. */
public final class GradleBuild {

    private static final String DEFAULT_NAME = "libs";
    private static final String CATALOG = "gradle/libs.versions.toml";

    /** The name of a block, and its statements. Those of a catalog have no blocks of their own. */
    private static final Pattern BLOCK = Pattern.compile("(\\w+)['\")]*\\s*\\{([^{}]*)");

    private static final Pattern FROM_FILE = Pattern.compile("\\bfrom\\W+files\\W*?['\"]([^'\"]+)");
    private static final Pattern PROJECT_ACCESSOR = Pattern.compile("\\bprojects((?:\\.\\w+)+)");
    private static final Pattern PROJECT_PATH = Pattern.compile("['\"]:?([\\w:-]+)['\"]");
    private static final Pattern OTHER_PROJECT =
            Pattern.compile("\\bproject\\s*\\(\\s*(?:path\\W+?)?['\"]:?([\\w:.-]+)");
    private static final Pattern APPLIED_SCRIPT =
            Pattern.compile("\\bapply\\W+from\\W+?['\"](?:\\$\\{?\\w+}?/)?([\\w./-]+)");

    private final Path script;
    private final Path root;

    GradleBuild(Path script) {
        this.script = script.toAbsolutePath();
        root = foldersFrom(this.script.getParent())
                .filter(folder -> scriptIn(folder, "settings").isPresent() || Files.exists(folder.resolve(CATALOG)))
                .findFirst()
                .orElse(this.script.getParent());
    }

    /** Whether the settings of a folder above make this folder a subproject, which cannot be built alone. */
    public static boolean isSubproject(Path folder) {
        Pattern included = Pattern.compile("['\":]" + Pattern.quote(String.valueOf(folder.getFileName())) + "['\"]");
        return foldersFrom(folder)
                .flatMap(above -> scriptIn(above, "settings").stream())
                .findFirst()
                .filter(settings -> !settings.getParent().equals(folder)
                        && included.matcher(codeOf(settings)).find())
                .isPresent();
    }

    private static Stream<Path> foldersFrom(Path folder) {
        return Stream.iterate(folder, Objects::nonNull, Path::getParent);
    }

    private static Optional<Path> scriptIn(Path folder, String name) {
        return Stream.of(".gradle", ".gradle.kts")
                .map(ending -> folder.resolve(name + ending))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    private static String codeOf(Path script) {
        return JavaLexer.withoutComments(TextFile.read(script));
    }

    /** The project's own script, that of the root project, and those that they use. */
    List<String> scripts() {
        Set<Path> found = GraphSearch.from(
                Stream.concat(Stream.of(script), scriptIn(root, "build").stream())
                        .toList(),
                this::usedBy);
        return found.stream().map(GradleBuild::codeOf).toList();
    }

    private List<Path> usedBy(Path user) {
        String code = codeOf(user);
        List<Path> used = new ArrayList<>();
        Stream.concat(firstGroups(OTHER_PROJECT, code), projectsByAccessor(code))
                .forEach(project -> scriptIn(root.resolve(project.replace(':', '/')), "build")
                        .ifPresent(used::add));
        APPLIED_SCRIPT
                .matcher(code)
                .results()
                .flatMap(applied -> Stream.of(user.resolveSibling(applied.group(1)), root.resolve(applied.group(1))))
                .map(Path::normalize)
                .filter(Files::isRegularFile)
                .forEach(used::add);
        conventionPlugins().filter(plugin -> code.contains(idOf(plugin))).forEach(used::add);
        return used;
    }

    /** The accessor of {@code :road:city-maps} is {@code projects.road.cityMaps}. */
    private Stream<String> projectsByAccessor(String code) {
        List<String> accessors =
                firstGroups(PROJECT_ACCESSOR, code).map(GradleBuild::lettersOf).toList();
        return firstGroups(PROJECT_PATH, settings()).filter(path -> accessors.contains(lettersOf(path)));
    }

    private static String lettersOf(String name) {
        return name.replaceAll("[-_.:]", "").toLowerCase(Locale.ROOT);
    }

    private static Stream<String> firstGroups(Pattern pattern, String code) {
        return pattern.matcher(code).results().map(match -> match.group(1));
    }

    private String settings() {
        return scriptIn(root, "settings").map(GradleBuild::codeOf).orElse("");
    }

    private Stream<Path> conventionPlugins() {
        return Stream.of("buildSrc", "build-logic")
                .flatMap(folder -> CourseFolder.files(root.resolve(folder).resolve("src/main")).stream())
                .filter(file -> file.toString().matches(".*\\.gradle(\\.kts)?"));
    }

    private static String idOf(Path plugin) {
        return plugin.getFileName().toString().replaceFirst("\\.gradle(\\.kts)?$", "");
    }

    /** The version catalogs, by the names that scripts use for them. */
    Map<String, VersionCatalog> catalogs() {
        Map<String, String> blocks = new HashMap<>(Map.of(DEFAULT_NAME, ""));
        BLOCK.matcher(StringUtils.substringAfter(settings(), "versionCatalogs"))
                .results()
                .forEach(block -> blocks.put(block.group(1), block.group(2)));
        Map<String, VersionCatalog> catalogs = new HashMap<>();
        blocks.forEach((name, statements) -> {
            Optional<Path> file = firstGroups(FROM_FILE, statements)
                    .findFirst()
                    .or(() -> name.equals(DEFAULT_NAME) ? Optional.of(CATALOG) : Optional.empty())
                    .map(root::resolve)
                    .filter(Files::isRegularFile);
            catalogs.put(name, new VersionCatalog(file, statements));
        });
        return catalogs;
    }
}
