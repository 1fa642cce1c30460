package gossipkit.grading.importer;

import com.sun.source.util.JavacTask;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.NearestNames;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.importer.building.BuildFile;
import gossipkit.grading.importer.building.CompileFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;

/** A teacher's project in compiled form, for {@code lab import}: its tests and the sources and jars they use. */
final class CompiledExercise {
    private static final Pattern UNSUPPORTED_PACKAGE =
            Pattern.compile("\\b(javax|javafx|sun|lombok|java\\.(awt|net|sql))\\.");

    private final ExerciseFolder folder;
    private final JavaRelease release;
    private final boolean testsOnly;
    private List<ExerciseSource> used;
    private Optional<String> whyNotFetched = Optional.empty();
    private final ExerciseJars libraries = new ExerciseJars();
    private Map<ExerciseSource, JavaText> trees;

    /** @throws UsageError if there is no test, or something does not compile */
    CompiledExercise(ExerciseFolder folder, ImportOptions options, EarlierLab earlier, JavaRelease release)
            throws IOException {
        this.folder = folder;
        this.release = release;
        testsOnly = options.testsOnly() || earlier.isTestsOnly();
        if (testsOnly && earlier.exists() && !earlier.isTestsOnly()) {
            throw new UsageError("--tests-only would hand out the solution of this lab: import it under a new name");
        }
        List<ExerciseSource> start = new ArrayList<>(named(options.classes()));
        for (String name : options.classes()) {
            if (named(List.of(name)).isEmpty()) {
                throw new UsageError("--class " + name + " names no class of the reference: correct or remove it");
            }
        }
        start.addAll(testClasses(options, earlier));
        start.addAll(named(options.given()));
        named(HiddenTestHints.wholeFiles(options.visible())).stream()
                .filter(one -> !folder.hasTests(one))
                .forEach(start::add);
        folder.sources().stream()
                .filter(one -> earlier.roleOf(one).equals(Optional.of(FileRole.GIVEN)))
                .forEach(start::add);
        used = folder.reachedFrom(start);
        requireDistinctNames();
        findLibraries(options, earlier);
        trees = compile();
        addSharedClasses(earlier);
        addOfferedLibraries(earlier);
    }

    /** Learners' tests may use every library in the handout's build file, even if the teacher's tests do not. */
    private void addOfferedLibraries(EarlierLab earlier) throws IOException {
        StarterFiles starter = folder.starterFiles();
        Optional<BuildFile> ofStarter =
                BuildFile.among(starter.isNamed() ? starter.files().values() : earlier.filesIn("starter"));
        try {
            if (testsOnly) {
                libraries.require(otherLibrariesOf(buildFiles()));
            }
            libraries.offerToOwnTests(
                    otherLibrariesOf(ofStarter.map(List::of).orElse(testsOnly ? List.of() : buildFiles())));
        } catch (UsageError e) {
            whyNotFetched = Optional.of(e.getMessage());
        }
        libraries.offerToOwnTests(earlier.filesIn("offered"));
    }

    private static List<Path> otherLibrariesOf(List<BuildFile> builds) throws IOException {
        List<Path> jars = new ArrayList<>();
        for (BuildFile build : builds) {
            if (build.hasOtherLibraries()) {
                jars.addAll(build.dependencies());
            }
        }
        return jars;
    }

    Optional<String> whyNotFetched() {
        return whyNotFetched;
    }

    /**
     * Adds the classes that are the same in the solution and in the {@code --starter} folder. Learners may call them,
     * even if no test does. A class that the grader cannot run, such as a GUI, is not added and stays in the starter.
     */
    private void addSharedClasses(EarlierLab earlier) throws IOException {
        List<ExerciseSource> shared = new ArrayList<>(folder.sources());
        shared.removeIf(one -> !folder.starterFiles().isNamed()
                || used.contains(one)
                || earlier.leavesUnused(one)
                || folder.isTestCode(one)
                || !folder.isSameInStarter(one)
                || folder.starter().contains(one)
                || UNSUPPORTED_PACKAGE.matcher(one.text()).find()
                || isUnfinished(one));
        Predicate<ExerciseSource> isAvailable = one -> shared.contains(one)
                || used.contains(one)
                        && !folder.isTestCode(one)
                        && folder.inStarter(one).isPresent();
        for (boolean removedAny = true; removedAny; ) {
            removedAny = shared.removeAll(shared.stream()
                    .filter(one -> !folder.usedBy(one).stream().allMatch(isAvailable))
                    .toList());
        }
        List<ExerciseSource> all = folder.sources().stream()
                .filter(one -> used.contains(one) || shared.contains(one))
                .toList();
        if (!shared.isEmpty() && compiles(all)) {
            used = all;
            trees = compile();
        }
    }

    /** Whether the file has a TODO, or only types without members. */
    private static boolean isUnfinished(ExerciseSource source) {
        return source.text().contains("TODO")
                || !source.isCompact()
                        && source.members().tokens().size() == source.types().size();
    }

    boolean compiles(Collection<ExerciseSource> sources) throws IOException {
        try {
            analyze(sources);
            return true;
        } catch (CompileFailure _) {
            return false;
        }
    }

