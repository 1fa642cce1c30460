package gossipkit.grading.instructor.publish;

import gossipkit.grading.cli.StarterChanges;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Updates an existing handout. It commits the new files on top of the kit's last commit, and merges that into the
 * current branch. So git keeps the instructor's changes, and learners can pull.
 */
public final class HandoutUpdate {

    private final HandoutRepository repository;
    private final Git git;

    /**
     * @param commit the new head of the branch; empty if the handout was up to date
     * @param kept the learners' files of which this kit has another version
     */
    public record Result(Optional<String> commit, int changed, List<String> kept) {}

    HandoutUpdate(HandoutRepository repository) {
        this.repository = repository;
        this.git = repository.git();
    }

    /**
     * Commits the files of a new handout, except those that learners edit. Changes nothing if it fails.
     *
     * @param files by path; on return, only the learners' files are left in this map
     * @param starters the paths of the files that learners edit in teachers' projects
     */
    Result commit(SortedMap<String, byte[]> files, List<String> starters, List<Lab> allLabs) throws IOException {
        try (TemporaryFolder scratch = TemporaryFolder.create("handout")) {
            Path tree = scratch.path().resolve("tree");
            Git staging = git.checkOut(repository.base(), tree);
            SortedMap<String, byte[]> kitFiles = new TreeMap<>(files);
            kitFiles.keySet()
                    .removeIf(path -> repository.isLearnerOwned(path)
                            || starters.contains(path) && repository.hasStarterLike(path));
            replaceKitFiles(tree, kitFiles);
            // Learners keep the starters that they got, so the checksums are of those, and not of the kit's new ones.
            new StarterChanges(new KitFolder(tree)).writeChecksums(allLabs);
            kitFiles.keySet().forEach(files::remove);
            List<String> kept = differingPaths(tree, files);
            String head = git.run("rev-parse", "HEAD");
            // Otherwise the merge renews them, because the instructor may have added or edited one since.
            if (head.equals(repository.base())) {
                Platform.renewWorkflows(tree);
            }
            staging.addAll(Handout.executables(kitFiles));
            String treeId = staging.run("write-tree");
            int changed = git.paths("diff-tree", "-r", "--name-only", "-z", repository.base(), treeId)
                    .size();
            if (changed == 0) {
                return new Result(Optional.empty(), 0, kept);
            }
            String update = git.run("commit-tree", "-p", repository.base(), "-m", message(allLabs), treeId);
            String merged = head.equals(repository.base()) ? update : merge(head, update, scratch.path());
            repository.fastForward().run(head, merged);
            return new Result(Optional.of(merged), changed, kept);
        }
    }

    private void replaceKitFiles(Path tree, SortedMap<String, byte[]> files) throws IOException {
        for (String path : git.filesOf(repository.base())) {
            if (!repository.isLearnerOwned(path) && repository.isRemovable(path)) {
                Files.delete(tree.resolve(path));
            }
        }
        Handout.write(files, tree);
    }

    /** The learners' files that were left as they are, although the kit has another version. */
    private static List<String> differingPaths(Path tree, SortedMap<String, byte[]> files) throws IOException {
        SortedMap<String, byte[]> differing = new TreeMap<>(files);
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Path old = tree.resolve(file.getKey());
            if (Files.exists(old)
                    && TextFile.contentOf(old)
                            .lines()
                            .toList()
                            .equals(TextFile.decode(file.getValue()).lines().toList())) {
                differing.remove(file.getKey());
            }
        }
        return List.copyOf(differing.keySet());
    }

    private String message(List<Lab> allLabs) {
        String added = allLabs.stream()
                .filter(lab -> !repository.labs().contains(lab))
                .map(Lab::id)
                .collect(Collectors.joining(", "));
        return (repository.places().isEmpty() ? "Update to Gossip Kit " + KitVersion.text() : "Update the handout")
                + (added.isEmpty() ? "" : " and add " + added);
    }

    /** Returns the merge commit. It is made in a scratch folder, so that a conflict never shows in the handout. */
    private String merge(String head, String update, Path scratch) throws IOException {
        Git copy = git.checkOut(head, scratch.resolve("merge"));
        Program.Result merge = copy.attempt("merge-recursive", repository.base(), "--", head, update);
        if (!merge.succeeded()) {
            List<String> conflicts = copy.paths("diff", "--name-only", "--diff-filter=U", "-z");
            throw repository.refusal(
                    conflicts.isEmpty()
                            ? "git says: " + merge.output().replaceAll("\\s+", " ")
                            : "your own commits and the new kit both change " + String.join(", ", conflicts)
                                    + ". Run git merge " + update + " there, resolve the conflicts, and commit");
        }
        Platform.renewWorkflows(copy.folder()).forEach(path -> copy.run("update-index", "--", path));
        String message =
                repository.places().isEmpty() ? "Merge Gossip Kit " + KitVersion.text() : "Merge the updated handout";
        return git.run("commit-tree", "-p", head, "-p", update, "-m", message, copy.run("write-tree"));
    }
}
