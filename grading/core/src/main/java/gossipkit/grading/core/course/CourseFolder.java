package gossipkit.grading.core.course;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The paths in a course folder, which holds all that an instructor adds or changes, and survives a kit upgrade. */
public record CourseFolder(Path root) {

    public static final String SETTINGS = "course.yaml";

    /** The mutation scores that {@code report --max-drop} compares with. */
    public static final String BASELINE = "mutation-baseline.json";

    /** Lists the folders of the handouts' repositories, one in a line. A relative path starts at the course. */
    public static final String HANDOUTS = ".handouts";

    /** The prefix for the class of a hidden check whose name an imported lab already uses. */
    public static final String NAMESAKE = "Hidden_";

    /** What git, editors and file managers leave behind. */
    private static final Pattern LEFTOVER =
            Pattern.compile("[.#].*|.*~|.*\\.iml|__MACOSX|Thumbs\\.db|desktop\\.ini", Pattern.CASE_INSENSITIVE);

    private static final Pattern README_OR_LICENSE =
            Pattern.compile("(README|LICENSE)(\\.(?!java|diff).*)?", Pattern.CASE_INSENSITIVE);

    public Path settings() {
        return root.resolve(SETTINGS);
    }

    /** The hidden checks, a folder for each lab. */
    public Path checks() {
        return root.resolve("checks");
    }

    /** The checks that are handed out with the kit's labs, a folder for each lab. */
    public Path visibleChecks() {
        return root.resolve("visible-checks");
    }

    /** The sources in {@link #visibleChecks} for that lab, by the paths that they would have in a module. */
    public SortedMap<String, Path> visibleSources(String lab) {
        SortedMap<String, Path> sources = new TreeMap<>();
        entries(visibleChecks().resolve(lab)).stream()
                .filter(file -> file.toString().endsWith(".java"))
                .forEach(file -> sources.put("gossipkit/tests/" + lab + "/" + file.getFileName(), file));
        return sources;
    }

    /** The files that replace or join those of the kit's references, a folder for each lab. */
    public Path references() {
        return root.resolve("reference");
    }

    /** The sources in {@link #references} for that lab. */
    public List<Path> referenceSources(String lab) {
        return withoutNotes(references().resolve(lab));
    }

    /** The kit's files that {@link #referenceSources} replace, as they were when the kit first saw the replacement. */
    public Path originals(String lab) {
        return root.resolve(".originals").resolve(lab);
    }

    /** The mutants, a folder of diffs for each lab. */
    public Path mutants() {
        return root.resolve("mutants");
    }

    /** The mutants that are being written. */
    public Path drafts() {
        return mutants().resolve("drafts");
    }

    /** The course's own labs. Each has the modules exercise, tests, solution and mutants, or an imported project. */
    public Path labs() {
        return root.resolve("labs");
    }

    /** The hashes of each starter of that lab that has been handed out. */
    public Path handedOutStarters(String lab) {
        return root.resolve(".starters").resolve(lab + ".txt");
    }

    public List<Path> handouts() {
        return handoutLines().stream()
                .map(line -> root.resolve(line).normalize())
                .toList();
    }

    /** Notes a handout's folder: by a relative path if possible, so that it can move together with the course. */
    public void addHandout(Path folder) {
        Path from = root.toAbsolutePath().normalize();
        Path to = folder.toAbsolutePath().normalize();
        List<String> lines = new ArrayList<>(handoutLines());
        if (lines.stream().noneMatch(line -> from.resolve(line).normalize().equals(to))) {
            // A folder that is gone was a trial, or has moved here.
            lines.removeIf(line -> Files.notExists(from.resolve(line)));
            lines.add(PathOrder.withSlashes(from.getRoot().equals(to.getRoot()) ? from.relativize(to) : to));
            OutputFolder.writeFile(root.resolve(HANDOUTS), String.join("\n", lines) + "\n");
        }
    }

