package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.archive.FileKinds;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.core.search.GradedCodeHasher.Summary;
import gossipkit.grading.core.search.SourceTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.eclipse.jgit.lib.ObjectId;

/** Finds the hash of the graded code in each commit of a submitted clone, and the commit that introduced that code. */
final class CodeHistory {

    /** A new source is parsed and stays in memory, so each byte counts this often against the work limit. */
    private static final int WORK_PER_NEW_BYTE = 40;

    /** An archive is unpacked in another process, for each commit again. */
    private static final int WORK_PER_ARCHIVE = 10_000_000;

    private static final byte[] LFS_POINTER = "version https://git-lfs".getBytes(StandardCharsets.US_ASCII);

    private final GitHistory git;
    private final LabCode code;
    private final Map<ObjectId, Summary> byTree = new HashMap<>();
    private final Map<ObjectId, String> hashByTree = new HashMap<>();
    private final Map<ObjectId, String> absentByTree = new HashMap<>();
    private final Map<Commit, Commit> origins = new HashMap<>();
    private final Set<ObjectId> parsed = new HashSet<>();

    CodeHistory(GitHistory git, LabCode code) {
        this.git = git;
        this.code = code;
    }

    /** A commit that is too large to read has unknown code, and harms no other. */
    Summary summaryOf(Commit commit) throws IOException {
        if (!byTree.containsKey(commit.tree())) {
            try {
                byTree.put(commit.tree(), search(commit));
            } catch (UnusableException.TooLarge reportedIfItIsGraded) {
                byTree.put(commit.tree(), Summary.UNREADABLE);
            }
        }
        return byTree.get(commit.tree());
    }

    /** A jar is usually a library and slow to unpack, so jars are opened only if nothing else has the code. */
    private Summary search(Commit commit) throws IOException {
        GitHistory.Tree tree = git.treeOf(commit);
        Summary outsideJars = search(commit, new CommitTree(commit.tree(), tree, /* withJars= */ false));
        return outsideJars.isBegun() || !outsideJars.hash().equals(GradedCodeHasher.NONE)
                ? outsideJars
                : search(commit, new CommitTree(commit.tree(), tree, /* withJars= */ true));
    }

    private Summary search(Commit commit, CommitTree files) throws IOException {
        return code.hasher().summaryOf(commit.id().name(), files, code.isReference());
    }

    /** Most commits are only compared with others, which needs no comparison with the starter and the reference. */
    String codeOf(Commit commit) throws IOException {
        if (!hashByTree.containsKey(commit.tree())) {
            String hash = byTree.containsKey(commit.tree()) ? GradedCodeHasher.NONE : hashOutsideJars(commit);
            hashByTree.put(
                    commit.tree(),
                    hash.equals(GradedCodeHasher.NONE) ? summaryOf(commit).hash() : hash);
        }
        return hashByTree.get(commit.tree());
    }

    private String hashOutsideJars(Commit commit) throws IOException {
        try {
            CommitTree files = new CommitTree(commit.tree(), git.treeOf(commit), /* withJars= */ false);
            return code.hasher().hashOf(commit.id().name(), files);
        } catch (UnusableException.TooLarge reportedIfItIsGraded) {
            return GradedCodeHasher.NONE;
        }
    }

    /** Commits in which the kit finds no code can still differ: one may lack the class, and another have two. */
    String keyOf(Commit commit) throws IOException {
        return codeOf(commit).equals(GradedCodeHasher.NONE) ? commit.tree().name() : codeOf(commit);
    }

    boolean haveSameCode(Commit one, Commit other) throws IOException {
        return keyOf(one).equals(keyOf(other));
    }

    /** Names something of which the commit has only a pointer, and that may be code. */
    Optional<String> absentPartOf(Commit commit) throws IOException {
        summaryOf(commit);
        return Optional.ofNullable(absentByTree.get(commit.tree()));
    }

    /** Drops superseded branch tips, and keeps one tip for each version of the code, in the same order. */
    List<Commit> latestOf(List<Commit> tips) throws IOException {
        Map<String, Commit> latest = new LinkedHashMap<>();
        for (Commit tip : tips) {
            if (!isSuperseded(tip, tips)) {
                latest.putIfAbsent(codeOf(tip), tip);
            }
        }
        // Branches that undo each other's changes can all supersede each other.
        return latest.isEmpty() ? tips : List.copyOf(latest.values());
    }

    /** Whether another branch has changed the code since the two forked, and this one has not. */
    private boolean isSuperseded(Commit tip, List<Commit> tips) throws IOException {
        for (Commit other : tips) {
            Set<String> codeAtMergeBase = other.equals(tip) ? Set.of() : codeAtFork(tip, other);
            if (codeAtMergeBase.contains(codeOf(tip)) && !codeAtMergeBase.contains(codeOf(other))) {
                return true;
            }
        }
        return false;
    }

