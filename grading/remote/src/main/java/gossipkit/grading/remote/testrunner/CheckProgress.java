package gossipkit.grading.remote.testrunner;

import java.util.Optional;

/**
 * A check has its turn, or has ended. It may have several turns: JUnit 4 runs all methods for one row, then for the next.
 *
 * @param index its place in the list of requests
 * @param answer empty when a turn begins
 */
public record CheckProgress(int index, Optional<CheckAnswer> answer) {}
