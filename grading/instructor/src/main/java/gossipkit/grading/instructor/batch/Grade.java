package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Verdict;

/**
 * What became of a submission in a batch.
 *
 * @param passed whether its code passed; false in a batch of tests
 */
public record Grade(String name, Verdict verdict, boolean passed) {}
