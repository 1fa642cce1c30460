package gossipkit.grading.instructor.importing;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of an exercise or of its starter, as their author wrote them. */
final class ExerciseFolder {
    /** Where an exercise of Exercism has its reference. Its {@code src/main} holds the starter. */
    private static final String EXERCISM = ".meta/src/reference/";

    private static final Pattern IGNORED =
            Pattern.compile("(target|build|out|bin)/.*|(.*/)?(\\..*|(module|package)-info\\.java|.*\\.class)");
    private static final Pattern RESOURCE_ROOT = Pattern.compile("^(.*?/)?resources/");
    private static final Pattern TEST_LIBRARY = Pattern.compile(
            "\\b(org\\.(junit|assertj|hamcrest)|junit\\.framework|net\\.jqwik|com\\.google\\.common\\.truth)\\.");
    private static final Pattern TEST_MARK = Pattern.compile(
            "@[\\w.]*(Test|TestFactory|TestTemplate|Property|Example|Theory)\\b|extends\\s+[\\w.]*TestCase\\b");

    private final Path root;
    private final SortedMap<String, Path> files = new TreeMap<>();
    private final List<Source> sources = new ArrayList<>();

    /** Reads the folder, but not another one that may lie in it. */
    ExerciseFolder(Path root, Optional<Path> except) throws IOException {
        this.root = realFolder(root);
        Optional<Path> inner = except.isEmpty()
                ? except
                : Optional.of(realFolder(except.get())).filter(other -> !this.root.startsWith(other));
        boolean isOfExercism = Files.isDirectory(root.resolve(EXERCISM));
        CodeSources.filesIn(this.root).forEach((name, file) -> {
            boolean isStarter =
                    inner.filter(file::startsWith).isPresent() || isOfExercism && name.startsWith("src/main/java/");
            if (!isStarter && !IGNORED.matcher(name.replace(EXERCISM, "")).matches()) {
                files.put(name, file);
            }
        });
        files.values().stream()
                .filter(file -> file.toString().endsWith(".java"))
                .forEach(file -> sources.addAll(Source.in(file, read(file))));
        if (sources.isEmpty()) {
            throw new UsageError("there is no Java class in " + root + ": name the folder that has the sources");
        }
        List.copyOf(sources).stream().filter(this::isOfTests).forEach(this::renameIfTaken);
    }

    private static Path realFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            throw new UsageError(folder + " is no folder: name the folder that has the sources");
        }
        return folder.toRealPath();
    }

    static String read(Path file) {
        return TextFile.read(file).replace("\r\n", "\n").replace('\r', '\n');
    }

    /** A lab has one package, so a class of the tests gives way to a namesake in another package. */
    private void renameIfTaken(Source test) {
        if (sources.stream()
                .anyMatch(other ->
                        other.name().equals(test.name()) && !other.packageName().equals(test.packageName()))) {
            String name = test.packageName().replaceFirst(".*\\.", "").toUpperCase(Locale.ROOT) + "_" + test.name();
            Pattern word = Pattern.compile("(\"(?:[^\"\\\\\n]++|\\\\.)*+\")|\\b" + Pattern.quote(test.name()) + "\\b");
            sources.replaceAll(user -> user.uses(test)
                    ? Source.in(
                                    user.file(),
                                    word.matcher(user.text()).replaceAll(found -> found.group(1) == null ? name : "$0"))
                            .get(0)
                    : user);
        }
    }

    Path root() {
        return root;
    }

    /** All top-level types, by their paths. */
    List<Source> sources() {
        return sources;
    }

    String pathOf(Path file) {
        return PathOrder.nameIn(root, file);
    }

    boolean isOfTests(Source source) {
        return pathOf(source.file()).matches("(.*/)?tests?/.*")
                || TEST_LIBRARY.matcher(source.text()).find()
                        && source.words().stream()
                                .anyMatch(
                                        word -> word.matches(
                                                "assert.+|fail|Arbitrary|Arguments|.*(Matcher|Extension|Callback|Rule|Watcher|Provider)"))
                || hasTests(source);
    }

    /** Whether it declares tests, or may inherit some. */
    boolean hasTests(Source source) {
        return declaresTests(source)
                || source.name().contains("Test")
                        && reachedFrom(List.of(source)).stream().anyMatch(ExerciseFolder::declaresTests);
    }

    private static boolean declaresTests(Source source) {
        return TEST_LIBRARY.matcher(source.text()).find()
                && TEST_MARK.matcher(source.text()).find();
    }

    /** The types that one type names. */
    List<Source> usedBy(Source source) {
        boolean findsByName = sources.stream()
                .anyMatch(one -> one.words().contains("forName") || one.words().contains("loadClass"));
        return sources.stream()
                .filter(other -> source.uses(other)
                        || (findsByName || source.words().contains("MethodSource")) && source.quotes(other))
                .toList();
    }

    /** Those types and all that they use, directly or not. */
    List<Source> reachedFrom(Collection<Source> start) {
        Set<Source> reached = new HashSet<>();
        Deque<Source> next = new ArrayDeque<>(start);
        while (!next.isEmpty()) {
            Source one = next.remove();
            if (reached.add(one)) {
                next.addAll(usedBy(one));
            }
        }
        return sources.stream().filter(reached::contains).toList();
    }

    /** The files that those tests may read, by their names on the class path: all in a resource folder, and those that they name. */
    SortedMap<String, Path> resources(Collection<Source> tests) {
        SortedMap<String, Path> resources = new TreeMap<>();
        files.forEach((path, file) -> {
            String name = file.getFileName().toString();
            if (name.endsWith(".java")) {
                return;
            }
            if (RESOURCE_ROOT.matcher(path).find()) {
                resources.put(RESOURCE_ROOT.matcher(path).replaceFirst(""), file);
            }
            if (tests.stream()
                    .anyMatch(test -> test.text().contains("\"" + name + "\"")
                            || test.text().contains("/" + name + "\""))) {
                resources.putIfAbsent(name, file);
            }
        });
        return resources;
    }

    /** The instructions, if it has any. */
    Optional<String> readme() {
        return Stream.of("README.md", ".docs/instructions.md")
                .map(root::resolve)
                .filter(Files::isRegularFile)
                .findFirst()
                .map(ExerciseFolder::read);
    }
}
