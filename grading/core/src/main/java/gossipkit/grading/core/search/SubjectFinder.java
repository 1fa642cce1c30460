package gossipkit.grading.core.search;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.NearestNames;
import gossipkit.grading.core.base.OperatingSystem;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subject.AtPath;
import gossipkit.grading.core.search.Subject.Mutant;
import gossipkit.grading.core.search.Subject.Reference;
import gossipkit.grading.core.search.Subject.Starter;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.ProjectPlace;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Parses the SUBJECT of a command line, and reads the sources that it names. */
public final class SubjectFinder {

    private final KitFolder kit;
    private final KnownMutants mutants;
    private final Path here;

    /** @param here the caller's folder */
    SubjectFinder(KitFolder kit, KnownMutants mutants, Path here) {
        this.here = here;
        this.kit = kit;
        this.mutants = mutants;
    }

    /** Whether an argument has the form of a subject of the kit. No file is read. */
    public static boolean isOfKit(String argument) {
        return argument.equals(Starter.OF_FLAGSHIP) || Labs.has(argument) || isReferenceOrMutant(argument);
    }

    /** Whether that argument names code that gives the solution away. */
    public static boolean isReferenceOrMutant(String argument) {
        return argument.equals(Reference.OF_FLAGSHIP)
                || argument.startsWith(Reference.PREFIX)
                || argument.startsWith(KnownMutant.PREFIX);
    }

    /** @throws UsageError if there is no such lab, mutant or path */
    Subject parse(String argument) {
        if (!isOfKit(argument)) {
            return read(argument, flagshipFirst());
        }
        if (argument.startsWith(KnownMutant.PREFIX)) {
            return new Mutant(mutants.known(argument.substring(KnownMutant.PREFIX.length())), mutants);
        }
        if (argument.equals(Reference.OF_FLAGSHIP) || argument.startsWith(Reference.PREFIX)) {
            Lab lab = argument.equals(Reference.OF_FLAGSHIP)
                    ? Labs.flagship()
                    : Labs.of(argument.substring(Reference.PREFIX.length()));
            return new Reference(argument, lab, unambiguous(argument, kit.solution(lab)));
        }
        Lab lab = argument.equals(Starter.OF_FLAGSHIP) ? Labs.flagship() : Labs.of(argument);
        return new Starter(argument, lab, unambiguous(argument, kit.exercise(lab)), kit);
    }

    /** See {@link Subjects#inLab}. */
    Subject inLab(Subject subject, Lab lab) {
        if (subject instanceof AtPath whole) {
            if (whole.found().isPresent() && whole.lab().equals(lab)) {
                return whole;
            }
            AtPath part = read(whole.argument(), List.of(lab));
            boolean absent = part.problem()
                    .filter(why -> why.verdict() == Verdict.NOT_FOUND)
                    .isPresent();
            return absent && whole.found().isPresent() ? whole : part;
        }
        return switch (subject.argument()) {
            case Starter.OF_FLAGSHIP -> parse(Starter.argumentFor(lab));
            case Reference.OF_FLAGSHIP -> parse(Reference.argumentFor(lab));
            default -> subject;
        };
    }

    private AtPath read(String argument, List<Lab> labs) {
        Path path = path(argument);
        try {
            SubjectSources found = search(nameOf(path), labs, path);
            return new AtPath(argument, found.lab(), Optional.of(found), Optional.empty());
        } catch (Ungradable why) {
            return new AtPath(argument, labs.get(0), Optional.empty(), Optional.of(why));
        }
    }

    private Path unambiguous(String name, Path folder) {
        if (OperatingSystem.WINDOWS.isCurrent() && name.contains(":")) {
            // No file can have that name.
            return folder;
        }
        Path beside = here.resolve(name).toAbsolutePath().normalize();
        Path own = folder.toAbsolutePath().normalize();
        // A teacher's project may have a folder that is named like the lab.
        boolean inProject =
                beside.startsWith(kit.root()) && !ProjectPlace.in(kit.root()).isEmpty();
        if (Files.exists(beside) && !own.startsWith(beside) && !inProject) {
            throw new UsageError("\"" + name + "\" may be " + beside + " or the kit's own " + folder + ": write ./"
                    + name + " for the first, or call the kit from another folder for the second");
        }
        return folder;
    }

    /** The sources in one of the kit's own folders. */
    static SubjectSources inKit(String name, Lab lab, Path folder) throws Ungradable {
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
            if (argument.contains("?") && OperatingSystem.WINDOWS.isCurrent()) {
                throw new UsageError(FileErrors.unopenable(e), e);
            }
            // No file can have that name, so there is none.
        }
        for (Lab lab : Labs.all()) {
            if (lab.item(argument).isPresent()) {
                throw new UsageError("no file or folder \"" + argument + "\": to grade that task, run "
                        + KitCommand.of("grade", lab, "--task", argument));
            }
        }
        throw new UsageError("no file or folder \"" + argument + "\": give a lab, "
                + (kit.isLearners() ? "" : "solution, mutant:ID, ") + "or the path of a folder, zip or .java file"
                + NearestNames.orAll(argument, Labs.all().stream().map(Lab::id).toList(), "the labs are"));
    }

    /** The sources at that path. */
    public static SubjectSources at(Path path) throws Ungradable {
        return search(nameOf(path), flagshipFirst(), path);
    }

    /** Whoever hands in several labs, or nothing, means the flagship. */
    private static List<Lab> flagshipFirst() {
        return Stream.concat(Stream.of(Labs.flagship()), Labs.all().stream())
                .distinct()
                .toList();
    }

    /** The last part of a path. */
    static String nameOf(Path path) {
        Path last = path.toAbsolutePath().normalize().getFileName();
        return last == null ? "/" : last.toString();
    }

    private static SubjectSources search(String name, List<Lab> labs, Path path) throws Ungradable {
        try {
            return new SourceSearch(new SubmissionInventory(name, Map.of(name, path))).find(WantedClass.ofEach(labs));
        } catch (IOException e) {
            throw SourceSearch.unreadable(name, e);
        }
    }
}
