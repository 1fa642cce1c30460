package gossipkit.grading.gradebook.ledger;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the kit knows of how a submission came to be. */
public sealed interface History {

    /**
     * An upload, or a plain folder.
     *
     * @param attempts the oldest first; empty if the download has no times
     * @param isFlaggedLate empty if the platform has no such flags
     */
    record Uploads(List<HandIn> attempts, Optional<Boolean> isFlaggedLate) implements History {}

    /**
     * The versions of a clone that may matter.
     *
     * @param newest has the code that the learner wrote last, however late that was
     * @param alsoIn the names of the authors' other clones that have this code too
     * @param blindSpot why the learner may have work that the clone does not show
     */
    record Commits(List<Version> versions, Version newest, Set<String> alsoIn, Optional<Notice> blindSpot)
            implements History {

        public boolean hasWork() {
            return versions.stream().anyMatch(Version::hasWork);
        }
    }

    /**
     * A clone whose commits cannot be used. The files in its folder count, unless the submission has a defect.
     *
     * @param lacksWork whether nothing in it can count: it is empty, or lacks the commit that the instructor has named
     */
    record Unusable(String cause, boolean lacksWork) implements History {}
}
