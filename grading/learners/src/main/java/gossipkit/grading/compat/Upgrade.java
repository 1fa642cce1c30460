package gossipkit.grading.compat;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.MutantModule;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** One {@code kit upgrade}: moves and rewrites files of an earlier release, and says what is left to do by hand. */
public final class Upgrade {

    /** The parts of a kit that its users edit. Other folders in it may hold submissions, which must not change. */
    private static final List<String> EDITED = List.of(
            "exercise",
            "tests/src/main",
            "solution/src/main",
            "mutants/src/main",
            "mutants/variants",
            "mutants/drafts");

    private final KitFolder kit;
    private final boolean dryRun;
    private final PrintWriter out;
    private final List<FileChange> changes = new ArrayList<>();
    private final Set<String> leftToDo = new LinkedHashSet<>();

    public Upgrade(KitFolder kit, boolean dryRun, PrintWriter out) {
        this.kit = kit;
        this.dryRun = dryRun;
        this.out = out;
    }

    /**
     * @param paths files and folders; none for the kit itself
     * @return whether nothing is left to do by hand
     * @throws UsageError if a file cannot be read or written
     */
    public boolean run(List<Path> paths) {
        try {
            for (Path file : files(paths.isEmpty() ? List.of(kit.root()) : paths)) {
                Optional<FileChange> change = FileChange.of(file);
                if (change.isPresent()) {
                    applyAndShow(change.get());
                }
            }
            if (!dryRun) {
                refitMutants();
                listCompileErrors();
            }
        } catch (IOException e) {
            throw failure(e);
        } catch (UncheckedIOException e) {
            throw failure(e.getCause());
        }
        summarize();
        return leftToDo.isEmpty();
    }

    private static UsageError failure(IOException e) {
        return new UsageError(
                "cannot upgrade " + e.getMessage() + ": " + FileErrors.reason(e) + ". Run the command again", e);
    }

    private static SortedSet<Path> files(List<Path> paths) throws IOException {
        SortedSet<Path> files = new TreeSet<>(PathOrder.PORTABLE);
        for (Path path : paths) {
            if (Files.notExists(path)) {
                throw new UsageError("there is no file or folder " + path);
            }
            for (Path part : foldersToUpgrade(path.toRealPath())) {
                try (Stream<Path> all = Files.walk(part)) {
                    all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                            .filter(file -> !isGenerated(part.relativize(file)))
                            .forEach(files::add);
                }
            }
        }
        return files;
    }

    private static List<Path> foldersToUpgrade(Path path) {
        boolean isKit = Files.isDirectory(path.resolve("exercise")) && Files.isDirectory(path.resolve("grading"));
        return isKit ? EDITED.stream().map(path::resolve).filter(Files::exists).toList() : List.of(path);
    }

    private static boolean isGenerated(Path relative) {
        return relative.toString().replace('\\', '/').matches("(.*/)?(target|\\.git)/.*");
    }

    private void applyAndShow(FileChange change) throws IOException {
        if (change.collides()) {
            leftToDo.add(name(change.from()) + " belongs at " + name(change.to())
                    + ", where there is a different file: merge the two, and delete the first");
            return;
        }
        if (!dryRun) {
            change.apply();
        }
        changes.add(change);
        out.println(name(change.from()) + (change.moves() ? " -> " + name(change.to()) : ""));
        change.lines().forEach(line -> out.println("  " + line));
        boolean misplaced = !change.to().toString().replace('\\', '/').matches(".*/(src/main/java|checks/swim)/.*");
        if (misplaced && change.after().contains("package gossipkit.tests.swim.hidden;")) {
            leftToDo.add(name(change.to()) + " runs only if you put it into checks/swim of your course");
        }
    }

    /** In each kit whose mutant diffs were upgraded: the reference has changed too, so a diff may need new context. */
    private void refitMutants() {
        Path diffs = Path.of("mutants/src/main/resources/gossipkit/mutants", Labs.FLAGSHIP);
        changes.stream()
                .map(change -> change.to().getParent())
                .filter(folder -> folder.endsWith(diffs))
                .distinct()
                .map(folder -> new KitFolder(
                        folder.resolve("../".repeat(diffs.getNameCount())).normalize()))
                .filter(owner -> !owner.isLearners())
                .forEach(this::refitMutantsOfKit);
    }

    private void refitMutantsOfKit(KitFolder owner) {
        MutantModule.Refreshed result = new KnownMutants(owner).module().refresh(owner, Labs.flagship());
        result.rewritten().forEach(id -> out.println("mutant " + id + ": fitted to the current reference"));
        result.stuck()
                .forEach((id, why) -> leftToDo.add("mutant " + id + " does not fit the reference: " + why
                        + (MutantModule.Refreshed.isMutant(id)
                                ? "; open it with " + KitCommand.of("mutants", "--new", id)
                                : "")));
    }

    private void listCompileErrors() throws IOException {
        SortedSet<Path> folders = new TreeSet<>();
        changes.stream()
                .filter(change -> change.to().toString().endsWith(".java"))
                .filter(change -> change.to().toString().replace('\\', '/').matches(".*/src/(main|test)/java/.*"))
                .forEach(change -> folders.add(change.to().getParent()));
        for (Path folder : folders) {
            leftToDo.addAll(CompileErrors.in(folder, this::name));
        }
    }

    private void summarize() {
        String files = changes.size() + (changes.size() == 1 ? " file" : " files");
        if (!changes.isEmpty()) {
            out.println(dryRun ? files + " would change. Run without --dry-run to change them." : files + " upgraded.");
        } else if (leftToDo.isEmpty()) {
            out.println("Nothing to upgrade.");
        }
        if (!leftToDo.isEmpty()) {
            out.println("Left to do by hand:");
            leftToDo.forEach(line -> out.println("  " + Harmless.line(line, Harmless.CHARS_MAX)));
        }
        out.flush();
    }

    private String name(Path file) {
        Path shown = file.startsWith(kit.root()) ? kit.root().relativize(file) : file;
        return Harmless.line(shown.toString(), Harmless.CHARS_MAX);
    }
}
