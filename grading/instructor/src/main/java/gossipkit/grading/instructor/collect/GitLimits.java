package gossipkit.grading.instructor.collect;

import java.time.Duration;

/**
 * When a git command is killed. Time in which the machine sleeps does not count.
 *
 * @param silence how long it may go without receiving or printing anything
 * @param total how long it may take, for a server that trickles for ever
 * @param outputBytes how much it may print. Learners decide how long the list of their branches is
 */
record GitLimits(Duration silence, Duration total, long outputBytes) {

    static final GitLimits DEFAULT = new GitLimits(Duration.ofSeconds(60), Duration.ofMinutes(15), 2_000_000);
}
