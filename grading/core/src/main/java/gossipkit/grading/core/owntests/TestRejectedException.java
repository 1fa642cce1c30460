package gossipkit.grading.core.owntests;

import gossipkit.grading.core.sandbox.TestResult;

/** Thrown when a learner's test or row scores nothing, because of its result on the implementation {@link #on()}. */
final class TestRejectedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient TestResult result;

    TestRejectedException(String on, TestResult result) {
        super(on, null, false, false);
        this.result = result;
    }

    String on() {
        return getMessage();
    }

    TestResult result() {
        return result;
    }
}
