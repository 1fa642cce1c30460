package gossipkit.grading.importer;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.GraphSearch;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.DataFiles;
import gossipkit.grading.core.imported.StarterFolder;
import gossipkit.grading.core.submission.ProjectPlace;
import gossipkit.grading.importer.building.BuildFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FilenameUtils;

/**
 * The files of the teacher's project (the <i>exercise</i>) that {@code lab import} reads. If it holds both a starter
 * and a reference, this class tells them apart. A <i>named</i> starter is one that the option {@code --starter} names.
 */
final class ExerciseFolder {
    /** The folder of the reference in an exercise from exercism.org. */
    private static final String EXERCISM = ".meta/src/reference/";

    /** Matches a path that suggests a solution or staff material, which learners must not get. */
    static final Pattern SOLUTION = Pattern.compile(
            "(?i)solution|solved|answer|l(oe|ö)sung|corrig|(?<![a-z])(soln?|ref|reference|staff|teacher|instructor)(?![a-z])");

    private static final Pattern STARTER = Pattern.compile("(?i)start|template|skel|stub|student|handout|scaffold");
    private static final Pattern IGNORED = Pattern.compile("(.*/)?(\\..*|(module|package)-info\\.java)");

    private static final Pattern BUILD_PRODUCT = Pattern.compile(
            "out/(production|artifacts)/.*|(.*/)?((target|build)/(\\w*-?classes|resources|generated).*|.*\\.class)");

    /** Builds write into these folders, but an exercise may keep its data in one. */
    private static final Pattern IN_OUTPUT_FOLDER = Pattern.compile("(target|build|out|bin|dist)/.*");

    private static final Pattern REFLECTION = Pattern.compile("forName|loadClass|findClass|MethodSource|\\bRefle");
    private static final Pattern TEST_WORD = Pattern.compile(
            "assert.+|fail|(Before|After)(Each|All|Class)?|mock|Arbitrary|Arguments|.*(Matcher|Extension|Callback|Rule|Watcher|Provider|Runner|Listener)");

    /** Matches the files in which other graders keep their points. */
    private static final Pattern POINTS_FILE = Pattern.compile(
            "(?i)(.*/)?(([^/]*autograding|grading|points|rubric|weights|scoring|classroom|pawtograder|\\.tmcproject)\\.(json|ya?ml|xml|csv|toml|properties)|vpl_evaluate\\.cases)");

    private final Path root;
    private final SortedSet<String> pointFiles = new TreeSet<>();
    private final SortedMap<String, Path> files;
    private final List<ExerciseSource> javaFiles;
    private final List<ExerciseSource> sources = new ArrayList<>();
    private final List<ExerciseSource> starter = new ArrayList<>();
    private final Map<ExerciseSource, List<ExerciseSource>> usedBy = new HashMap<>();
    private final StarterFiles starterFiles;
    private final boolean usesReflection;

    ExerciseFolder(Path root, ImportOptions options, EarlierLab earlier) throws IOException {
        this.root = realFolder(root);
        files = filesIn(this.root);
        SortedMap<String, Path> namedEarlier =
                options.starter().isPresent() ? new TreeMap<>() : earlier.namedStarterBeside(this.root);
        starter.addAll(sourcesIn(namedEarlier));
        starterFiles = new StarterFiles(namedEarlier, options.starter().isPresent() || !namedEarlier.isEmpty(), this);
        Optional<Path> solution = options.solution().map(ExerciseFolder::realFolder);
        if (solution.isPresent() && !solution.get().startsWith(this.root)) {
            filesIn(solution.get()).forEach((path, file) -> files.put("solution/" + path, file));
        }
        javaFiles = sourcesIn(files);
        Predicate<String> isOutput =
                path -> isOutput(path, options) && earlier.roleOf(path).isEmpty();
        files.keySet().removeIf(isOutput);
        if (solution.isPresent()
                && javaFiles.stream().noneMatch(one -> one.file().startsWith(solution.get()))) {
            throw new UsageError("there is no Java class in the solution, " + solution.get()
                    + ": name the folder that has its sources");
        }
        List<ExerciseSource> all = javaFiles.stream()
                .filter(one -> options.excluded().stream().noneMatch(one::isNamed))
                .toList();
        if (all.isEmpty()) {
            throw new UsageError("there is no Java class in " + root + ": name the folder that has the sources");
        }
        if (options.starter().isPresent()) {
            Path folder = realFolder(options.starter().get());
            readStarter(
                    folder,
                    Stream.concat(Stream.of(this.root), solution.stream())
                            .filter(other -> !folder.startsWith(other))
                            .toList(),
                    isOutput);
        }
        Stream.of(CodeSources.filesIn(this.root), files, starterFiles.files())
                .flatMap(found -> found.keySet().stream())
                .filter(POINTS_FILE.asMatchPredicate())
                .forEach(pointFiles::add);
        chooseAmongCopies(
                all,
                // False sorts first, so the copy that is most likely the reference comes last.
                Comparator.comparing((ExerciseSource one) -> !starter.contains(one))
                        .thenComparing(
                                one -> solution.filter(one.file()::startsWith).isPresent())
                        .thenComparing(one -> SOLUTION.matcher(one.sourceRoot()).find())
                        .thenComparing(one -> !STARTER.matcher(one.sourceRoot()).find())
                        .thenComparing(one -> !earlier.leavesUnused(one)));
        usesReflection = sources.stream().map(ExerciseSource::text).anyMatch(REFLECTION.asPredicate());
        // Without a named starter, a top folder with a name such as "template" supplies the starter's files.
        if (!starterFiles.isNamed()) {
            starter.removeIf(one -> sources.contains(one) && one.hasMarkedSolution() && !isTestCode(one));
            starter.stream()
                    .map(one -> one.sourceRoot().replaceFirst("/.*", "/"))
                    .filter(STARTER.asPredicate())
                    .findFirst()
                    .ifPresent(top -> files.subMap(top, top + Character.MAX_VALUE)
                            .forEach((path, file) -> starterFiles.files().put(path.substring(top.length()), file)));
        }
    }

