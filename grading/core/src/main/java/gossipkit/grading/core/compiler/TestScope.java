package gossipkit.grading.core.compiler;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.linking.JdkSimulation;
import gossipkit.grading.remote.testrunner.Trap;
import gossipkit.tests.purity.Gate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** What a learner's own tests may use of their lab. The defaults are those of a built-in lab. */
public interface TestScope {

    Lab lab();

    /** The sources that are compiled with the tests, in place of the class under test. */
    default Map<String, String> standIns() {
        // The double slash prevents a clash with the path of a learner's file.
        return Map.of("kit//" + lab().exercise().file(), LabClassStub.source(lab()));
    }

    /** The name of the API that tests may call, for error messages. */
    default String nameOfApi() {
        return lab().exercise().type().getSimpleName();
    }

    default boolean isOfLibrary(String type) {
        return false;
    }

    /** Rewrites a test class to use simulated effects, such as the clock. */
    default byte[] simulated(byte[] classFile) {
        return JdkSimulation.CLOCK.in(classFile);
    }

    default Gate gate() {
        List<String> types = new ArrayList<>(JdkSimulation.CLOCK.types());
        types.add(OwnTestsCompiler.classUnderTest(lab()));
        return JdkSimulation.CLOCK.allowedBy(Gate.forTests(lab().vocabulary(), types, Trap.class));
    }

    /** The lab's classes that the gate must see with the tests, only to know what they declare and inherit. */
    default SortedMap<String, byte[]> classesBeside(Map<String, byte[]> tests) {
        return new TreeMap<>();
    }
}