    /** The code hash of each merge base. Unrelated histories count as forked from no code. */
    private Set<String> codeAtFork(Commit one, Commit other) throws IOException {
        Set<Commit> bases = ancestorsOf(one);
        bases.retainAll(ancestorsOf(other));
        for (Commit common : List.copyOf(bases)) {
            git.parentsOf(common).forEach(bases::remove);
        }
        Set<String> hashes = new HashSet<>();
        for (Commit base : bases) {
            hashes.add(codeOf(base));
        }
        return hashes.isEmpty() ? Set.of(GradedCodeHasher.NONE) : hashes;
    }

    /** Whether the commit has code that none of its parents has. */
    boolean changesCode(Commit commit) throws IOException {
        return parentWithCodeOf(commit).isEmpty() && !codeOf(commit).equals(GradedCodeHasher.NONE);
    }

    /** Whether a person has changed a source or an archive, in this commit or before. Reads no file's content. */
    boolean followsEditOfSources(Commit commit) throws IOException {
        return !git.lastWhere(List.of(commit), older -> older.isEdit() && touchesSources(older))
                .isEmpty();
    }

    private boolean touchesSources(Commit commit) throws IOException {
        for (Commit parent : git.parentsOf(commit)) {
            if (sourcesOf(parent).equals(sourcesOf(commit))) {
                return false;
            }
        }
        return true;
    }

    private Map<String, Optional<ObjectId>> sourcesOf(Commit commit) throws IOException {
        Map<String, Optional<ObjectId>> files = git.treeOf(commit).blobs();
        files.keySet().removeIf(path -> !FileKinds.mayHoldSource(path));
        return files;
    }

    /** The oldest ancestor from which the commit has inherited its code unchanged, or the commit itself. */
    Commit originOf(Commit commit) throws IOException {
        List<Commit> descendants = new ArrayList<>();
        Commit oldest = commit;
        while (!origins.containsKey(oldest)) {
            descendants.add(oldest);
            Optional<Commit> parent = parentWithCodeOf(oldest);
            if (parent.isEmpty()) {
                origins.put(oldest, oldest);
            }
            oldest = parent.orElse(oldest);
        }
        Commit origin = origins.get(oldest);
        descendants.forEach(heir -> origins.put(heir, origin));
        return origin;
    }

    private Optional<Commit> parentWithCodeOf(Commit commit) throws IOException {
        for (Commit parent : git.parentsOf(commit)) {
            if (codeOf(parent).equals(codeOf(commit))) {
                return Optional.of(parent);
            }
        }
        return Optional.empty();
    }

    private Set<Commit> ancestorsOf(Commit commit) throws IOException {
        return git.ancestorsOf(List.of(commit));
    }

    /** The files of a commit, without links and libraries. */
    private final class CommitTree implements SourceTree {
        private final ObjectId id;
        private final SortedMap<String, Optional<ObjectId>> blobs;
        private final boolean withJars;

        CommitTree(ObjectId id, GitHistory.Tree tree, boolean withJars) {
            this.id = id;
            this.blobs = tree.blobs();
            this.withJars = withJars;
            tree.submodules()
                    .forEach(path -> absentByTree.putIfAbsent(id, "the files of the submodule " + Harmless.name(path)));
        }

        @Override
        public List<String> files() throws IOException {
            List<String> files = new ArrayList<>();
            for (String path : blobs.keySet()) {
                if (blobs.get(path).isPresent() && FileKinds.isAuthored(path) && !isLibrary(path)) {
                    files.add(path);
                }
            }
            return files;
        }

        private boolean isLibrary(String path) throws IOException {
            return path.endsWith(".jar")
                    && (!withJars
                            || FileKinds.isLibrary(
                                    path, git.sizeOf(blobs.get(path).orElseThrow())));
        }

        @Override
        public byte[] read(String path, int bytesMax) throws IOException {
            ObjectId blob = blobs.get(path).orElseThrow();
            byte[] bytes = git.firstBytes(blob, bytesMax);
            if (FileKinds.isJava(path) && Arrays.mismatch(LFS_POINTER, bytes) == LFS_POINTER.length) {
                absentByTree.putIfAbsent(id, Harmless.name(path) + ", which is stored in Git LFS");
            }
            if (FileKinds.isArchive(path)) {
                git.charge(WORK_PER_ARCHIVE);
            } else if (parsed.add(blob)) {
                git.charge((long) WORK_PER_NEW_BYTE * bytes.length);
            }
            return bytes;
        }
    }
}
