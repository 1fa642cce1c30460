package gossipkit.grading.subject;

import gossipkit.grading.FileSelection;
import gossipkit.grading.TextFile;
import gossipkit.grading.UsageError;
import gossipkit.grading.host.Limits;
import gossipkit.grading.lab.Lab;
import gossipkit.grading.lab.Labs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** From the SUBJECT of a command line to its sources. */
public final class SubjectFinder {

    private static final String EXERCISE = "exercise";
    private static final String SOLUTION = "solution";
    private static final String SOLUTION_OF = "solution:";
    private static final String MUTANT = "mutant:";

    private final KitFolder kit;
    private final KnownMutants mutants;
    private final Path here;

    /** @param here the caller's folder */
    SubjectFinder(KitFolder kit, KnownMutants mutants, Path here) {
        this.here = here;
        this.kit = kit;
        this.mutants = mutants;
    }

    /** Whether a SUBJECT names something that comes with the kit, or that its user writes in it, and not a path. */
    public static boolean isOfKit(String argument) {
        return isExercise(argument)
                || argument.equals(SOLUTION)
                || argument.startsWith(SOLUTION_OF)
                || argument.startsWith(MUTANT);
    }

    /** Whether a SUBJECT names the learner's own class of a lab. */
    public static boolean isExercise(String argument) {
        return argument.equals(EXERCISE) || Labs.has(argument);
    }

    /** What a learner types for it at home: there, a submission is the exercise, wherever an instructor has put it. */
    public static String atHome(String argument, Lab lab) {
        return isOfKit(argument) ? argument : exercise(lab);
    }

    /** How a SUBJECT names the learner's class of that lab. */
    public static String exercise(Lab lab) {
        return lab.equals(Labs.flagship()) ? EXERCISE : lab.id();
    }

    /** How a SUBJECT names the reference of that lab. */
    public static String solution(Lab lab) {
        return lab.equals(Labs.flagship()) ? SOLUTION : SOLUTION_OF + lab;
    }

    /** The lab that a SUBJECT belongs to; the flagship if it does not say. */
    public static Lab labOf(String argument) {
        if (argument.equals(EXERCISE) || argument.equals(SOLUTION)) {
            return Labs.flagship();
        }
        try {
            return Labs.has(argument)
                    ? Labs.of(argument)
                    : new Subjects().find(argument).lab();
        } catch (Ungradable | UsageError unusable) {
            return Labs.flagship();
        }
    }

    /** Which files of a SUBJECT are graded. Empty for the kit's own, and where loading it will say what is wrong. */
    public static Optional<FileSelection> selectionOf(String argument) {
        if (isOfKit(argument) && !isExercise(argument)) {
            return Optional.empty();
        }
        try {
            return new Subjects().find(argument).selection();
        } catch (Ungradable | UsageError unusable) {
            return Optional.empty();
        }
    }

    /**
     * The sources that the argument names.
     *
     * @throws UsageError if there is no such path or mutant
     * @throws Ungradable if there is no class of a lab in it
     */
    SubjectSources find(String argument) throws Ungradable {
        if (isExercise(argument)) {
            Lab lab = argument.equals(EXERCISE) ? Labs.flagship() : Labs.of(argument);
            return ofKit(argument, lab, kit.exercise(lab));
        }
        if (argument.equals(SOLUTION) || argument.startsWith(SOLUTION_OF)) {
            Lab lab = argument.equals(SOLUTION) ? Labs.flagship() : Labs.of(argument.substring(SOLUTION_OF.length()));
            return ofKit(argument, lab, kit.solution(lab));
        }
        if (argument.startsWith(MUTANT)) {
            return mutants.subject(argument.substring(MUTANT.length()));
        }
        return at(path(argument));
    }

    private SubjectSources ofKit(String name, Lab lab, Path folder) throws Ungradable {
        Path beside = here.resolve(name).toAbsolutePath().normalize();
        if (Files.exists(beside) && !folder.toAbsolutePath().normalize().startsWith(beside)) {
            throw new UsageError("\"" + name + "\" may be " + beside + " or the kit's own " + folder + ": write ./"
                    + name + " for the first, or call the kit from another folder for the second");
        }
        if (!Files.isDirectory(folder)) {
            throw new UsageError("this kit has no " + name + ": there is no folder " + folder);
        }
        return search(name, List.of(lab), folder);
    }

    private Path path(String argument) {
        try {
            Path path = Path.of(argument);
            if (!argument.isBlank() && Files.exists(path)) {
                return path;
            }
        } catch (InvalidPathException e) {
            // No file can have that name, so there is none.
        }
        throw new UsageError("no file or folder \"" + argument + "\": name exercise, a lab, "
                + (kit.isLearners() ? "" : "solution, mutant:ID, ") + "or the path of a folder, zip or .java file");
    }

    /** The sources at that path, as for {@link #find}. */
    static SubjectSources at(Path path) throws Ungradable {
        // Whoever hands in several labs, or nothing, means the flagship.
        List<Lab> labs = Stream.concat(Stream.of(Labs.flagship()), Labs.all().stream())
                .distinct()
                .toList();
        return search(nameOf(path), labs, path);
    }

    /** The last part of a path. */
    static String nameOf(Path path) {
        Path last = path.toAbsolutePath().normalize().getFileName();
        return last == null ? "/" : last.toString();
    }

    private static SubjectSources search(String name, List<Lab> labs, Path path) throws Ungradable {
        UnpackLimit limit = new UnpackLimit(name);
        try {
            return new SourceSearch(name, tree(name, path, limit), limit)
                    .find(labs.stream()
                            .map(lab -> WantedClass.of(lab, lab.exercise()))
                            .toList());
        } catch (IOException e) {
            throw SourceSearch.unreadable(name, e);
        }
    }

    /**
     * What lies at a path.
     *
     * @throws UsageError if it is neither a folder, nor an archive, nor a file with Java in it
     */
    static SourceTree tree(String name, Path path, UnpackLimit limit) throws IOException, Ungradable {
        if (Files.isDirectory(path)) {
            return new FolderTree(name, path);
        }
        // Nothing that blocks its reader, or never ends.
        if (Files.isRegularFile(path)) {
            if (ArchiveReader.isArchive(name)) {
                return ArchiveTree.of(name, path, limit);
            }
            FileTree file = new FileTree(name, new TreeMap<>(Map.of(name, path)));
            if (SourceTree.isJava(name) || SourceTree.mayBeSource(name) && beginsLikeJava(file, name)) {
                return file;
            }
        }
        throw new UsageError(name + " is neither a folder, nor a zip or .tar.gz, nor a .java file");
    }

    private static boolean beginsLikeJava(FileTree tree, String file) throws IOException, Ungradable {
        return Outline.of(TextFile.decode(tree.read(file, Limits.SOURCE_FILE_BYTES)))
                .beginsLikeJava();
    }
}
