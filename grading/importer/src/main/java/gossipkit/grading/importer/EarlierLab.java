package gossipkit.grading.importer;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.compiler.SourceMembers;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.StarterFolder;
import gossipkit.grading.core.lab.CardNode;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.importer.ImportedStarter.Origin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The existing version of a lab, from which {@code lab import --update} keeps settings and files. For a first import it
 * is empty. The existing lab need not compile, since the update may be meant to repair it.
 */
final class EarlierLab {
    private final Path root;
    private final String card;
    private final LabYamlEditor imported;
    private final LabYamlEditor items;
    private final SortedMap<String, FileRole> roles = new TreeMap<>();
    private final SortedSet<String> checks = new TreeSet<>();

    /** @throws UsageError if the lab was not imported, or its lab.yaml is not valid YAML */
    EarlierLab(CourseFolder course, String lab) {
        root = course.labs().resolve(lab);
        card = exists() ? TextFile.read(course.card(lab)) : LabYaml.EMPTY;
        if (CardNode.read(course.card(lab).toString(), card)
                .get("exercise")
                .find("imported")
                .isEmpty()) {
            throw new UsageError(lab + " is not an imported lab, so it cannot be updated");
        }
        imported = card().in("exercise").in("imported");
        for (FileRole role : FileRole.values()) {
            imported.in("files").texts(role.key()).forEach(path -> roles.put(path, role));
        }
        items = card().in("exercise").in("items");
        items.keys()
                .forEach(task -> items.in(task).in("weights").keys().forEach(name -> checks.add(task + "." + name)));
    }

    Path root() {
        return root;
    }

    boolean exists() {
        return Files.exists(root);
    }

    /** Returns a new editor for the lab's lab.yaml. */
    LabYamlEditor card() {
        return LabYamlEditor.of(card);
    }

    /** The files and folders that lab.yaml lists, with their roles. */
    SortedMap<String, FileRole> listed() {
        return roles;
    }

    Optional<FileRole> roleOf(String path) {
        return LabYaml.roleIn(roles, path);
    }

    /** The role that a file keeps, even after a move. An unused file keeps none, since a test may need it now. */
    Optional<FileRole> roleOf(ExerciseSource source) {
        // The lab may have merged the packages under "packages" into one.
        String name = imported.texts("packages").contains(source.packageName())
                ? source.file().getFileName().toString()
                : source.inPackage();
        return roleOf(source.path())
                .or(() -> roles.keySet().stream()
                        .filter(path -> ("/" + path).endsWith("/" + name))
                        .map(roles::get)
                        .min(FileRole::compareTo))
                .filter(role -> role != FileRole.UNUSED);
    }

    boolean leavesUnused(ExerciseSource source) {
        return roleOf(source.path()).equals(Optional.of(FileRole.UNUSED));
    }

    /** The hidden test classes and members in lab.yaml, with nested classes written as {@code Outer$Inner}. */
    List<String> hiddenMembers() {
        return imported.texts("hidden").stream()
                .map(name -> name.replaceAll("(\\b\\p{Lu}\\w*)\\.", "$1\\$"))
                .toList();
    }

    /** The ids of the checks that the lab had after its last import. */
    SortedSet<String> checks() {
        return checks;
    }

    /** The ids of the tests that did not count, by the teacher's choice or the import's. */
    List<String> leftOut() {
        return imported.texts("leftOut");
    }

    boolean hasTest(ExerciseSource file, String method) {
        return items.keys().stream()
                .filter(task ->
                        classesOf(task).stream().map(ClassFiles::simpleName).anyMatch(file.types()::contains))
                .anyMatch(task -> checks.contains(task + "." + CheckInfo.kebab(method)));
    }

    List<String> tasks() {
        return items.keys();
    }

    /** The full names of the test classes of a task. */
    List<String> classesOf(String task) {
        return items.in(task).texts("class");
    }

    List<Path> libraries() {
        return CourseFolder.withoutNotes(root.resolve("lib"));
    }

    /** The files directly in a subfolder of the lab. */
    List<Path> filesIn(String folder) {
        return CourseFolder.withoutNotes(root.resolve(folder));
    }

    /** The files at any depth in a subfolder of the lab, except those whose name begins with a dot. */
    SortedMap<String, byte[]> files(String folder) throws IOException {
        return Files.isDirectory(root.resolve(folder))
                ? CodeSources.contents(root.resolve(folder), path -> !path.matches("(.*/)?\\..*"))
                : new TreeMap<>();
    }

