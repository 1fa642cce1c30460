package gossipkit.grading.core.owntests;

import gossipkit.grading.core.submission.LeftOut;
import java.util.List;

/**
 * What came of all tests of one learner.
 *
 * @param tests those that have run, by name
 * @param leftOut the others, and further code that is not graded, as they stand in the sources
 * @param remarks on the sources, in sentences
 * @param unrelated the names of the tests that never use the lab's classes, and the places of code that only they use
 */
public record TestResults(List<OwnTest> tests, List<LeftOut> leftOut, List<String> remarks, List<String> unrelated) {

    /** The results of a submission whose tests could not be graded. */
    public static final TestResults NONE = new TestResults(List.of(), List.of(), List.of());

    /** Copies the lists. Older cached grades lack the last two. */
    public TestResults {
        tests = List.copyOf(tests);
        leftOut = List.copyOf(leftOut);
        remarks = remarks == null ? List.of() : List.copyOf(remarks);
        unrelated = unrelated == null ? List.of() : List.copyOf(unrelated);
    }

    /** Results in which everything belongs to the lab. */
    public TestResults(List<OwnTest> tests, List<LeftOut> leftOut, List<String> remarks) {
        this(tests, leftOut, remarks, List.of());
    }

    /** These results without what never uses the lab's classes, and so cannot have cost points. */
    public TestResults ofLab() {
        return new TestResults(
                tests.stream().filter(test -> !unrelated.contains(test.name())).toList(),
                leftOut.stream()
                        .filter(one -> !unrelated.contains(one.testOrPlace()))
                        .toList(),
                remarks);
    }

    /** Whether a test kills the mutant with that name. */
    public boolean kills(String mutant) {
        return tests.stream().anyMatch(test -> test.kills().contains(mutant));
    }

    /** How many tests are left out. */
    public long testsLeftOut() {
        return leftOut.stream().filter(one -> one.test().isPresent()).count();
    }
}
