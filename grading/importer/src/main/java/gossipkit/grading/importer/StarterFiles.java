package gossipkit.grading.importer;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.importer.building.BuildFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.commons.io.FilenameUtils;

/**
 * The files in the teacher's starter folder. The import compares them with the project's non-Java files.
 *
 * @param files by their paths in the starter; empty if the starter has no folder of its own
 * @param isNamed whether {@code --starter} names the folder, which makes all its files public
 */
record StarterFiles(SortedMap<String, Path> files, boolean isNamed, ExerciseFolder exercise) {

    /** A starter with a build file is taken as the learners' whole project. Others may hold only their classes. */
    boolean hasBuildFile() {
        return isNamed && files.keySet().stream().anyMatch(BuildFile.NAME.asMatchPredicate());
    }

    /** The path of the starter's copy of a file: the one in the same place, or else the only one with its name. */
    Optional<String> copyOf(String path) {
        Path file = exercise.files().get(path);
        List<String> namesakes = files.keySet().stream()
                .filter(one -> files.get(one).endsWith(file.getFileName()))
                .toList();
        return namesakes.stream()
                .filter(one -> files.get(one).equals(file)
                        || isInSamePlace(path, one)
                        || namesakes.size() == 1 && hasUniqueName(file))
                .max(Comparator.comparingInt(String::length));
    }

    private boolean isInSamePlace(String path, String inStarter) {
        return ("/" + path).endsWith("/" + inStarter)
                && exercise.sources().stream()
                        .anyMatch(source ->
                                source.path().startsWith(path.substring(0, path.length() - inStarter.length())));
    }

    private boolean hasUniqueName(Path file) {
        return exercise.files().values().stream()
                .noneMatch(other ->
                        other.endsWith(file.getFileName()) && !other.equals(file) && !files.containsValue(other));
    }

    boolean hasSame(String path) {
        return copyOf(path)
                .filter(copy -> isSame(files.get(copy), exercise.files().get(path)))
                .isPresent();
    }

    /** Whether the file at that project path lies in the starter, and the solution has another version of it. */
    boolean replacesAnother(String path) {
        Path file = exercise.files().get(path);
        return files.containsValue(file)
                && exercise.files().keySet().stream()
                        .anyMatch(other ->
                                copyOf(other).map(files::get).equals(Optional.of(file)) && hasDifferentCopy(other));
    }

    boolean hasDifferentCopy(String path) {
        return copyOf(path).isPresent() && !hasSame(path);
    }

    /** Whether two files differ at most in their line ends. */
    static boolean isSame(Path one, Path other) {
        return content(one).equals(content(other));
    }

    private static String content(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UsageError(file + " cannot be read: " + FileErrors.reason(e), e);
        }
    }

    /** The string literals that name data which is hidden, differs in the starter, or is partly missing there. */
    Set<String> stringsOfPrivateData(List<ExerciseSource> code, ImportOptions options) {
        if (code.stream().noneMatch(NonJavaFileRoles::readsFiles)) {
            return Set.of();
        }
        Set<String> strings = code.stream().flatMap(ExerciseSource::strings).collect(Collectors.toSet());
        Set<String> found = new TreeSet<>();
        List<String> data = exercise.files().keySet().stream()
                .filter(path -> !exercise.isCode(path)
                        && options.published().noneMatch(name -> ExerciseFolder.liesIn(path, name)))
                .toList();
        Set<String> sharedFolders = data.stream()
                .filter(path -> copyOf(path).isPresent())
                .map(FilenameUtils::getPath)
                .collect(Collectors.toSet());
        for (String path : data) {
            List<String> names = strings.stream()
                    .filter(text -> NonJavaFileRoles.names(text, path) || NonJavaFileRoles.isStem(text, path))
                    .toList();
            if (names.isEmpty() && !hasSame(path) && sharedFolders.contains(FilenameUtils.getPath(path))) {
                strings.stream()
                        .filter(text -> NonJavaFileRoles.leadsInto(text, path))
                        .forEach(found::add);
            } else if (hasDifferentCopy(path)) {
                found.addAll(names);
            }
        }
        for (String text : strings) {
            List<String> namedFiles = data.stream()
                    .filter(path -> NonJavaFileRoles.names(text, path))
                    .toList();
            if (!namedFiles.isEmpty()
                    && namedFiles.stream()
                            .allMatch(path ->
                                    options.hidden().stream().anyMatch(name -> ExerciseFolder.liesIn(path, name)))) {
                found.add(text);
            }
        }
        return found;
    }
}
