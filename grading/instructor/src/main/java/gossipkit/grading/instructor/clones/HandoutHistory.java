package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.gradebook.ledger.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.commons.io.function.IOFunction;

/**
 * {@link Rule#INSTRUCTORS_CODE}: the commits of the handout's repository.
 *
 * @param places where the kit has found that repository, for the screen
 */
public record HandoutHistory(Set<String> ids, Set<Signature> authors, List<String> places) {

    /**
     * Reads the handout that {@code collect} has fetched into the folder of submissions, and those that a course names.
     *
     * @param warnings is told of a handout that cannot be read
     */
    public static HandoutHistory read(Path submissions, List<Path> noted, Consumer<String> warnings) {
        HandoutHistory all = new HandoutHistory(new HashSet<>(), new HashSet<>(), new ArrayList<>());
        CollectedFolder collected = new CollectedFolder(submissions);
        if (!collected.handoutTips().isEmpty()) {
            all.add(
                    collected.sharedRepository(),
                    "the one that collect has fetched",
                    _ -> collected.handoutTips(),
                    warnings);
        }
        for (Path folder : noted) {
            // A learner's clone looks like a handout to handout --update.
            if (!folder.toAbsolutePath()
                    .normalize()
                    .startsWith(submissions.toAbsolutePath().normalize())) {
                all.add(CloneFolder.gitFolderOf(folder), folder.toString(), HandoutHistory::ownTips, warnings);
            }
        }
        return all;
    }

    /** Other remotes and what was merely fetched may be a learner's repository that the instructor has looked at. */
    private static List<String> ownTips(GitHistory git) throws IOException {
        Map<String, String> refs = git.refs().all();
        refs.keySet().removeIf(name -> !name.matches("refs/(heads|remotes/origin)/.*"));
        return List.copyOf(refs.values());
    }

    private void add(
            Path gitFolder, String place, IOFunction<GitHistory, List<String>> tips, Consumer<String> warnings) {
        String unknown = "your handout (" + place + ") is left out, so its commits may look like a learner's: ";
        if (!Files.isDirectory(gitFolder.resolve("objects"))) {
            warnings.accept(
                    unknown + "there is no git repository. Correct " + CourseFolder.HANDOUTS + " in your course");
            return;
        }
        try (GitHistory git = new GitHistory(gitFolder, List.of())) {
            List<Commit> found = new ArrayList<>();
            for (String id : tips.apply(git)) {
                git.find(id).ifPresent(found::add);
            }
            for (Commit commit : git.ancestorsOf(found)) {
                ids.add(commit.id().name());
                if (commit.isEdit()) {
                    authors.add(commit.author());
                }
            }
            places.add(place);
        } catch (IOException e) {
            warnings.accept(unknown + e.getMessage());
        }
    }

    boolean isKnown() {
        return !ids.isEmpty();
    }

    /** The kit's own commits are the handout's, even if its repository is not known. */
    boolean has(Commit commit) {
        return commit.isByKitAlone() || ids.contains(commit.id().name());
    }
}
