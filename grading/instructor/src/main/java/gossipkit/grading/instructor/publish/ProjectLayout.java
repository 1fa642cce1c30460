package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.imported.StarterFolder;
import gossipkit.grading.core.submission.ProjectPlace;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.importer.building.BuildTool;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;
import org.apache.commons.lang3.StringUtils;

/**
 * Decides where learners get the files of a teacher's project. A project with a build file or a named starter keeps
 * its paths. Any other gets one folder for code and one for tests, which Maven and editors need. A version
 * folder is a top folder, such as {@code solution} or {@code starter}, that holds one version of the code.
 */
final class ProjectLayout {

    private static final String MAVEN_SOURCES = "src/main/java/";
    private static final String MAVEN_TESTS = "src/test/java/";

    private final Map<String, String> packages = new TreeMap<>();
    private final Set<String> testFiles;
    private final Set<String> starterPaths;
    private final boolean hasVersionFolders;
    private final boolean followsStarter;
    private final boolean keepsPaths;
    private String sources;
    private String tests;

    /**
     * A starter folder that the instructor named at the import. Its paths are already the learners' paths.
     *
     * @param reference the reference's sources, by the teacher's paths
     */
    record NamedStarter(Set<String> paths, SortedMap<String, String> reference) {

        boolean isBesideSolution() {
            return reference.keySet().stream().anyMatch(StarterFolder::isInVersion);
        }

        String referenceRoot() {
            return rootOf(reference.firstKey(), packageFolder(reference.get(reference.firstKey())));
        }

        /** Whether the reference is in a version folder that the learners' paths do not have. */
        boolean lacksTopFolder() {
            String root = referenceRoot();
            return StarterFolder.isInSolution(root)
                    || StarterFolder.isInVersion(root)
                            && paths.stream().noneMatch(path -> path.startsWith(root.replaceFirst("/.*", "/")));
        }
    }

    /**
     * @param files all that learners get, by the teacher's paths
     * @param earlier the place in the handout that is updated, where learners already have their files
     */
    ProjectLayout(
            Map<String, byte[]> files,
            Set<String> testFiles,
            Optional<NamedStarter> named,
            Optional<ProjectPlace> earlier) {
        this.starterPaths = named.map(NamedStarter::paths).orElse(Set.of());
        this.testFiles = testFiles;
        files.forEach((path, content) -> {
            if (path.endsWith(".java")) {
                packages.put(path, packageFolder(TextFile.decode(content)));
            }
        });
        followsStarter = named.isPresent()
                && earlier.map(ProjectPlace::followsStarter)
                        .orElseGet(() -> !hasBuild(files.keySet().stream().map(StarterFolder::withoutVersion)));
        hasVersionFolders = usesVersionFolders(named);
        sources = commonFolder(roots(false))
                .orElseGet(() ->
                        followsStarter ? withoutVersion(named.orElseThrow().referenceRoot()) : MAVEN_SOURCES);
        tests = commonFolder(roots(true).filter(root -> !root.startsWith(sources)))
                .orElse(sources.equals(MAVEN_SOURCES) ? MAVEN_TESTS : sources);
        Optional<String> earlierSources =
                earlier.map(place -> place.sources().substring(place.folder().length()));
        keepsPaths = (followsStarter || hasUsableBuild(files.keySet(), named))
                && earlierSources.orElse(sources).equals(sources);
        if (!keepsPaths && earlier.isPresent()) {
            sources = earlierSources.orElseThrow();
            tests = earlier.get().tests().substring(earlier.get().folder().length());
        } else if (!keepsPaths && (sources.startsWith(tests) || sources.equals(MAVEN_SOURCES))) {
            sources = MAVEN_SOURCES;
            tests = MAVEN_TESTS;
        }
    }

    /** Whether the teacher's paths begin with a version folder, which learners' paths leave out. */
    private boolean usesVersionFolders(Optional<NamedStarter> named) {
        return followsStarter
                ? named.orElseThrow().lacksTopFolder()
                : packages.keySet().stream().map(this::rootOf).anyMatch(StarterFolder::isInVersion)
                        || named.filter(NamedStarter::isBesideSolution).isPresent();
    }

    private boolean hasUsableBuild(Set<String> paths, Optional<NamedStarter> named) {
        return (!hasVersionFolders || named.isPresent())
                && hasBuild(paths.stream().map(this::withoutVersion));
    }

    private static boolean hasBuild(Stream<String> files) {
        Set<String> paths = files.collect(Collectors.toSet());
        return paths.contains("build.xml") || Stream.of(BuildTool.values()).anyMatch(tool -> tool.builds(paths));
    }

    /** Whether learners get the sources where the teacher's build expects them. */
    boolean keepsPaths() {
        return keepsPaths;
    }

    /** Whether the named starter decides the layout. In a new handout it does, unless there is a build file. */
    boolean followsStarter() {
        return followsStarter;
    }

    boolean hasSourceIn(String folder) {
        return packages.keySet().stream().anyMatch(path -> pathOf(path).startsWith(folder));
    }

    String sources() {
        return sources;
    }

    String tests() {
        return tests;
    }

    /** Maps a path in the instructor's project to the path that learners get. A folder ends with a slash. */
    String pathOf(String path) {
        if (packages.containsKey(path) && !keepsPaths) {
            return (testFiles.contains(path) ? tests : sources) + packages.get(path) + FilenameUtils.getName(path);
        }
        return withoutVersion(path);
    }

    private String withoutVersion(String path) {
        // The import stores a loose class of the starter under the path of the reference.
        boolean isLearnersPath = starterPaths.contains(path) && !(followsStarter && StarterFolder.isInSolution(path));
        return hasVersionFolders && !isLearnersPath ? StarterFolder.withoutVersion(path) : path;
    }

    private Stream<String> roots(boolean ofTests) {
        return packages.keySet().stream()
                .filter(path -> testFiles.contains(path) == ofTests)
                .map(path -> followsStarter ? rootOf(withoutVersion(path), packages.get(path)) : pathOf(rootOf(path)));
    }

    /** The folder in which the folders of a source's package begin. */
    private String rootOf(String source) {
        return rootOf(source, packages.get(source));
    }

    private static String rootOf(String source, String packageFolder) {
        String folder = source.substring(0, source.lastIndexOf('/') + 1);
        return folder.replaceFirst("(?<=^|/)" + Pattern.quote(packageFolder) + "$", "");
    }

    private static String packageFolder(String source) {
        return SourceOutline.of(source).qualified("").replace('.', '/');
    }

    private static Optional<String> commonFolder(Stream<String> folders) {
        return folders.reduce(
                (one, other) -> StringUtils.getCommonPrefix(one, other).replaceFirst("[^/]*$", ""));
    }
}
