package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.search.Submission;
import java.time.LocalDateTime;
import java.util.Optional;
import java.util.regex.Matcher;

/**
 * What the name of a file or folder in a platform's download says.
 *
 * @param submission the name for all files of this learner; it stays the same when they are handed in again
 * @param learner the part that names a learner or a team
 * @param id the platform's number of the learner or the team, if a roster may have it
 * @param file what the learner called the file; empty for a folder with all files
 */
public record DownloadName(
        LearningPlatform platform,
        String submission,
        String learner,
        Optional<String> id,
        Optional<String> file,
        Attempt attempt) {

    /**
     * When a file was handed in.
     *
     * @param upload a number that grows with each file; may be empty
     * @param time is the same for all files of an attempt
     */
    public record Attempt(String upload, Optional<LocalDateTime> time, boolean late) {
        static final Attempt UNKNOWN = new Attempt("", Optional.empty(), false);
    }

    /** From a match with the groups {@code name}, {@code id} and {@code file}. */
    static DownloadName of(LearningPlatform platform, Matcher parts, Attempt attempt) {
        String learner = parts.group("name");
        Optional<String> id = Optional.ofNullable(parts.group("id"));
        String submission = learner + id.map("_"::concat).orElse("");
        return new DownloadName(platform, submission, learner, id, Optional.ofNullable(parts.group("file")), attempt);
    }

    /** The name of a submission without the platform's number. */
    public static String learnerOf(Submission submission) {
        String name = submission.name();
        return submission.learnerId().isPresent() ? name.substring(0, name.lastIndexOf('_')) : name;
    }

    /** The platform's number of the file; may be empty. */
    public String upload() {
        return attempt.upload;
    }
}