    /** Whether the file is build output. A data file in an output folder is not, if an option or the code names it. */
    private boolean isOutput(String path, ImportOptions options) {
        if (!IN_OUTPUT_FOLDER.matcher(path).matches()) {
            return false;
        }
        String top = path.substring(0, path.indexOf('/'));
        boolean isAskedFor = Stream.of(options.given(), options.visible(), options.hidden())
                .flatMap(List::stream)
                .anyMatch(name -> !name.equals(".") && liesIn(path, name));
        boolean isRead = !path.matches("(target|build|out/test)/.*|.*\\.jar")
                && javaFiles.stream()
                        .filter(NonJavaFileRoles::readsFiles)
                        .flatMap(ExerciseSource::strings)
                        .anyMatch(text -> liesIn(text.replaceFirst("^\\./", ""), top));
        return path.endsWith(".java") || !isAskedFor && !isRead;
    }

    private static boolean isBuildProduct(String path) {
        return BUILD_PRODUCT.matcher(path).matches() && !(path.endsWith(".class") && DataFiles.isResource(path));
    }

    static boolean isUsuallyBuildOutput(String path) {
        return isBuildProduct(path) || IN_OUTPUT_FOLDER.matcher(path).matches();
    }

    private static Path realFolder(Path folder) {
        if (!Files.isDirectory(folder)) {
            throw new UsageError(folder + " is no folder: name the folder that has the sources");
        }
        try {
            return folder.toRealPath();
        } catch (IOException e) {
            throw new UsageError(folder + " cannot be read: " + FileErrors.reason(e), e);
        }
    }

    /** A course may lie in the exercise's own repository, and is no part of it. */
    private static SortedMap<String, Path> withoutCourses(Path folder, SortedMap<String, Path> files) {
        List<Path> courses = files.values().stream()
                .filter(file -> file.endsWith(CourseFolder.SETTINGS)
                        && !file.getParent().equals(folder))
                .map(Path::getParent)
                .toList();
        files.values().removeIf(file -> courses.stream().anyMatch(file::startsWith));
        return files;
    }

    private static SortedMap<String, Path> filesIn(Path folder) throws IOException {
        SortedMap<String, Path> files = withoutCourses(folder, CodeSources.filesIn(folder));
        if (Files.isDirectory(folder.resolve(EXERCISM))) {
            // The reference takes the place of Exercism's starter, which may be empty or pass all tests.
            files.keySet().removeIf(path -> path.startsWith("src/main/java/"));
            new TreeMap<>(files)
                    .forEach((path, file) ->
                            files.put(path.replace(EXERCISM, "src/main/").replace(".docs/", "docs/"), file));
        }
        files.keySet()
                .removeIf(IGNORED.asMatchPredicate()
                        .and(BuildFileSearch.HIDDEN_BY_DOT.asMatchPredicate().negate()));
        files.keySet().removeIf(ExerciseFolder::isBuildProduct);
        removeOutputOfModules(files);
        return files;
    }

