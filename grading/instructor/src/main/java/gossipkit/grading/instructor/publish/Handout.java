package gossipkit.grading.instructor.publish;

import gossipkit.grading.cli.StarterChanges;
import gossipkit.grading.core.base.BusyFile;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Writes the learners' repository. */
public final class Handout {

    private static final List<String> EXECUTABLES = List.of(KitCommand.SCRIPT, KitCommand.SCRIPT + ".cmd");

    private final KitFolder kit;
    private final List<Lab> labs;
    private final Supplier<Secrets.Search> secrets;
    private final List<String> notes = new ArrayList<>();

    /**
     * What was written.
     *
     * @param files how many files
     * @param commit the id of the one commit; empty if there is no git here
     */
    public record Written(int files, Optional<String> commit) {}

    /**
     * @param kit the root of the kit
     * @param labs those that are handed out
     * @param secrets what must not be in it
     * @throws UsageError if this kit was handed out itself
     */
    public Handout(Path kit, List<Lab> labs, Supplier<Secrets.Search> secrets) {
        Contents.requireIn(kit);
        this.kit = new KitFolder(kit);
        this.labs = List.copyOf(labs);
        this.secrets = secrets;
    }

    /**
     * Writes it, whole or not at all.
     *
     * @param folder where to: nothing is there yet, or an empty folder
     * @throws UsageError if something is there, it cannot be written, or a secret would be in it
     */
    public Written write(Path folder) {
        requireEmpty(folder);
        Path target = folder.toAbsolutePath().normalize();
        try (TemporaryFolder unfinished = beside(target)) {
            SortedMap<String, byte[]> files = filesWithoutSecrets(new HandoutProjects(kit, labs, Optional.empty()));
            write(files, unfinished.path());
            new StarterChanges(new KitFolder(unfinished.path())).writeChecksums(labs);
            Optional<String> commit =
                    Git.isInstalled() ? Optional.of(commitFirst(unfinished.path(), files)) : Optional.empty();
            Files.deleteIfExists(target);
            BusyFile.retry(() -> Files.move(unfinished.path(), target));
            return new Written(files.size() + 1, commit); // with the checksums
        } catch (IOException e) {
            throw new UsageError("cannot write the handout to " + folder + ": " + e.getMessage(), e);
        }
    }

    /**
     * Commits it on top of an earlier handout, whole or not at all.
     *
     * @throws UsageError if git cannot merge it, or a secret would be in it
     */
    public HandoutUpdate.Result update(HandoutRepository earlier) {
        try {
            HandoutProjects projects = new HandoutProjects(kit, labs, Optional.of(earlier));
            return new HandoutUpdate(earlier).commit(filesWithoutSecrets(projects), projects.edited(), labs);
        } catch (IOException e) {
            throw new UsageError("cannot update the handout: " + e.getMessage(), e);
        }
    }

    /** What the teacher should know about what was written, a line each. */
    public List<String> notes() {
        return notes;
    }

    private SortedMap<String, byte[]> filesWithoutSecrets(HandoutProjects projects) throws IOException {
        projects.byLab()
                .forEach((lab, project) -> project.notes().forEach(note -> notes.add("note on " + lab + ": " + note)));
        Contents contents = new Contents(kit, labs, projects);
        Secrets.Search search = secrets.get();
        contents.readable().forEach((path, content) -> requireNoSecret(search, path, content));
        return contents.files();
    }

    private static String commitFirst(Path folder, SortedMap<String, byte[]> files) {
        Git git = new Git(folder);
        // The batch reads clones with JGit, which knows no other hash.
        git.run("init", "--quiet", "--template=", "--object-format=sha1");
        git.addAll(executables(files));
        git.run("commit", "--quiet", "--message", "The exercise, as it was handed out");
        return git.run("rev-parse", "HEAD");
    }

    private static void requireEmpty(Path folder) {
        String[] entries = folder.toFile().list();
        boolean isEmptyFolder = entries != null && entries.length == 0;
        if (Files.exists(folder) && !isEmptyFolder) {
            throw new UsageError(folder + " is not empty: name a new folder, or add --update if it is a handout");
        }
    }

    /** On the same disk, so that it can be moved; not a temporary folder of the system's: those are for one user. */
    private static TemporaryFolder beside(Path target) throws IOException {
        Path unfinished = target.resolveSibling(target.getFileName() + OutputFolder.UNFINISHED);
        new TemporaryFolder(unfinished).close();
        return new TemporaryFolder(Files.createDirectories(unfinished));
    }

    private static void requireNoSecret(Secrets.Search search, String path, byte[] content) {
        search.in(path + "\n" + new String(content, StandardCharsets.ISO_8859_1))
                .ifPresent(secret -> {
                    throw new UsageError("no handout written: " + path + " would show learners \"" + secret + "\"");
                });
    }

    /** The launchers, and a teacher's scripts, such as {@code gradlew}. */
    static List<String> executables(SortedMap<String, byte[]> files) {
        return files.keySet().stream()
                .filter(path -> EXECUTABLES.contains(path)
                        || Placed.isScript(new String(Arrays.copyOf(files.get(path), 2), StandardCharsets.UTF_8)))
                .toList();
    }

    static void write(SortedMap<String, byte[]> files, Path folder) throws IOException {
        CodeSources.write(files, folder);
        for (String program : executables(files)) {
            folder.resolve(program).toFile().setExecutable(true, false);
        }
    }
}
