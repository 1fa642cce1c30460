package gossipkit.grading.instructor.batch;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.eclipse.jgit.internal.storage.file.ObjectDirectory;
import org.eclipse.jgit.lib.Config;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.eclipse.jgit.util.FS;
import org.eclipse.jgit.util.SystemReader;

/**
 * The checked-out branch of an untrusted clone. Only its objects and its head are read. JGit's {@code Repository} is not
 * used, since it loads the clone's configuration and follows it to other files.
 */
final class GitHistory implements AutoCloseable {

    private static final int COMMITS_MAX = 20_000;
    private static final int FILES_MAX = 20_000;
    private static final int PATH_BYTES_MAX = 1_000;
    private static final int BYTES_MAX = 100_000_000;
    private static final int METADATA_BYTES_MAX = 5_000_000;
    private static final Pattern BRANCH = Pattern.compile("ref: (refs(?:/[^./\\\\][^/\\\\]*+)++)");

    static {
        SystemReader.setInstance(new NoGitConfig());
    }

    private final Path git;
    private final ObjectDirectory objects;
    private final ObjectReader reader;
    private long bytesLeft = BYTES_MAX;

    /** Says what is wrong with a repository, in the end of a sentence about it. */
    static final class UnusableException extends IOException {
        private static final long serialVersionUID = 1L;

        UnusableException(String cause) {
            super(cause);
        }
    }

    /** @param later how many commits follow it on the branch */
    record Commit(String id, ObjectId tree, Instant time, int later) {}

    GitHistory(Path git) throws IOException {
        try (Stream<Path> odd =
                Files.find(git, Integer.MAX_VALUE, (path, file) -> !file.isDirectory() && !file.isRegularFile())) {
            if (!Files.isDirectory(git) || odd.anyMatch(path -> !path.startsWith(git.resolve("hooks")))) {
                throw new UnusableException("has a link in .git, which the kit does not follow: clone it again");
            }
        }
        this.git = git;
        this.objects =
                new ObjectDirectory(new Config(), git.resolve("objects").toFile(), new File[0], FS.DETECTED, null);
        this.reader = objects.newReader();
    }

    boolean isShallow() {
        return Files.exists(git.resolve("shallow"));
    }

    /** Follows first parents only: a commit that was merged in, such as a new handout, may lack the learner's work. */
    Optional<Commit> lastBefore(Instant end) throws IOException {
        ObjectId id = head();
        for (int later = 0; later <= COMMITS_MAX; later++) {
            count(id, METADATA_BYTES_MAX);
            RevCommit commit =
                    RevCommit.parse(reader.open(id, Constants.OBJ_COMMIT).getBytes());
            Instant time = commit.getCommitterIdent().getWhenAsInstant();
            if (time.isBefore(end)) {
                return Optional.of(new Commit(id.name(), commit.getTree(), time, later));
            }
            if (commit.getParentCount() == 0) {
                return Optional.empty();
            }
            id = commit.getParent(0);
        }
        throw new UnusableException("has more than " + COMMITS_MAX + " commits after the deadline");
    }

    private ObjectId head() throws IOException {
        Matcher branch = BRANCH.matcher(text("HEAD"));
        if (!branch.matches()) {
            return ObjectId.fromString(text("HEAD"));
        }
        String ref = branch.group(1);
        Stream<String> packed = text("packed-refs").lines().filter(line -> line.endsWith(" " + ref));
        return Stream.concat(text(ref).lines(), packed)
                .findFirst()
                .map(line -> ObjectId.fromString(line.split(" ")[0]))
                .orElseThrow(() -> new UnusableException("is empty: its branch has no commit"));
    }

    private String text(String file) throws IOException {
        if (Files.notExists(git.resolve(file))) {
            return "";
        }
        try (InputStream in = Files.newInputStream(git.resolve(file))) {
            return new String(in.readNBytes(METADATA_BYTES_MAX), StandardCharsets.UTF_8).strip();
        }
    }

    /** Writes a commit as a zip, which is then read like any other. No path of the commit reaches the disk. */
    void archive(Commit commit, Path file) throws IOException {
        try (TreeWalk walk = new TreeWalk(reader);
                ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            count(commit.tree, METADATA_BYTES_MAX);
            walk.addTree(commit.tree);
            for (int files = 1; walk.next(); files++) {
                if (files > FILES_MAX || walk.getPathLength() > PATH_BYTES_MAX) {
                    throw new UnusableException("has more than " + FILES_MAX + " files, or too long a path");
                }
                add(walk, zip);
            }
        }
    }

    private void add(TreeWalk walk, ZipOutputStream zip) throws IOException {
        if (walk.isSubtree()) {
            count(walk.getObjectId(0), METADATA_BYTES_MAX);
            walk.enterSubtree();
        } else if ((walk.getRawMode(0) & FileMode.TYPE_MASK) == FileMode.TYPE_FILE) {
            count(walk.getObjectId(0), BYTES_MAX);
            zip.putNextEntry(new ZipEntry(walk.getPathString()));
            reader.open(walk.getObjectId(0)).copyTo(zip);
        } else if (walk.getNameString().endsWith(".java")) {
            throw new UnusableException("has a link in place of " + walk.getPathString());
        }
    }

    private void count(ObjectId id, int bytesMax) throws IOException {
        long size = reader.getObjectSize(id, ObjectReader.OBJ_ANY);
        bytesLeft -= size;
        if (size > bytesMax || bytesLeft < 0) {
            throw new UnusableException(
                    "is too large: a commit may hold 100 MB, and its message or one folder's list 5 MB");
        }
    }

    @Override
    public void close() {
        reader.close();
        objects.close();
    }
}