    /** Removes what the builds of modules have written, such as reports on hidden tests and jars of the solution. */
    private static void removeOutputOfModules(SortedMap<String, Path> files) {
        List<String> outputs = files.keySet().stream()
                .filter(path ->
                        path.contains("/") && BuildFile.NAME.matcher(path).matches())
                .map(path -> FilenameUtils.getPath(path) + (path.endsWith("pom.xml") ? "target/" : "build/"))
                .toList();
        files.keySet().removeIf(path -> outputs.stream().anyMatch(path::startsWith));
    }

    private static List<ExerciseSource> sourcesIn(SortedMap<String, Path> files) {
        Set<String> data = DataFiles.javaAmong(files);
        return files.keySet().stream()
                .filter(path -> path.endsWith(".java") && !data.contains(path) && !DataFiles.isOfBuildTool(path))
                .filter(IGNORED.asMatchPredicate()
                        .or(IN_OUTPUT_FOLDER.asMatchPredicate())
                        .negate())
                .map(path -> ExerciseSource.read(path, files.get(path)))
                .toList();
    }

    /** @param others the exercise and the solution, which may lie inside the starter */
    private void readStarter(Path folder, List<Path> others, Predicate<String> isOutput) throws IOException {
        SortedMap<String, Path> found = starterFiles.files();
        found.putAll(withoutCourses(folder, StarterFolder.filesIn(folder)));
        found.values().removeIf(file -> others.stream().anyMatch(file::startsWith));
        Set<String> compiledInto = found.keySet().stream()
                .filter(path -> path.matches("(target|build)/.*|.*\\.(class|jar)"))
                .map(path -> path.replaceFirst("/.*", ""))
                .collect(Collectors.toSet());
        found.keySet()
                .removeIf(isOutput.and(path -> compiledInto.contains(path.replaceFirst("/.*", "")))
                        .or(ExerciseFolder::isBuildProduct));
        removeOutputOfModules(found);
        if (root.startsWith(folder)) {
            // A folder that also holds the solution is the teacher's own, with the teacher's notes.
            found.keySet()
                    .removeIf(path -> !path.endsWith(".java")
                            && (InstructionPages.looksPrivate(path) || HiddenTestHints.saysHidden(path, List.of())));
        }
        if (found.containsKey(ProjectPlace.FILE)) {
            // An earlier handout serves as the starter.
            found.keySet().removeIf(path -> liesIn(path, "grading"));
        }
        List<ExerciseSource> classes = sourcesIn(found);
        for (ExerciseSource one : classes) {
            Matcher solution = SOLUTION.matcher(one.sourceRoot());
            if (solution.find()
                    && classes.stream()
                            .anyMatch(other ->
                                    other != one && other.qualifiedName().equals(one.qualifiedName()))) {
                String place = one.path().substring(0, one.path().indexOf('/', solution.start()));
                found.keySet().removeIf(path -> liesIn(path, place));
            }
        }
        classes.stream().filter(one -> found.containsKey(one.path())).forEach(starter::add);
        if (starter.isEmpty()) {
            throw new UsageError(
                    "there is no Java class in the starter, " + folder + ": name the folder that has its sources");
        }
    }

    /**
     * If several files declare the same class, the last in {@code order} belongs to the reference. The folder of the
     * first is taken as the starter, unless the user has named a starter.
     */
    private void chooseAmongCopies(List<ExerciseSource> all, Comparator<ExerciseSource> order) {
        Set<String> starterRoots = new HashSet<>();
        Map<String, List<ExerciseSource>> byName = all.stream()
                .sorted(order)
                .collect(Collectors.groupingBy(ExerciseSource::qualifiedName, TreeMap::new, Collectors.toList()));
        for (List<ExerciseSource> copies : byName.values()) {
            ExerciseSource first = copies.get(0);
            ExerciseSource last = copies.getLast();
            sources.add(last);
            // Keep all copies that the order cannot rank. The import refuses them later if a test uses the class.
            copies.stream()
                    .filter(one -> one != last && order.compare(one, last) == 0 && !one.hasSameCode(last))
                    .forEach(sources::add);
            if (order.compare(first, last) < 0) {
                starterRoots.add(first.sourceRoot());
            }
        }
        sources.sort(Comparator.comparing(ExerciseSource::path));
        if (starter.isEmpty()) {
            all.stream().filter(one -> starterRoots.contains(one.sourceRoot())).forEach(starter::add);
        }
    }

