package gossipkit.grading.core.course;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.JarBytes;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.course.CourseSources.Source;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Compiles the checks of a course. The classes of an imported exercise need not be public, so its hidden checks are
 * compiled in the package of the public ones, and then moved back.
 */
final class ImportedChecks {
    /** The labs of release 1.2.0 have no such key, and only public classes. */
    private static final Pattern CARD = Pattern.compile("(?ms)^\\s+imported:.*^\\s+classes:");

    private ImportedChecks() {}

    /** The entries of the jar of checks. */
    static SortedMap<String, byte[]> compile(
            List<Source> checks, List<Path> classPath, Function<String, JavaRelease> releaseOfLab) throws IOException {
        List<String> imported = checks.stream()
                .filter(one -> one.name().endsWith("/lab.yaml")
                        && CARD.matcher(one.text()).find())
                .map(Source::lab)
                .toList();
        Map<Boolean, List<Source>> moves = checks.stream()
                .collect(Collectors.partitioningBy(one -> one.isJava()
                        && one.isHidden()
                        && imported.contains(one.lab())
                        && one.text().contains(one.lab() + ".hidden")));
        SortedMap<String, byte[]> entries = CourseCompiler.compile(moves.get(false), classPath, releaseOfLab);
        if (!moves.get(true).isEmpty()) {
            try (TemporaryFolder folder = TemporaryFolder.create("course")) {
                List<Path> withPublic = new ArrayList<>(classPath);
                withPublic.add(Files.write(folder.path().resolve("public.jar"), JarBytes.of(entries)));
                addHidden(
                        CourseCompiler.compile(
                                moves.get(true).stream()
                                        .map(ImportedChecks::besidePublicChecks)
                                        .toList(),
                                withPublic,
                                releaseOfLab),
                        entries);
            }
        }
        return entries;
    }

    /** A check that was written for an import by release 1.2.0 finds the given types in {@code gossipkit.LAB}. */
    private static Source besidePublicChecks(Source check) {
        String text = check.text()
                .replaceAll(
                        "gossipkit\\.(tests\\.)?" + check.lab() + "\\b(\\.hidden\\b)?",
                        "gossipkit.tests." + check.lab());
        return new Source(
                check.lab(),
                check.name().replaceFirst("/hidden(/[^/]+)$", "$1"),
                check.file(),
                text.getBytes(StandardCharsets.UTF_8));
    }

    private static void addHidden(SortedMap<String, byte[]> compiled, SortedMap<String, byte[]> entries) {
        UnaryOperator<String> back = name -> compiled.containsKey(name.replace('.', '/') + ".class")
                ? name.replaceFirst("\\.[^.]+$", ".hidden$0")
                : name;
        compiled.forEach((path, bytes) ->
                entries.put(path.replaceFirst("/[^/]+$", "/hidden$0"), ClassFiles.renamed(bytes, back)));
    }
}
