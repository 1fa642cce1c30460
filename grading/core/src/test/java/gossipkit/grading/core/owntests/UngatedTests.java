package gossipkit.grading.core.owntests;

import gossipkit.grading.core.compiler.Ungated;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.sandbox.IsolatedTests;
import gossipkit.grading.core.sandbox.TestProcess;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;

/** Runs tests that the gate would stop, to see what holds if it once did not. */
public final class UngatedTests {

    private UngatedTests() {}

    /** What comes of them, whatever they use. */
    public static TestResults run(SubjectSources tests, TestBench bench, IsolatedTests isolated) throws Ungradable {
        try (TestProcess process = isolated.newProcess(tests.lab())) {
            return TestRunner.run(tests, Ungated.compileTests(tests), () -> bench, 1, process, Progress.NONE);
        }
    }
}