    /** Whether the path is that file, or lies in that folder. */
    static boolean liesIn(String path, String place) {
        return place.equals(".")
                || (path + "/").startsWith(place.replace('\\', '/').replaceAll("^\\./|/$", "") + "/");
    }

    /** Whether the exercise has a class, file or folder of that name. */
    boolean has(String name) {
        return Stream.concat(javaFiles.stream(), starter.stream()).anyMatch(one -> one.isNamed(name))
                || Stream.concat(files.keySet().stream(), starterFiles.files().keySet().stream())
                        .anyMatch(path -> liesIn(path, name));
    }

    Path root() {
        return root;
    }

    /** All files, by their paths in the lab's project. */
    SortedMap<String, Path> files() {
        return files;
    }

    /** Whether that file is Java code, and not one of the {@link DataFiles}. */
    boolean isCode(String path) {
        return javaFiles.stream().anyMatch(one -> one.path().equals(path));
    }

    /** The Java files of the project and of the starter that are data. */
    List<String> javaData() {
        return Stream.concat(
                        files.keySet().stream().filter(path -> !isCode(path)),
                        starterFiles().files().keySet().stream()
                                .filter(path -> DataFiles.isResource(path) || DataFiles.isOfBuildTool(path)))
                .filter(path -> path.endsWith(".java"))
                .distinct()
                .sorted()
                .toList();
    }

    /** The folders in the code's paths that exist, but hold nothing or only a placeholder such as {@code .gitkeep}. */
    List<String> emptyFoldersInStrings() {
        return sources.stream()
                .flatMap(ExerciseSource::strings)
                .filter(text -> text.matches("(\\./)?\\w[\\w./-]*"))
                .flatMap(text -> Stream.of(text, text.replaceFirst("/[^/]*$", "")))
                .filter(path -> Files.isDirectory(root.resolve(path))
                        && CourseFolder.files(root.resolve(path)).isEmpty())
                .distinct()
                .toList();
    }

    /** The reference and the tests, in the order of their paths. */
    List<ExerciseSource> sources() {
        return sources;
    }

    /** The files of the teacher's starter, with its tests. None if there is no starter. */
    List<ExerciseSource> starter() {
        return starter;
    }

    /** The files of the exercise and its starter that may state points. */
    SortedSet<String> pointFiles() {
        return pointFiles;
    }

    StarterFiles starterFiles() {
        return starterFiles;
    }

    /** Whether learners get no test but those of the starter. */
    boolean starterHasAllVisibleTests() {
        return starterFiles.hasBuildFile() || starter.stream().anyMatch(ExerciseSource::declaresTests);
    }

    boolean isSameInStarter(ExerciseSource source) {
        return inStarter(source).filter(source::hasSameCode).isPresent();
    }

    /** The starter's version of that file. */
    Optional<ExerciseSource> inStarter(ExerciseSource source) {
        return starter.stream()
                .filter(one -> one.qualifiedName().equals(source.qualifiedName()))
                .findFirst();
    }

    boolean isTestCode(ExerciseSource source) {
        return source.path().matches("(.*/)?tests?/.*")
                || isThirdPartyGraderCode(source)
                || source.usesTestLibrary() && source.words().stream().anyMatch(TEST_WORD.asMatchPredicate())
                || hasTests(source);
    }

    /** Some courses copy the sources of another grader into their project. */
    private static boolean isThirdPartyGraderCode(ExerciseSource source) {
        return source.packageName().matches(".*\\b(jh61b|jgrade2?|jacquard|prairielearn|javagrading)\\b.*");
    }

    /** Whether the file declares tests, or may get some from a supertype or a composed annotation. */
    boolean hasTests(ExerciseSource source) {
        return withAncestors(source).stream().anyMatch(ExerciseSource::declaresTests);
    }

    /** The file, and those of its supertypes and annotations, direct or not. */
    Set<ExerciseSource> withAncestors(ExerciseSource source) {
        return GraphSearch.from(
                List.of(source), one -> sources.stream().filter(one::buildsOn).toList());
    }

    /** The files that {@code source} uses directly, in its code or by reflection. */
    List<ExerciseSource> usedBy(ExerciseSource source) {
        return usedBy.computeIfAbsent(
                source,
                user -> sources.stream()
                        .filter(other -> user.uses(other) || usesReflection && user.quotes(other))
                        .toList());
    }

    /** Those files and all that they use, directly or not. */
    List<ExerciseSource> reachedFrom(Collection<ExerciseSource> start) {
        return sources.stream()
                .filter(GraphSearch.from(start, this::usedBy)::contains)
                .toList();
    }
}
