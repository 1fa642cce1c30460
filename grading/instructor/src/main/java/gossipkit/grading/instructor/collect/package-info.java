/**
 * Fetches the learners' repositories with the user's git, and records each look at them. {@code UserGit} and {@code
 * ParallelJobs} run git unattended on many repositories, and know nothing of looks. {@code Collector} has the whole run.
 */
package gossipkit.grading.instructor.collect;
