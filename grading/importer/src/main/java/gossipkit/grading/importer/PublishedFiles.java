package gossipkit.grading.importer;

import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.compiler.SourceMembers;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.StarterFolder;
import gossipkit.grading.importer.building.BuildFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides where an imported lab stores the files that learners get: in its project folder or in its starter. A file
 * that is the same in starter and solution is stored once, in the project, so that one edit reaches both learners and
 * grader.
 *
 * @param java the roles of the Java files, with what is cut from them
 * @param roles the role of each file that has one, Java or not, by the file's path
 * @param keptBackBefore the names that options of earlier imports have kept from learners
 */
record PublishedFiles(
        SourceRoles java, SortedMap<String, FileRole> roles, ImportOptions options, List<String> keptBackBefore) {

    private ExerciseFolder folder() {
        return java.exercise().folder();
    }

    private Optional<ExerciseSource> sourceAt(String path) {
        return folder().sources().stream()
                .filter(one -> one.path().equals(path))
                .findFirst();
    }

    boolean isHandedOut(String path) {
        return roles.get(path) == FileRole.GIVEN || roles.get(path) == FileRole.TESTS;
    }

    private boolean isHandedOutUncut(String path) {
        return isHandedOut(path)
                && sourceAt(path).map(java::cutFrom).orElse(List.of()).isEmpty();
    }

    private boolean isPublishedOnRequest(String path) {
        return options.published().anyMatch(name -> ExerciseFolder.liesIn(path, name))
                || sourceAt(path).filter(java::isPublishedByOption).isPresent();
    }

    /** The starter's copy of a file of the project. */
    Optional<Path> copyOf(String path) {
        return folder().isCode(path)
                ? sourceAt(path).flatMap(folder()::inStarter).map(ExerciseSource::file)
                : folder().starterFiles()
                        .copyOf(path)
                        .map(folder().starterFiles().files()::get);
    }

    boolean isSameInStarter(String path) {
        return folder().isCode(path)
                ? sourceAt(path).filter(folder()::isSameInStarter).isPresent()
                : folder().starterFiles().hasSame(path);
    }

    /** The file to store at that path. For shared code, the starter's copy is used, since comments may differ. */
    Path stored(String path) {
        boolean isTested = java.exercise().isTestsOnly() && roles.get(path) == FileRole.LEARNER;
        boolean isShared = folder().isCode(path)
                && (isHandedOut(path) || isTested)
                && isSameInStarter(path)
                && !isPublishedOnRequest(path);
        return isShared ? copyOf(path).orElseThrow() : folder().files().get(path);
    }

    /** The paths that the teacher hands out on purpose. The search for leaked solutions skips them. */
    List<String> published(EarlierLab earlier) {
        return roles.keySet().stream()
                .filter(this::isHandedOut)
                .filter(path -> isPublishedOnRequest(path)
                        || earlier.hasPublished(path, stored(path))
                        || folder().starterFiles().isNamed() && isSameInStarter(path))
                .toList();
    }

    /** The names for a later update to keep back, since the teacher's starter may still have these files and tests. */
    List<String> keptBack() {
        return Stream.of(
                        keptBackBefore.stream(),
                        options.hidden().stream(),
                        options.excluded().stream().filter(folder()::has))
                .flatMap(names -> names)
                .filter(name -> options.published().noneMatch(name::equals))
                .distinct()
                .toList();
    }

    /** The starter that {@code --starter} names, without the files that the project stores or an option hides. */
    ImportedStarter starter() throws IOException {
        Map<Path, List<String>> originals = new HashMap<>();
        roles.keySet()
                .forEach(path -> copyOf(path)
                        .ifPresent(copy -> originals
                                .computeIfAbsent(copy, first -> new ArrayList<>())
                                .add(path)));
        boolean usesSolutionsBuild = !folder().starterFiles().hasBuildFile()
                && roles.keySet().stream().filter(this::isHandedOut).anyMatch(BuildFile.NAME.asMatchPredicate());
        SortedMap<String, byte[]> files = new TreeMap<>();
        for (Map.Entry<String, Path> entry : folder().starterFiles().files().entrySet()) {
            Path file = entry.getValue();
            Optional<ExerciseSource> source = folder().starter().stream()
                    .filter(one -> one.file().equals(file))
                    .findFirst();
            String target = source.filter(one -> usesSolutionsBuild
                            || one.sourceRoot().isEmpty()
                                    && !folder().starterFiles().hasBuildFile())
                    .map(one -> ImportedStarter.pathOf(one, java))
                    .orElse(entry.getKey());
            List<String> paths = originals.getOrDefault(file, List.of());
            Predicate<String> namesIt =
                    name -> source.filter(one -> one.isNamed(name)).isPresent()
                            || ExerciseFolder.liesIn(entry.getKey(), name)
                            || file.startsWith(folder().root())
                                    && ExerciseFolder.liesIn(PathOrder.nameIn(folder().root(), file), name);
            if (!isKeptBack(namesIt, paths) && paths.stream().noneMatch(path -> projectFileWins(path, file, target))) {
                Optional<ExerciseSource> test =
                        paths.stream().flatMap(path -> sourceAt(path).stream()).findFirst();
                files.put(
                        target,
                        test.isPresent()
                                ? withoutShared(hiddenByOption(test.get()), test.get(), source.orElseThrow())
                                : Files.readAllBytes(file));
            }
        }
        return new ImportedStarter(files, ImportedStarter.Origin.NAMED);
    }

    /** Whether an option, now or earlier, withholds the starter's file that is a copy of those paths. */
    private boolean isKeptBack(Predicate<String> namesIt, List<String> paths) {
        return options.excluded().stream().anyMatch(namesIt)
                || options.hidden().stream().anyMatch(namesIt) && paths.stream().allMatch(this::isSameInStarter)
                || keptBackBefore.stream().anyMatch(namesIt)
                        && options.published().noneMatch(namesIt)
                        && paths.stream().allMatch(this::staysBack);
    }

    /** A starter's own version of a hidden file is meant for learners. */
    private boolean staysBack(String path) {
        return roles.get(path) == FileRole.UNUSED || roles.get(path) == FileRole.PRIVATE && isSameInStarter(path);
    }

    /** Whether the project's file replaces the starter's copy, as when the only copy holds a hidden test. */
    private boolean projectFileWins(String path, Path copy, String target) {
        Path file = folder().files().get(path);
        if (isHandedOut(path) && isPublishedOnRequest(path) && !isSameInStarter(path)) {
            return true;
        } else if (!isHandedOutUncut(path)) {
            return file.equals(copy) && (roles.get(path) == FileRole.PRIVATE || roles.get(path) == FileRole.TESTS);
        }
        boolean hasVersionFolders = StarterFolder.isInVersion(java.mainClass().path());
        return isSameInStarter(path)
                && (target.equals(path) || hasVersionFolders && target.equals(StarterFolder.withoutVersion(path)));
    }

    /** Whether an option, now or earlier, takes tests out of the starter's copy of that file. */
    boolean cutsStartersCopyOf(String path) {
        return sourceAt(path).filter(test -> !hiddenByOption(test).isEmpty()).isPresent();
    }

    private List<String> hiddenByOption(ExerciseSource test) {
        List<String> hidden = java.cutFrom(test);
        return test.members().tokens().keySet().stream()
                .filter(member -> isAmong(member, options.hidden())
                        || isAmong(member, keptBackBefore)
                                && (isAmong(member, hidden) || roles.get(test.path()) == FileRole.PRIVATE))
                .toList();
    }

    private static boolean isAmong(String member, List<String> names) {
        return names.stream()
                .anyMatch(name -> name.contains("#") && ("." + member).endsWith("." + name.replaceAll("[#$]", ".")));
    }

    /** Returns the starter's copy of a test. Each of {@code members} is cut, unless it differs from the solution's. */
    static byte[] withoutShared(List<String> members, ExerciseSource test, ExerciseSource copy) throws IOException {
        SourceMembers ofCopy = copy.members();
        List<String> differing = test.members().differingFrom(ofCopy);
        List<String> shared = members.stream()
                .filter(name -> !differing.contains(name.replaceAll("[#$]", ".")))
                .toList();
        return shared.isEmpty()
                ? Files.readAllBytes(copy.file())
                : ofCopy.without(shared).getBytes(StandardCharsets.UTF_8);
    }
}
