package gossipkit.grading.importer;

import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.ProjectFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** An imported lab's starter, as file contents by handout path: the teacher's own, or one made from the reference. */
record ImportedStarter(SortedMap<String, byte[]> files, Origin origin) {
    private static final int HASH_DIGITS = 12;

    /** Generated from the reference, found in the project (guessed), or named with {@code --starter}. */
    enum Origin {
        GENERATED("generated-"),
        GUESSED("own-"),
        NAMED(ProjectFolder.NAMED_STARTER);

        private final String prefix;

        Origin(String prefix) {
            this.prefix = prefix;
        }

        boolean isOf(String hash) {
            return hash.startsWith(prefix);
        }
    }

    /** Returns the starter found in the project, or else generates one from the reference. */
    static ImportedStarter of(SourceRoles roles, List<ImportedTask> tasks) throws IOException {
        ExerciseFolder folder = roles.exercise().folder();
        SortedMap<String, byte[]> files = new TreeMap<>();
        Set<String> nonLearnerClasses = roles.with(FileRole.GIVEN, FileRole.TESTS, FileRole.PRIVATE).stream()
                .map(ExerciseSource::qualifiedName)
                .collect(Collectors.toSet());
        for (ExerciseSource starterFile : folder.starter()) {
            boolean looksPrivate = folder.sources().contains(starterFile)
                    && (roles.isNamedLikeSolution(starterFile)
                            || HiddenTestHints.saysHidden(starterFile.path(), roles.written()));
            if (!nonLearnerClasses.contains(starterFile.qualifiedName())
                    && !folder.isTestCode(starterFile)
                    && !looksPrivate
                    && !roles.isHiddenByOption(starterFile)) {
                files.put(pathOf(starterFile, roles), Files.readAllBytes(starterFile.file()));
            }
        }
        Origin origin = files.isEmpty() ? Origin.GENERATED : Origin.GUESSED;
        List<ExerciseSource> missing = roles.written().stream()
                .filter(one -> origin == Origin.GENERATED
                        || one.hasMarkedSolution() && folder.inStarter(one).isEmpty())
                .toList();
        generate(missing, roles, tasks)
                .forEach((source, text) -> files.put(source.path(), text.getBytes(StandardCharsets.UTF_8)));
        addStartersTests(roles, files);
        return new ImportedStarter(files, origin);
    }

    /** Adds the starter's version of each test that differs between the starter and the solution. */
    private static void addStartersTests(SourceRoles roles, Map<String, byte[]> files) throws IOException {
        ExerciseFolder folder = roles.exercise().folder();
        for (ExerciseSource test : roles.with(FileRole.TESTS, FileRole.PRIVATE)) {
            if (folder.inStarter(test).isPresent()
                    && folder.isTestCode(test)
                    && !roles.isHiddenByOption(test)
                    && !HiddenTestHints.saysHidden(test.path(), roles.written())
                    && !folder.isSameInStarter(test)
                    && !roles.isPublishedByOption(test)) {
                files.put(
                        roles.exercise().isTestsOnly()
                                ? folder.inStarter(test).get().path()
                                : test.path(),
                        PublishedFiles.withoutShared(
                                roles.cutFrom(test),
                                test,
                                folder.inStarter(test).get()));
            }
        }
    }

    /** Each file's {@link MarkedStarter}, or its {@link SourceSkeleton} if there is none that compiles. */
    private static Map<ExerciseSource, String> generate(
            List<ExerciseSource> sources, SourceRoles roles, List<ImportedTask> tasks) throws IOException {
        Map<ExerciseSource, String> texts = new LinkedHashMap<>();
        for (ExerciseSource source : sources) {
            Optional<String> stripped =
                    roles.exercise().isTestsOnly() ? Optional.of(source.text()) : MarkedStarter.of(source, roles);
            List<ExerciseSource> together =
                    new ArrayList<>(roles.with(FileRole.GIVEN, FileRole.TESTS, FileRole.PRIVATE));
            together.addAll(roles.exercise()
                    .folder()
                    .reachedFrom(roles.written().stream()
                            .filter(other -> other != source)
                            .toList()));
            together.removeIf(source::equals);
            stripped.map(source::withText).ifPresent(together::add);
            texts.put(
                    source,
                    stripped.isPresent() && roles.exercise().compiles(new LinkedHashSet<>(together))
                            ? stripped.get()
                            : roles.skeleton(source).starter(member -> taskOf(tasks, source, member)));
        }
        return texts;
    }

    /** The path for a starter class: the same as in the reference, so that the teacher's build file finds it. */
    static String pathOf(ExerciseSource source, SourceRoles roles) {
        // A private test may lie in a folder that learners do not have.
        FileRole ofNeighbour = roles.with(FileRole.TESTS).isEmpty() ? FileRole.PRIVATE : FileRole.TESTS;
        ExerciseSource neighbour = roles.exercise().folder().isTestCode(source)
                ? roles.with(ofNeighbour).get(0)
                : roles.mainClass();
        return roles.exercise().used().stream()
                .filter(one -> one.qualifiedName().equals(source.qualifiedName()))
                .map(ExerciseSource::path)
                .findFirst()
                .orElse(neighbour.sourceRoot() + source.inPackage());
    }

    /** The number of the first task whose tests name the member, preferably with its class; else the last task. */
    private static int taskOf(List<ImportedTask> tasks, ExerciseSource owner, String member) {
        return tasks.stream()
                .filter(task -> task.words().contains(member))
                .min(Comparator.comparing(task -> !task.words().contains(owner.name())))
                .map(task -> tasks.indexOf(task) + 1)
                .orElse(tasks.size());
    }

    /** A hash by which an update detects whether the teacher has edited the lab's starter. */
    String hash() {
        Sha256 hash = new Sha256();
        files.forEach((path, bytes) ->
                hash.addPart(path).addPart(TextFile.decode(bytes).replace("\r", "")));
        return origin.prefix + hash.hex().substring(0, HASH_DIGITS);
    }
}
