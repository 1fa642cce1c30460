package gossipkit.grading.core.owntests;

import gossipkit.grading.core.submission.UngradedCode;
import java.util.List;

/**
 * The results of all of one learner's own tests.
 *
 * @param tests the tests that have run, sorted by name
 * @param leftOut the tests and other code that are not graded, in source order
 * @param unrelated the names of the tests that never use the lab's classes, and the places of code that only they use
 */
public record TestResults(
        List<OwnTestResult> tests, List<UngradedCode> leftOut, List<String> remarks, List<String> unrelated) {

    /** The results of a submission whose tests could not be graded. */
    public static final TestResults NONE = new TestResults(List.of(), List.of(), List.of());

    public TestResults {
        tests = List.copyOf(tests);
        leftOut = List.copyOf(leftOut);
        remarks = List.copyOf(remarks);
        unrelated = List.copyOf(unrelated);
    }

    public TestResults(List<OwnTestResult> tests, List<UngradedCode> leftOut, List<String> remarks) {
        this(tests, leftOut, remarks, List.of());
    }

    /** These results without the unrelated tests and code, which cannot have cost points. */
    public TestResults ofLab() {
        return new TestResults(
                tests.stream().filter(test -> !unrelated.contains(test.name())).toList(),
                leftOut.stream()
                        .filter(one -> !unrelated.contains(one.testOrPlace()))
                        .toList(),
                remarks);
    }

    public boolean kills(String mutant) {
        return tests.stream().anyMatch(test -> test.kills().contains(mutant));
    }

    public long testsLeftOut() {
        return leftOut.stream().filter(one -> one.test().isPresent()).count();
    }
}
