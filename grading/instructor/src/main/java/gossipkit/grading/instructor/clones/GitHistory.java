package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.archive.FileKinds;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eclipse.jgit.errors.MissingObjectException;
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
 * Reads the commits of an untrusted clone for a batch, from its objects and refs only. JGit's {@code Repository} is not
 * used, since it loads the clone's configuration and follows it to other files.
 */
final class GitHistory implements AutoCloseable {

    private static final int FILES_MAX = 20_000;
    private static final int PATH_BYTES_MAX = 1_000;
    private static final int BYTES_MAX = 100_000_000;
    private static final int METADATA_BYTES_MAX = 5_000_000;

    /** Bounds the work on one history, in bytes read. Other work is charged as bytes that take about as long. */
    private static final long WORK_MAX = 2_000_000_000;

    private static final int WORK_PER_COMMIT = 2_000;
    private static final int WORK_PER_FILE = 500;

    static {
        SystemReader.setInstance(new NoGitConfig());
    }

    private final Path git;
    private final ObjectDirectory objects;
    private final ObjectReader reader;
    private final Map<ObjectId, Commit> commits = new HashMap<>();
    private long work;

    /** Says what is wrong with a repository. Any other exception is a fault of the kit or the machine. */
    static final class UnusableException extends IOException {
        private static final long serialVersionUID = 1L;

        UnusableException(String cause) {
            super("the repository " + cause);
        }
    }

    interface Condition {
        boolean test(Commit commit) throws IOException;
    }

    GitHistory(Path git) throws IOException {
        this.git = git;
        try (Stream<Path> unsafeFiles = Files.find(git, Integer.MAX_VALUE, this::isUnsafe)) {
            if (!Files.isDirectory(git) || unsafeFiles.findAny().isPresent()) {
                throw new UnusableException("has a link in .git, which the kit does not follow: clone it again");
            }
        } catch (IOException | RuntimeException e) {
            throw asUnusable(e);
        }
        this.objects =
                new ObjectDirectory(new Config(), git.resolve("objects").toFile(), new File[0], FS.DETECTED, null);
        this.reader = objects.newReader();
    }

    /** JGit would block on a named pipe among the objects. Elsewhere, only regular files are ever read. */
    private boolean isUnsafe(Path path, BasicFileAttributes file) {
        return file.isSymbolicLink()
                ? !path.startsWith(git.resolve("hooks"))
                : !file.isDirectory() && !file.isRegularFile() && path.startsWith(git.resolve("objects"));
    }

    boolean isShallow() {
        return Files.exists(git.resolve("shallow"));
    }

    Commit head() throws IOException {
        try {
            return commit(new GitRefs(git).head());
        } catch (IOException | RuntimeException e) {
            throw asUnusable(e);
        }
    }

    boolean isDetached() throws IOException {
        return new GitRefs(git).isDetached();
    }

    /** Each current or former branch tip and fetched commit, with where it is. Omits tags and pruned commits. */
    Map<Commit, String> places() throws IOException {
        Map<Commit, String> places = new LinkedHashMap<>();
        try {
            for (Map.Entry<String, String> place : new GitRefs(git).places().entrySet()) {
                ObjectId id = ObjectId.fromString(place.getKey());
                if (reader.has(id)) {
                    chargeForObject(id, METADATA_BYTES_MAX);
                    if (reader.open(id).getType() == Constants.OBJ_COMMIT) {
                        places.put(commit(id), place.getValue());
                    }
                }
            }
        } catch (IOException | RuntimeException e) {
            throw asUnusable(e);
        }
        return places;
    }

    /** The first parent comes first. The oldest commits of a shallow clone have none. */
    List<Commit> parentsOf(Commit child) throws IOException {
        List<Commit> parents = new ArrayList<>();
        for (ObjectId id : child.parents()) {
            parents.add(commit(id));
        }
        return parents;
    }

    Set<Commit> ancestorsOf(Collection<Commit> from) throws IOException {
        return walk(from, any -> false);
    }

    /** The newest commit that meets the condition on each path back from the given commits, first parents first. */
    List<Commit> lastWhere(Collection<Commit> from, Condition condition) throws IOException {
        List<Commit> found = new ArrayList<>();
        walk(from, commit -> condition.test(commit) && found.add(commit));
        return found;
    }

    /** The commits and their ancestors, depth first, first parents first. Stops where {@code stopsAt} holds. */
    Set<Commit> walk(Collection<Commit> from, Condition stopsAt) throws IOException {
        Set<Commit> seen = new LinkedHashSet<>();
        Deque<Commit> pending = new ArrayDeque<>(from);
        while (!pending.isEmpty()) {
            Commit next = pending.pop();
            if (seen.add(next) && !stopsAt.test(next)) {
                List<Commit> parents = parentsOf(next);
                Collections.reverse(parents);
                parents.forEach(pending::push);
            }
        }
        return seen;
    }

