/**
 * Fetches the learners' repositories with the user's git, and records each look at them. {@code UserGit} and {@code
 * ParallelJobs} run git unattended on many repositories, and know nothing of looks. {@code Collector} has a whole run
 * of {@code collect}, and {@code Returner} one of {@code return}, which pushes reports to the same repositories.
 */
package gossipkit.grading.instructor.collect;
