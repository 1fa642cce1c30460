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
import org.eclipse.jgit.lib.ObjectLoader;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevTag;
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

    /**
     * The files of a commit, without tools' leftovers.
     *
     * @param blobs by path. A link named {@code *.java} has none
     */
    record Tree(SortedMap<String, Optional<ObjectId>> blobs, List<String> submodules) {}

    interface Condition {
        boolean test(Commit commit) throws IOException;
    }

    /** @param borrowed folders of objects that the kit itself has made. A clone's own list of them is not trusted */
    GitHistory(Path git, List<Path> borrowed) throws IOException {
        this.git = git;
        try (Stream<Path> unsafeFiles = Files.find(git, Integer.MAX_VALUE, this::isUnsafe)) {
            if (!Files.isDirectory(git) || unsafeFiles.findAny().isPresent()) {
                throw new UnusableException("has a link in .git, which the kit does not follow: clone it again");
            }
        } catch (IOException | RuntimeException e) {
            throw asUnusable(e);
        }
        File[] alternates = borrowed.stream().map(Path::toFile).toArray(File[]::new);
        this.objects =
                new ObjectDirectory(new Config(), git.resolve("objects").toFile(), alternates, FS.DETECTED, null);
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

    static UnusableException shallow() {
        return new UnusableException("is a shallow clone, without its history: run git fetch --unshallow in it");
    }

    GitRefs refs() throws IOException {
        try {
            return new GitRefs(git);
        } catch (IOException | RuntimeException e) {
            throw asUnusable(e);
        }
    }

    Commit commit(String id) throws IOException {
        try {
            return commit(ObjectId.fromString(id));
        } catch (IOException | RuntimeException e) {
            throw asUnusable(e);
        }
    }

    /** The commit with that id, or that a tag with that id leads to. Empty if it is pruned, or is no commit. */
    Optional<Commit> find(String id) throws IOException {
        try {
            ObjectId next = ObjectId.fromString(id);
            if (commits.containsKey(next)) {
                return Optional.of(commits.get(next));
            }
            while (reader.has(next)) {
                charge(WORK_PER_COMMIT);
                chargeForObject(next, METADATA_BYTES_MAX);
                ObjectLoader object = reader.open(next);
                if (object.getType() != Constants.OBJ_TAG) {
                    return object.getType() == Constants.OBJ_COMMIT ? Optional.of(commit(next)) : Optional.empty();
                }
                next = RevTag.parse(object.getBytes()).getObject().copy();
            }
            return Optional.empty();
        } catch (IOException | RuntimeException e) {
            throw asUnusable(e);
        }
    }

    /** Those of the commits that no other has in its history, in the same order. */
    List<Commit> withoutAncestors(Collection<Commit> tips) throws IOException {
        List<Commit> parents = new ArrayList<>();
        for (Commit tip : tips.size() > 1 ? tips : List.<Commit>of()) {
            parents.addAll(parentsOf(tip));
        }
        Set<Commit> ancestors = ancestorsOf(parents);
        return tips.stream().filter(tip -> !ancestors.contains(tip)).toList();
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

    /** Reads a commit after all its ancestors. Uses a loop: recursion could overflow the stack. */
    private Commit commit(ObjectId id) throws IOException {
        Map<ObjectId, Commit> unfinished = new HashMap<>();
        Deque<ObjectId> pending = new ArrayDeque<>(List.of(id));
        while (!pending.isEmpty()) {
            ObjectId next = pending.peek();
            if (commits.containsKey(next)) {
                charge(WORK_PER_COMMIT);
                pending.pop();
            } else if (unfinished.containsKey(next)) {
                Commit read = unfinished.remove(next);
                if (!commits.keySet().containsAll(read.parents())) {
                    throw new UnusableException("has a commit that is its own ancestor: clone it again");
                }
                commits.put(
                        next,
                        read.after(read.parents().stream().map(commits::get).toList(), commits.size()));
            } else {
                unfinished.put(next, parse(next));
                unfinished.get(next).parents().forEach(pending::push);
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

    Tree treeOf(Commit commit) throws IOException {
        List<String> submodules = new ArrayList<>();
        SortedMap<String, Optional<ObjectId>> files = new TreeMap<>();
        try (TreeWalk walk = new TreeWalk(reader)) {
            long bytesLeft = BYTES_MAX - chargeForObject(commit.tree(), METADATA_BYTES_MAX);
            walk.addTree(commit.tree());
            for (int seen = 1; walk.next(); seen++) {
                charge(WORK_PER_FILE);
                if (seen > FILES_MAX || walk.getPathLength() > PATH_BYTES_MAX) {
                    throw new UnusableException.TooLarge(
                            "has a commit with more than " + FILES_MAX + " files, or too long a path");
                }
                if (walk.isSubtree() && !FileKinds.isLeftover(walk.getNameString())) {
                    bytesLeft -= chargeForObject(walk.getObjectId(0), Math.min(bytesLeft, METADATA_BYTES_MAX));
                    walk.enterSubtree();
                } else if ((walk.getRawMode(0) & FileMode.TYPE_MASK) == FileMode.TYPE_FILE) {
                    files.put(walk.getPathString(), Optional.of(walk.getObjectId(0)));
                } else if ((walk.getRawMode(0) & FileMode.TYPE_MASK) == FileMode.TYPE_GITLINK) {
                    submodules.add(walk.getPathString());
                } else if (!walk.isSubtree() && walk.getNameString().endsWith(".java")) {
                    files.put(walk.getPathString(), Optional.empty());
                }
            }
        } catch (IOException | RuntimeException e) {
            throw asUnusable(e);
        }
        return new Tree(files, submodules);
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
                return new UnusableException.Incomplete(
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
            throw new UnusableException.TooLarge(
                    "has too large a commit: a file may hold 100 MB, and a commit's message or one folder's list 5 MB");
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
