package gossipkit.grading.core.course;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.SourceNormalizer;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects and hashes the files of a course that go onto the class path: API types and checks with their resources. */
final class CourseSources {

    private static final Pattern LAB_PACKAGE = Pattern.compile("gossipkit\\.(tests\\.[a-z]+(\\.hidden\\b)?|[a-z]+)");

    /**
     * A Java source or a resource.
     *
     * @param name its path in a jar
     * @param content Java and YAML files are in UTF-8, with Unix line ends
     */
    record Source(String lab, String name, Path file, byte[] content) {

        boolean isJava() {
            return name.endsWith(".java");
        }

        boolean isHidden() {
            return name.startsWith("gossipkit/tests/" + lab + "/hidden/");
        }

        /** The package that holds this file: that of the lab's hidden checks, checks or API types. Otherwise empty. */
        Optional<String> labPackage() {
            return Stream.of("gossipkit.tests." + lab + ".hidden", "gossipkit.tests." + lab, "gossipkit." + lab)
                    .filter(one -> name.startsWith(one.replace('.', '/') + "/"))
                    .findFirst();
        }

        String text() {
            return new String(content, StandardCharsets.UTF_8);
        }
    }

    private final SortedMap<String, Source> vocabularies = new TreeMap<>();
    private final SortedMap<String, Source> checks = new TreeMap<>();

    /** @param bundled the imported labs, which are skipped because they have jars of their own */
    CourseSources(CourseFolder course, Set<String> bundled) {
        for (String lab : notBundled(bundled, course.ownLabs())) {
            for (String kind : List.of("java", "resources")) {
                addAll(vocabularies, lab, course.labs().resolve(lab + "/exercise/src/main/" + kind));
                addAll(checks, lab, course.labs().resolve(lab + "/tests/src/main/" + kind));
            }
        }
        vocabularies.keySet().removeIf(name -> name.startsWith("gossipkit/exercise/"));
        for (String lab : CourseFolder.labsIn(course.visibleChecks())) {
            course.visibleSources(lab).forEach((name, file) -> add(checks, lab, name, file));
        }
        for (String lab : notBundled(bundled, CourseFolder.labsIn(course.checks()))) {
            CourseFolder.entries(course.checks().resolve(lab)).stream()
                    .filter(file -> file.toString().endsWith(".java"))
                    .forEach(
                            file -> add(checks, lab, "gossipkit/tests/" + lab + "/hidden/" + file.getFileName(), file));
        }
    }

    private static List<String> notBundled(Set<String> bundled, List<String> labs) {
        return labs.stream().filter(lab -> !bundled.contains(lab)).toList();
    }

    private static void addAll(SortedMap<String, Source> module, String lab, Path top) {
        CourseFolder.files(top).forEach(file -> add(module, lab, PathOrder.nameIn(top, file), file));
    }

    private static void add(SortedMap<String, Source> module, String lab, String name, Path file) {
        Source clashing = module.put(name, new Source(lab, name, file, read(file)));
        if (clashing != null) {
            throw new UsageError(file + " has the same name and package as " + clashing.file() + ": rename one");
        }
    }

    private static byte[] read(Path file) {
        if (file.toString().matches("(?s).*\\.(java|yaml)")) {
            return TextFile.read(file).replace("\r\n", "\n").getBytes(StandardCharsets.UTF_8);
        }
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UsageError(file + " cannot be read: " + FileErrors.reason(e), e);
        }
    }

    /** The API types of the course's own labs. */
    List<Source> vocabularies() {
        return List.copyOf(vocabularies.values());
    }

    /** The checks of the course's own labs, and all checks that the course adds to other labs. */
    List<Source> checks() {
        return List.copyOf(checks.values());
    }

    List<Source> all() {
        List<Source> all = new ArrayList<>(vocabularies.values());
        all.addAll(checks.values());
        return all;
    }

    String hash() {
        Sha256 hash = new Sha256();
        all().forEach(one -> hash.addPart(one.name()).addPart(one.content()));
        return hash.hex();
    }

    /** A hash of the code that decides the grades of that lab, with what it uses of other labs. */
    String hash(String lab, boolean withHiddenChecks) {
        return hashWithUsed(one -> one.lab().equals(lab) && (withHiddenChecks || !one.isHidden()));
    }

    /** A hash of the files outside the labs' packages. A library may load such a file for any lab. */
    Optional<String> sharedHash() {
        Predicate<Source> shared = one -> one.labPackage().isEmpty();
        return all().stream().anyMatch(shared) ? Optional.of(hashWithUsed(shared)) : Optional.empty();
    }

    /** Hashes the selected files, and all files in the lab packages that they name, directly or indirectly. */
    private String hashWithUsed(Predicate<Source> isStart) {
        Map<String, byte[]> used = new TreeMap<>();
        List<Source> added = all().stream().filter(isStart).toList();
        while (!added.isEmpty()) {
            added.forEach(one -> used.put(one.name(), one.content()));
            Set<String> named =
                    added.stream().flatMap(CourseSources::packagesIn).collect(Collectors.toSet());
            added = all().stream()
                    .filter(one -> !used.containsKey(one.name()))
                    .filter(one -> one.labPackage().filter(named::contains).isPresent())
                    .toList();
        }
        return SourceNormalizer.hash(SourceNormalizer.of(used));
    }

    private static Stream<String> packagesIn(Source source) {
        String code = source.isJava() ? SourceNormalizer.ofJava(source.text()) : source.text();
        // A check may load a hidden resource by a relative name.
        String absolute = code.replace("\"hidden/", "\"gossipkit/tests/" + source.lab() + "/hidden/");
        return LAB_PACKAGE.matcher(absolute.replace('/', '.')).results().map(MatchResult::group);
    }
}
