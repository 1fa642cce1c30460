package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.core.search.Submission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Tells whether a submission is a git clone, and finds the folder of its repository. */
public final class CloneFolder {

    private CloneFolder() {}

    /**
     * Picks the lab's clone in a folder that holds only clones, such as RepoBee's {@code TEAM/TEAM-ASSIGNMENT}. Among
     * several, picks the only clone named after the lab, or else the only clone with the lab's code.
     */
    public static Optional<Clone> inside(Submission one, String lab, GradedCodeHasher code) {
        if (!isFolder(one) || isClone(one)) {
            return Optional.empty();
        }
        List<Submission> clones;
        try {
            clones = PathOrder.list(
                            one.path(), entry -> !entry.getFileName().toString().startsWith("."))
                    .stream()
                    .map(entry -> one.withUploads(Map.of(entry.getFileName().toString(), entry)))
                    .toList();
        } catch (IOException reportedWhenItIsGraded) {
            return Optional.empty();
        }
        if (!clones.stream().allMatch(CloneFolder::isClone)) {
            return Optional.empty();
        }
        return onlyMatch(clones, any -> true)
                .or(() -> onlyMatch(clones, clone -> clone.uploads().firstKey().endsWith("-" + lab)))
                .or(() -> onlyMatch(clones, clone -> !code.hashOf(clone).equals(GradedCodeHasher.NONE)))
                .map(Clone::of);
    }

    private static Optional<Submission> onlyMatch(List<Submission> clones, Predicate<Submission> fits) {
        List<Submission> found = clones.stream().filter(fits).limit(2).toList();
        return found.stream().findFirst().filter(any -> found.size() == 1);
    }

    static boolean isClone(Submission one) {
        return isFolder(one) && Files.exists(one.path().resolve(".git"), LinkOption.NOFOLLOW_LINKS) || isBare(one);
    }

    /** Whether the submission has no working tree, as after {@code --bare} or {@code --no-checkout}. */
    static boolean isBare(Submission one) {
        Path git = gitFolderOf(one.path());
        return isFolder(one)
                && Files.isRegularFile(git.resolve("HEAD"))
                && Files.isDirectory(git.resolve("objects"))
                && (git.equals(one.path()) || Arrays.equals(one.path().toFile().list(), new String[] {".git"}));
    }

    private static boolean isFolder(Submission one) {
        return one.uploads().size() == 1 && Files.isDirectory(one.path(), LinkOption.NOFOLLOW_LINKS);
    }

    static Path gitFolderOf(Path folder) {
        Path inside = folder.resolve(".git");
        return Files.exists(inside, LinkOption.NOFOLLOW_LINKS) ? inside : folder;
    }
}
