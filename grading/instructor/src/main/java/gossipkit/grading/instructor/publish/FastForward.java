package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.BusyFile;
import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Moves a handout's branch, index and files to a later commit, so that a kill at any moment can be undone. A journal
 * names both commits, and the branch moves last. The kit takes git's lock on the index itself, and signs it, because
 * nobody can tell whether a lock that git has made is still in use.
 */
final class FastForward {
    private static final String SIGNATURE = "held by kit handout --update\n";

    private final Git git;
    private final Function<String, UsageError> refusal;
    private final Path index;
    private final Path lock;

    /** Has the journal and the unfinished index. */
    private final Path work;

    private final Path journal;

    FastForward(Git git, Function<String, UsageError> refusal) {
        this.git = git;
        this.refusal = refusal;
        this.index = git.file("index");
        this.lock = index.resolveSibling("index.lock");
        this.work = index.resolveSibling("gossipkit-update");
        this.journal = work.resolve("journal");
    }

    /** @throws UsageError if the instructor's files or another git are in the way; then nothing changes */
    void run(String from, String to) throws IOException {
        List<String> inTheWay = new ArrayList<>(git.paths("ls-files", "--others", "-z"));
        inTheWay.retainAll(changedPaths(from, to));
        if (!inTheWay.isEmpty()) {
            throw refusal.apply("it would replace files that git does not track. Move " + String.join(", ", inTheWay));
        }
        String branch = git.run("symbolic-ref", "HEAD");
        takeLock();
        try {
            OutputFolder.writeFile(journal, String.join(" ", branch, from, to));
            require(switchIndex("-u", from, to));
            require(git.attempt("update-ref", "-m", "kit handout --update", branch, to, from));
        } finally {
            recover();
        }
    }

    /**
     * Undoes a run that has not moved the branch, and removes what any run has left.
     *
     * @throws UsageError if another git has locked the repository
     */
    void recover() {
        requireNoOtherLock();
        try {
            if (Files.exists(journal)) {
                takeLock();
                String[] entry = TextFile.read(journal).split(" ");
                undo(entry[0], entry[1], entry[2]);
            }
            new TemporaryFolder(work).close();
            if (holdsLock()) {
                Files.delete(lock);
            }
        } catch (IOException e) {
            throw refusal.apply("an interrupted update cannot be undone: " + FileErrors.reason(e));
        }
    }

    private void undo(String branch, String from, String to) throws IOException {
        Path branchLock = git.file(branch + ".lock");
        // Only the killed run can have been moving the branch to that commit. Git locks HEAD along with the branch.
        if (TextFile.begins(branchLock, to)) {
            Files.deleteIfExists(git.file("HEAD.lock"));
            Files.delete(branchLock);
        }
        if (!git.run("rev-parse", "HEAD").equals(from)) {
            return;
        }
        // This fails only if the instructor has staged one of the files since. That stays as it is.
        switchIndex("-i", to, from);
        try (TemporaryFolder scratch = TemporaryFolder.create("handout")) {
            Path before = git.checkOut(from, scratch.path().resolve("before")).folder();
            Path after = git.checkOut(to, scratch.path().resolve("after")).folder();
            for (String path : changedPaths(from, to)) {
                restore(git.folder().resolve(path), before.resolve(path), after.resolve(path));
            }
        }
    }

    /** A killed run leaves a file missing, or with a part or all of one version. Anything else is the instructor's. */
    private static void restore(Path file, Path before, Path after) throws IOException {
        if (Files.notExists(file) || isStartOf(file, before) || isStartOf(file, after)) {
            Files.deleteIfExists(file);
            if (Files.isRegularFile(before)) {
                Files.createDirectories(file.getParent());
                Files.copy(before, file, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    private static boolean isStartOf(Path file, Path version) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isRegularFile(version)) {
            return false;
        }
        long difference = Files.mismatch(file, version);
        return difference == -1 || difference == Files.size(file);
    }

    /** Git works on a copy of the locked index. With the mode {@code -u}, it changes the files too. */
    private Program.Result switchIndex(String mode, String from, String to) throws IOException {
        Path copy = Files.copy(
                index, Files.createTempDirectory(work, "index").resolve("index"), StandardCopyOption.COPY_ATTRIBUTES);
        Git onCopy = new Git(git.folder(), Map.of("GIT_INDEX_FILE", copy.toString()));
        onCopy.attempt("update-index", "-q", "--refresh");
        Program.Result result = onCopy.attempt("read-tree", "-m", mode, from, to);
        if (result.succeeded()) {
            BusyFile.retry(() -> Files.move(copy, index, StandardCopyOption.ATOMIC_MOVE));
        }
        return result;
    }

    private List<String> changedPaths(String from, String to) {
        return git.paths("diff-tree", "-r", "--name-only", "-z", from, to);
    }

    private void require(Program.Result result) {
        if (!result.succeeded()) {
            throw refusal.apply("git says: " + result.output().replaceAll("\\s+", " "));
        }
    }

    /** The lock appears with its signature, or not at all. */
    private void takeLock() throws IOException {
        requireNoOtherLock();
        if (!holdsLock()) {
            Files.move(Files.writeString(Files.createDirectories(work).resolve("lock"), SIGNATURE), lock);
        }
    }

    private boolean holdsLock() {
        return TextFile.begins(lock, SIGNATURE);
    }

    private void requireNoOtherLock() {
        if (Files.exists(lock) && !holdsLock()) {
            throw refusal.apply(
                    "another git has locked it. Wait for that git, or delete " + lock + " if none is running");
        }
    }
}
