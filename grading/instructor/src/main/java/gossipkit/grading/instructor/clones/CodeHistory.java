package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.archive.FileKinds;
import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.core.search.SourceTree;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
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

    private final GitHistory git;
    private final GradedCodeHasher code;
    private final Map<ObjectId, String> hashByTree = new HashMap<>();
    private final Map<Commit, Commit> origins = new HashMap<>();
    private final Map<Commit, Boolean> workByCommit = new HashMap<>();
    private final Set<ObjectId> parsed = new HashSet<>();

    CodeHistory(GitHistory git, GradedCodeHasher code) {
        this.git = git;
        this.code = code;
    }

    String codeOf(Commit commit) throws IOException {
        if (!hashByTree.containsKey(commit.tree())) {
            hashByTree.put(commit.tree(), code.hashOf(commit.id().name(), new CommitTree(git.filesOf(commit))));
        }
        return hashByTree.get(commit.tree());
    }

    /** False if the commit lacks the lab's code, or has the code that the kit or a template began with. */
    boolean hasWork(Commit commit) throws IOException {
        if (!workByCommit.containsKey(commit)) {
            boolean isBegun = code.isBegun(commit.id().name(), new CommitTree(git.filesOf(commit)));
            workByCommit.put(commit, isBegun && !isHandedOut(commit));
        }
        return workByCommit.get(commit);
    }

    /** Whether the kit alone made the code. Its update of a given file in a learner's repository keeps the work. */
    boolean isHandedOut(Commit commit) throws IOException {
        return ancestorsOf(originOf(commit)).stream().allMatch(Commit::isByKit);
    }

    /**
     * Finds the commit that dates the code with that hash: the newest before {@code end}, or else the earliest. Any
     * commit before {@code end} is on time, so usually only one has to be read.
     */
    Optional<Commit> handInOf(String hash, Instant end, GitHistory.Condition mayBeGraded) throws IOException {
        List<Commit> all = new ArrayList<>(ancestorsOf(git.head()));
        all.sort(Comparator.comparing((Commit commit) -> !commit.time().isBefore(end))
                .thenComparing(commit -> Duration.between(end, commit.time()).abs())
                // A handout update has its parent's time, so the learner's commit goes first.
                .thenComparing(Commit::isByKit));
        for (Commit commit : all) {
            if (codeOf(commit).equals(hash) && mayBeGraded.test(commit)) {
                return Optional.of(commit);
            }
        }
        return Optional.empty();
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

    /** Whether a source or an archive differs from that of each parent. Reads no file's content. */
    boolean touchesSources(Commit commit) throws IOException {
        for (Commit parent : git.parentsOf(commit)) {
            if (sourcesOf(parent).equals(sourcesOf(commit))) {
                return false;
            }
        }
        return true;
    }

    private Map<String, Optional<ObjectId>> sourcesOf(Commit commit) throws IOException {
        Map<String, Optional<ObjectId>> files = git.filesOf(commit);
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
        private final SortedMap<String, Optional<ObjectId>> blobs;

        CommitTree(SortedMap<String, Optional<ObjectId>> blobs) {
            this.blobs = blobs;
        }

        @Override
        public List<String> files() {
            return blobs.keySet().stream()
                    .filter(path -> blobs.get(path).isPresent() && FileKinds.isAuthored(path) && !path.endsWith(".jar"))
                    .toList();
        }

        @Override
        public byte[] read(String path, int bytesMax) throws IOException {
            ObjectId blob = blobs.get(path).orElseThrow();
            byte[] bytes = git.firstBytes(blob, bytesMax);
            if (FileKinds.isArchive(path)) {
                git.charge(WORK_PER_ARCHIVE);
            } else if (parsed.add(blob)) {
                git.charge((long) WORK_PER_NEW_BYTE * bytes.length);
            }
            return bytes;
        }
    }
}