    /**
     * The existing starter, if replacing it would lose the teacher's work. A hash in lab.yaml reveals edits. A starter
     * without a hash fits only the lab's own copy of the project, whose packages may not be those of the original.
     *
     * @param project the folder that the update reads
     */
    Optional<ImportedStarter> starterInsteadOf(ImportedStarter proposed, Path project) throws IOException {
        SortedMap<String, byte[]> present = hasNamedStarter() && Files.isDirectory(root.resolve("starter"))
                ? CodeSources.contents(
                        root.resolve("starter"), StarterFolder.filesIn(root.resolve("starter"))::containsKey)
                : files("starter");
        List<String> storedHashes = imported.texts("starterHash");
        if (storedHashes.isEmpty() && !(exists() && project.startsWith(root.toRealPath()))) {
            return Optional.empty();
        }
        Predicate<Origin> isUnedited = origin -> storedHashes.contains(new ImportedStarter(present, origin).hash());
        boolean keepsExisting = storedHashes.contains(proposed.hash()) && proposed.origin() != Origin.GENERATED
                || switch (proposed.origin()) {
                    case GENERATED -> !isUnedited.test(Origin.GENERATED);
                    case GUESSED -> hasNamedStarter();
                    // Release 1.4.0 hashed a named starter as a guessed one, so it cannot be compared with the new one.
                    case NAMED ->
                        storedHashes.stream().anyMatch(Origin.GUESSED::isOf) && !isUnedited.test(Origin.GUESSED);
                };
        // A named starter has no file of its own if learners create all their classes.
        boolean wasRemoved = present.isEmpty() && !isUnedited.test(Origin.NAMED);
        return Optional.of(new ImportedStarter(present, proposed.origin())).filter(one -> keepsExisting && !wasRemoved);
    }

    /** Whether disabled tests count; empty if the teacher has not chosen. */
    Optional<Boolean> includesDisabled() {
        return imported.texts(DisabledTests.KEY).stream().findFirst().map(value -> value.matches("(?i)true|yes|on"));
    }

    boolean isTestsOnly() {
        return imported.texts("testsOnly").contains("true");
    }

    /** Whether the starter is <i>named</i>: an earlier import took it from the option {@code --starter}. */
    boolean hasNamedStarter() {
        return imported.texts("starterHash").stream().anyMatch(Origin.NAMED::isOf);
    }

    /**
     * The files of the starter that an earlier {@code --starter} named, for comparison with a new version of the
     * solution. Given classes are left out, since learners need the version that grades them. Empty if the update reads
     * the lab's own copy of the project.
     */
    SortedMap<String, Path> namedStarterBeside(Path exercise) throws IOException {
        if (!hasNamedStarter() || exercise.startsWith(root.toRealPath())) {
            return new TreeMap<>();
        }
        SortedMap<String, Path> files = StarterFolder.filesIn(root.resolve("starter"));
        boolean hasVersionFolders = roles.keySet().stream()
                .anyMatch(path -> roles.get(path) == FileRole.LEARNER && StarterFolder.isInVersion(path));
        for (String path : published()) {
            Path file = root.resolve("project").resolve(path);
            boolean isGivenClass = path.endsWith(".java") && roleOf(path).equals(Optional.of(FileRole.GIVEN));
            boolean hasHiddenPart = hiddenMembers().stream()
                    .anyMatch(member ->
                            path.endsWith(ClassFiles.simpleName(member.replaceFirst("[#$].*", "")) + ".java"));
            if (Files.exists(file) && !isGivenClass && !hasHiddenPart) {
                files.putIfAbsent(hasVersionFolders ? StarterFolder.withoutVersion(path) : path, file);
            }
        }
        return files;
    }

    /** The paths that the teacher handed out on purpose, for example with {@code --given}. */
    List<String> published() {
        return imported.texts("published");
    }

    /**
     * The names that {@code --hidden} and {@code --exclude} have kept from learners so far. Releases up to 2.0.0 did not
     * record them, so there they are the private classes and hidden methods that the starter does not declare.
     */
    List<String> keptBack() throws IOException {
        if (imported.keys().contains("keptBack")) {
            return imported.texts("keptBack");
        }
        List<String> declared = declaredInStarter();
        Stream<String> classes =
                roles.keySet().stream().filter(path -> roles.get(path) == FileRole.PRIVATE && path.endsWith(".java"));
        return Stream.concat(classes, hiddenMembers().stream().filter(name -> name.contains("#")))
                .filter(name -> declared.stream().noneMatch(one -> one.endsWith("." + withoutPackage(name))))
                .toList();
    }

    /** The full names of the starter's types and members, each with a leading dot. */
    private List<String> declaredInStarter() throws IOException {
        return files("starter").entrySet().stream()
                .filter(file -> file.getKey().endsWith(".java"))
                .map(file -> new SourceMembers(TextFile.decode(file.getValue())))
                .flatMap(source -> source.tokens().keySet().stream())
                .map(name -> "." + name)
                .toList();
    }

    /** Turns {@code test/bank/BankTest.java} into {@code BankTest}, and {@code bank.A$B#c} into {@code A.B.c}. */
    private static String withoutPackage(String name) {
        return name.replaceFirst("\\.java$", "").replaceFirst(".*[./]", "").replaceAll("[#$]", ".");
    }

    /** Whether the teacher has made that path public, with the content that the file has now. */
    boolean hasPublished(String path, Path file) {
        Path stored = root.resolve("project").resolve(path);
        return published().contains(path) && Files.exists(stored) && StarterFiles.isSame(stored, file);
    }

    /** The teacher's own mutants, variants, exclusions and notes, by their paths in the lab. */
    SortedMap<String, byte[]> ownFiles() throws IOException {
        SortedMap<String, byte[]> own = new TreeMap<>();
        files("").forEach((path, content) -> {
            boolean isGenerated = path.startsWith("mutants/failures/") || GeneratedMutants.isGenerated(path, content);
            if (path.matches("mutants/.*|(?i)(README|LICENSE)[^/]*") && !isGenerated) {
                own.put(path, content);
            }
        });
        return own;
    }
}
