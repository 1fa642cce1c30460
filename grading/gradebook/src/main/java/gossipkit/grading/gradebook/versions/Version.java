package gossipkit.grading.gradebook.versions;

import gossipkit.grading.core.search.Submission;
import java.time.LocalDateTime;
import java.util.Optional;

/**
 * One state of a clone's code that may count for its authors. It is a commit, or the files in the folder.
 *
 * @param code the files, with a name of their own under which the gradebook stores their scores
 * @param label says which commit this is, and why it is considered
 * @param time when it was handed in; empty if the lab has no deadline
 * @param listedDay the late day that must be accepted for it to count. Code that is committed again keeps its lateDays
 * @param hasWork false for the untouched starter, and if the lab's code is missing
 * @param doubt why the kit cannot tell whether this version counts, and what the instructor can do
 */
public record Version(
        Submission code,
        String label,
        Optional<LocalDateTime> time,
        long lateDays,
        long listedDay,
        boolean hasWork,
        Optional<Doubt> doubt) {}