    private List<String> handoutLines() {
        Path file = root.resolve(HANDOUTS);
        return Files.exists(file)
                ? TextFile.read(file)
                        .lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty())
                        .toList()
                : List.of();
    }

    /** Whether the lab's sources lie in Java packages that have its name. An imported project keeps its own. */
    boolean namesPackages(String lab) {
        return !isImported(lab);
    }

    /** Whether the lab's folder has a {@code lab.yaml} and an imported project, instead of four Maven modules. */
    public boolean isImported(String lab) {
        return Stream.of("lab.yaml", "project")
                .map(labs().resolve(lab)::resolve)
                .anyMatch(Files::exists);
    }

    /** The folder with the mutant diffs of one of the course's own labs. */
    public Path diffsOf(String lab) {
        return labs().resolve(
                        lab + "/mutants" + (isImported(lab) ? "" : "/src/main/resources/gossipkit/mutants/" + lab));
    }

    /** The file of a top-level test class of an imported lab, or else the lab's {@code lab.yaml}. */
    public Path sourceOfTest(String lab, String className) {
        String name = className.replaceFirst("^" + NAMESAKE, "") + ".java";
        return Stream.of(checks(), labs())
                .flatMap(top -> files(top.resolve(lab)).stream())
                .filter(file -> file.endsWith(name))
                .findFirst()
                .orElse(card(lab));
    }

    /** The lab's {@code lab.yaml}. */
    public Path card(String lab) {
        return isImported(lab)
                ? labs().resolve(lab + "/lab.yaml")
                : labs().resolve(lab + "/tests/src/main/resources/gossipkit/tests/" + lab + "/lab.yaml");
    }

    public List<String> ownLabs() {
        return labsIn(labs());
    }

    /** Where the course has a source file of checks. {@code name} is the file's path in a Maven module. */
    public Optional<Path> sourceOfChecks(String name) {
        Stream<Path> added = Stream.of(
                checks().resolve(name.replaceFirst("^gossipkit/tests/([a-z]+)/hidden/", "$1/")),
                visibleChecks().resolve(name.replaceFirst("^gossipkit/tests/", "")));
        return Stream.concat(added, ownLabs().stream().map(lab -> labs().resolve(lab + "/tests/src/main/java/" + name)))
                .filter(Files::exists)
                .findFirst();
    }

    /** The diffs of all mutants of the course, each with the name of its lab. */
    public SortedMap<Path, String> diffs() {
        SortedMap<Path, String> diffs = new TreeMap<>(PathOrder.PORTABLE);
        for (String lab : labsIn(mutants())) {
            entries(mutants().resolve(lab)).forEach(file -> diffs.put(file, lab));
        }
        for (String lab : ownLabs()) {
            entries(diffsOf(lab)).forEach(file -> diffs.put(file, lab));
        }
        diffs.keySet().removeIf(file -> !file.toString().endsWith(".diff") || file.startsWith(drafts()));
        return diffs;
    }

    /** The names of the folders in {@link #checks}, {@link #mutants} or {@link #labs}, sorted. */
    public static List<String> labsIn(Path folder) {
        return entries(folder).stream()
                .filter(Files::isDirectory)
                .map(lab -> lab.getFileName().toString())
                .toList();
    }

    /** What is in a folder, sorted, without the files of editors. None if there is no such folder. */
    public static List<Path> entries(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try {
            return PathOrder.list(
                    folder,
                    entry -> !LEFTOVER.matcher(entry.getFileName().toString()).matches());
        } catch (IOException e) {
            throw new UsageError(folder + " cannot be read: " + FileErrors.reason(e), e);
        }
    }

    /** The {@link #entries} of a folder, without README and LICENSE files. */
    public static List<Path> withoutNotes(Path folder) {
        return entries(folder).stream()
                .filter(entry -> !README_OR_LICENSE
                        .matcher(entry.getFileName().toString())
                        .matches())
                .toList();
    }

    /** All files below a folder, sorted, without the files of editors. */
    public static List<Path> files(Path folder) {
        List<Path> files = new ArrayList<>();
        for (Path entry : entries(folder)) {
            files.addAll(Files.isDirectory(entry) ? files(entry) : List.of(entry));
        }
        return files;
    }

    /** The entries that are allowed in the folder of one of the course's own labs. */
    List<String> namesIn(String lab) {
        return isImported(lab)
                ? List.of("lab.yaml", "project", "starter", "lib", "offered", "mutants")
                : List.of("exercise", "tests", "solution", "mutants");
    }
}