    /** Reads a commit, and dates it no earlier than its parents. Uses a loop: recursion could overflow the stack. */
    private Commit commit(ObjectId id) throws IOException {
        Map<ObjectId, Commit> undated = new HashMap<>();
        Deque<ObjectId> pending = new ArrayDeque<>(List.of(id));
        while (!pending.isEmpty()) {
            ObjectId next = pending.peek();
            if (commits.containsKey(next)) {
                charge(WORK_PER_COMMIT);
                pending.pop();
            } else if (undated.containsKey(next)) {
                Commit read = undated.remove(next);
                if (!commits.keySet().containsAll(read.parents())) {
                    throw new UnusableException("has a commit that is its own ancestor: clone it again");
                }
                commits.put(next, read.parents().stream().map(commits::get).reduce(read, Commit::notBefore));
            } else {
                undated.put(next, parse(next));
                undated.get(next).parents().forEach(pending::push);
            }
        }
        return commits.get(id);
    }

    private Commit parse(ObjectId id) throws IOException {
        chargeForObject(id, METADATA_BYTES_MAX);
        RevCommit read = RevCommit.parse(reader.open(id, Constants.OBJ_COMMIT).getBytes());
        charge(2L * WORK_PER_COMMIT * read.getParentCount());
        List<ObjectId> parents = new ArrayList<>();
        for (RevCommit parent : read.getParents()) {
            if (!isShallow() || reader.has(parent)) {
                parents.add(parent.copy());
            }
        }
        return Commit.of(id, read, parents);
    }

    long sizeOf(ObjectId blob) throws IOException {
        try {
            return reader.getObjectSize(blob, Constants.OBJ_BLOB);
        } catch (IOException | RuntimeException e) {
            throw asUnusable(e);
        }
    }

    /** The blob of each file by its path, without tools' leftovers. A link named {@code *.java} has no blob. */
    SortedMap<String, Optional<ObjectId>> filesOf(Commit commit) throws IOException {
        SortedMap<String, Optional<ObjectId>> files = new TreeMap<>();
        try (TreeWalk walk = new TreeWalk(reader)) {
            long bytesLeft = BYTES_MAX - chargeForObject(commit.tree(), METADATA_BYTES_MAX);
            walk.addTree(commit.tree());
            for (int seen = 1; walk.next(); seen++) {
                charge(WORK_PER_FILE);
                if (seen > FILES_MAX || walk.getPathLength() > PATH_BYTES_MAX) {
                    throw new UnusableException("has more than " + FILES_MAX + " files, or too long a path");
                }
                if (walk.isSubtree() && !FileKinds.isLeftover(walk.getNameString())) {
                    bytesLeft -= chargeForObject(walk.getObjectId(0), Math.min(bytesLeft, METADATA_BYTES_MAX));
                    walk.enterSubtree();
                } else if ((walk.getRawMode(0) & FileMode.TYPE_MASK) == FileMode.TYPE_FILE) {
                    files.put(walk.getPathString(), Optional.of(walk.getObjectId(0)));
                } else if (!walk.isSubtree() && walk.getNameString().endsWith(".java")) {
                    files.put(walk.getPathString(), Optional.empty());
                }
            }
        } catch (IOException | RuntimeException e) {
            throw asUnusable(e);
        }
        return files;
    }

    byte[] firstBytes(ObjectId blob, int bytesMax) throws IOException {
        try {
            chargeForObject(blob, BYTES_MAX);
            try (InputStream in = reader.open(blob).openStream()) {
                return in.readNBytes(bytesMax);
            }
        } catch (IOException | RuntimeException e) {
            throw asUnusable(e);
        }
    }

    /** Explains a failure to read. JGit often reports a damaged repository by an unchecked exception. */
    private UnusableException asUnusable(Exception failure) {
        if (failure instanceof MissingObjectException) {
            if (Files.exists(git.resolve("objects/info/alternates"))) {
                return new UnusableException("is a shared clone, which borrows objects from another folder:"
                        + " run git repack -a -d in it, and then delete objects/info/alternates in its git folder");
            }
            String[] promisors =
                    git.resolve("objects/pack").toFile().list((folder, name) -> name.endsWith(".promisor"));
            if (promisors != null && promisors.length > 0) {
                return new UnusableException(
                        "is a blobless or treeless clone, without its older files:"
                                + " run git config --unset remote.origin.partialclonefilter in it, and then git fetch --refetch");
            }
        }
        return failure instanceof UnusableException known
                ? known
                : new UnusableException("cannot be read (" + failure.getClass().getSimpleName()
                        + "): clone it again, with git's default options");
    }

    private long chargeForObject(ObjectId id, long bytesMax) throws IOException {
        long size = reader.getObjectSize(id, ObjectReader.OBJ_ANY);
        if (size > bytesMax) {
            throw new UnusableException(
                    "is too large: a file may hold 100 MB, and a commit's message or one folder's list 5 MB");
        }
        charge(size);
        return size;
    }

    void charge(long bytes) throws UnusableException {
        work += bytes;
        if (work > WORK_MAX) {
            throw new UnusableException("has too large a history to compare its commits");
        }
    }

    @Override
    public void close() {
        reader.close();
        objects.close();
    }
}
