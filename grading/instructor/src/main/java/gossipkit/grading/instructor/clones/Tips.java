package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.base.Harmless;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Where the lines of a clone's history end. One branch is graded: the default one, unless the instructor names another. */
interface Tips {

    String FORMER_TIP = "no longer on a branch, as after a forced push";

    /** The tip of the graded branch. */
    Commit head() throws IOException;

    /** The tips that the graded branch may have had at that time or later, the newest first. None contains another. */
    default List<Commit> headsFrom(Instant time) throws IOException {
        return List.of(head());
    }

    /** Each present or former tip of any branch, with a phrase that says where it is. */
    Map<Commit, String> places() throws IOException;

    /** Empty if there is no such branch. */
    Optional<Tips> ofBranch(String name) throws IOException;

    Optional<Commit> tagged(String name) throws IOException;

    /** Whether the instructor has checked out a single commit, and so has decided against later work. */
    default boolean isDetached() throws IOException {
        return false;
    }

    static String onBranch(String name) {
        return "on the branch " + Harmless.name(name);
    }
}
