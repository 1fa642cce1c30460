package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.search.Submission;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A submission that is a git repository.
 *
 * @param collected what {@code collect} has recorded, if it made this repository
 * @param borrowed the folders of objects that it may use beside its own
 */
public record Clone(Submission submission, Optional<CollectedRepository> collected, List<Path> borrowed) {

    static Clone of(Submission submission) {
        return new Clone(submission, Optional.empty(), List.of());
    }

    /** Empty if that entry of the folder is no repository. */
    public static Optional<Clone> in(Path folder, Submission entry) {
        if (!CloneFolder.isClone(entry)) {
            return Optional.empty();
        }
        CollectedFolder records = new CollectedFolder(folder);
        return Optional.of(records.read(entry.name())
                .map(record -> new Clone(
                        entry,
                        Optional.of(record),
                        List.of(records.sharedRepository().resolve("objects"))))
                .orElse(of(entry)));
    }

    public String name() {
        return submission.name();
    }

    /** Whether {@code collect} has fetched it by the name of a team. */
    public boolean isOfTeam() {
        return collected.filter(CollectedRepository::isOfTeam).isPresent();
    }

    /** Whether files that are checked out are part of the submission. */
    boolean hasFiles() {
        return collected.isEmpty() && !CloneFolder.isBare(submission);
    }

    /** The submission with its newest files, for those who look at no history. */
    public Submission newest() {
        if (hasFiles()) {
            return submission;
        }
        try (GitHistory git = open()) {
            Commit head = tipsIn(git).head();
            return submission.withSnapshot(() -> new Snapshot(open(), head));
        } catch (IOException e) {
            return submission.withDefect(e.getMessage());
        }
    }

    GitHistory open() throws IOException {
        return new GitHistory(CloneFolder.gitFolderOf(submission.path()), borrowed);
    }

    Tips tipsIn(GitHistory git) throws IOException {
        return collected.isPresent() ? new LookTips(git, looks()) : new RefTips(git, git.refs(), Optional.empty());
    }

    Optional<Instant> firstLook() {
        return looks().stream().findFirst().map(Look::first);
    }

    public Optional<Instant> lastLook() {
        return looks().isEmpty()
                ? Optional.empty()
                : Optional.of(looks().getLast().last());
    }

    List<Look> looks() {
        return collected.map(CollectedRepository::looks).orElse(List.of());
    }

    /** The name of one version. No real submission has a slash in its name. */
    String nameOf(String version) {
        return name() + "/" + version;
    }

    /** The reverse of {@link #nameOf}. */
    public static String submissionOf(String version) {
        return version.substring(0, version.indexOf('/'));
    }
}