    /** The Java files that an option's values name. Throws a {@link UsageError} if a value is no class or path. */
    List<ExerciseSource> named(List<String> names) {
        List<ExerciseSource> named = new ArrayList<>();
        for (String name : names) {
            named.addAll(
                    folder.sources().stream().filter(one -> one.isNamed(name)).toList());
            if (!folder.has(name)) {
                List<String> known =
                        folder.sources().stream().map(ExerciseSource::name).toList();
                throw new UsageError("there is no class or file " + name + " in " + folder.root()
                        + NearestNames.orAll(name, known, "its classes are"));
            }
        }
        return named;
    }

    private List<ExerciseSource> testClasses(ImportOptions options, EarlierLab earlier) {
        List<ExerciseSource> named = named(options.classes());
        List<ExerciseSource> tests = folder.sources().stream()
                .filter(test -> folder.hasTests(test) && !earlier.leavesUnused(test))
                .filter(test -> named.isEmpty() || !Collections.disjoint(folder.reachedFrom(List.of(test)), named))
                .toList();
        if (tests.isEmpty()) {
            throw new UsageError("there is no test of JUnit or jqwik in " + folder.root()
                    + (named.isEmpty() ? "" : " that uses " + named.get(0).name())
                    + ": name a folder that has both the reference and its tests");
        }
        return tests;
    }

    private void requireDistinctNames() {
        Map<String, ExerciseSource> byName = new HashMap<>();
        for (ExerciseSource source : used) {
            ExerciseSource other = byName.put(source.qualifiedName(), source);
            if (other != null) {
                throw source.refusal("is also declared in " + other.file()
                        + ".\nName the folder of one with --solution, --starter or --exclude.");
            }
        }
    }

    private void findLibraries(ImportOptions options, EarlierLab earlier) {
        for (Path place : options.libraries()) {
            if (Files.isDirectory(place)
                    && CourseFolder.files(place).stream()
                            .noneMatch(file -> file.toString().endsWith(".jar"))) {
                throw new UsageError("--library " + place + " has no jar: correct or remove it");
            }
        }
        libraries.require(options.libraries().stream()
                .filter(path -> !Files.isDirectory(path))
                .toList());
        Stream<Path> inProject = folder.files().keySet().stream()
                .filter(path -> options.excluded().stream().noneMatch(name -> ExerciseFolder.liesIn(path, name)))
                .map(folder.files()::get);
        libraries.addUsed(
                Stream.concat(
                                options.libraries().stream().flatMap(path -> CourseFolder.files(path).stream()),
                                inProject)
                        .filter(file -> file.toString().endsWith(".jar"))
                        .toList(),
                used);
        libraries.require(earlier.libraries());
    }

    /** Maven is asked only if something is missing: most build files name nothing but JUnit. */
    private Map<ExerciseSource, JavaText> compile() throws IOException {
        for (ExerciseSource source : used) {
            if (source.words().contains("lombok")) {
                throw source.refusal(
                        "uses Lombok. The kit runs no annotation processors, so the generated members would be"
                                + " missing.\nWrite them out, for example with Lombok's delombok.");
            }
        }
        List<String> notFetched = new ArrayList<>();
        try {
            return analyze(used);
        } catch (CompileFailure failure) {
            if (!failure.mayLackLibrary()) {
                throw failure.refusal(notFetched);
            }
        }
        for (BuildFile build : buildFiles()) {
            try {
                libraries.require(build.dependencies());
            } catch (UsageError e) {
                notFetched.add(e.getMessage());
            }
        }
        try {
            return analyze(used);
        } catch (CompileFailure failure) {
            throw failure.refusal(notFetched);
        }
    }

    private Map<ExerciseSource, JavaText> analyze(Collection<ExerciseSource> sources)
            throws IOException, CompileFailure {
        return new ExerciseCompiler(libraries.jars(), release).analyze(sources);
    }

    /** For each test, the build file in the nearest folder above it. */
    private List<BuildFile> buildFiles() {
        List<Path> all = folder.files().keySet().stream()
                .filter(BuildFile.NAME.asMatchPredicate())
                .map(folder.files()::get)
                .toList();
        return used.stream()
                .filter(folder::hasTests)
                .flatMap(test -> all.stream()
                        .filter(file -> test.file().startsWith(file.getParent()))
                        .max(Comparator.comparing(Path::getNameCount).thenComparing(file -> file.endsWith("pom.xml")))
                        .stream())
                .distinct()
                .map(BuildFile::new)
                .toList();
    }

    /** Whether learners get the classes with the role {@code learner}, and write tests for them. */
    boolean isTestsOnly() {
        return testsOnly;
    }

    ExerciseFolder folder() {
        return folder;
    }

    /** The files that are compiled, in the order of their paths. */
    List<ExerciseSource> used() {
        return used;
    }

    ExerciseJars libraries() {
        return libraries;
    }

    JavaText tree(ExerciseSource source) {
        return trees.get(source);
    }

    JavacTask compilationOfTests() {
        return tree(used.stream().filter(folder::hasTests).findFirst().orElseThrow())
                .task();
    }

    /** The top-level types of a file. */
    Stream<Element> types(ExerciseSource source) {
        return tree(source).types().stream().map(tree(source)::symbolOf);
    }

    boolean hasLogic(ExerciseSource source) {
        return LogicDetector.isIn(tree(source));
    }
}
