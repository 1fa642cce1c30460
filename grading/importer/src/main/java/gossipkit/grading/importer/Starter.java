package gossipkit.grading.importer;

import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.imported.Role;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The files that learners begin with.
 *
 * @param files by the paths that learners get
 */
record Starter(SortedMap<String, byte[]> files, boolean isGenerated) {
    private static final int HASH_DIGITS = 12;

    /** The teacher's own starter, or else the declarations of the reference. */
    static Starter of(SourceRoles roles, List<Task> tasks) throws IOException {
        ExerciseFolder folder = roles.exercise().folder();
        SortedMap<String, byte[]> files = new TreeMap<>();
        Set<String> notTheLearners = roles.with(Role.GIVEN, Role.TESTS, Role.PRIVATE).stream()
                .map(Source::qualifiedName)
                .collect(Collectors.toSet());
        for (Source begun : folder.starter()) {
            if (!notTheLearners.contains(begun.qualifiedName()) && !folder.isOfTests(begun)) {
                files.put(pathOf(begun, roles), Files.readAllBytes(begun.file()));
            }
        }
        boolean isGenerated = files.isEmpty();
        for (Source source : isGenerated ? roles.written() : List.<Source>of()) {
            String text = roles.skeleton(source).starter(member -> taskOf(tasks, source, member));
            files.put(pathOf(source, roles), text.getBytes(StandardCharsets.UTF_8));
        }
        return new Starter(files, isGenerated);
    }

    /** Where the reference has that class, so that the teacher's build file finds it. */
    private static String pathOf(Source source, SourceRoles roles) {

        return roles.with(Role.LEARNER).stream()
                .filter(one -> one.qualifiedName().equals(source.qualifiedName()))
                .map(Source::path)
                .findFirst()
                .orElse(roles.mainClass().sourceRoot() + source.inPackage());
    }

    /** A member belongs to the first task that names it and its class, or else it alone, or else to the last task. */
    private static int taskOf(List<Task> tasks, Source owner, String member) {
        return tasks.stream()
                .filter(task -> task.words().contains(member))
                .min(Comparator.comparing(task -> !task.words().contains(owner.name())))
                .map(task -> tasks.indexOf(task) + 1)
                .orElse(tasks.size());
    }

    /** By this an update tells whether the teacher has edited the starter in the lab. */
    String hash() {
        Sha256 hash = new Sha256();
        files.forEach((path, bytes) ->
                hash.addPart(path).addPart(TextFile.decode(bytes).replace("\r", "")));
        return (isGenerated ? "generated-" : "own-") + hash.hex().substring(0, HASH_DIGITS);
    }
}
