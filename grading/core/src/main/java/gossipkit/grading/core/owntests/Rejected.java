package gossipkit.grading.core.owntests;

import gossipkit.grading.core.sandbox.TestResult;

/** A test or a row scores nothing, because of its result on the named implementation. */
final class Rejected extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient TestResult result;

    Rejected(String on, TestResult result) {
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
