package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.compiler.TestScope;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.linking.JdkSimulation;
import gossipkit.grading.remote.testrunner.Trap;
import gossipkit.tests.purity.Gate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** What a learner's own tests may use in an imported lab: its classes, its libraries and its simulated I/O. */
record ImportedTestScope(Lab lab) implements TestScope {

    @Override
    public Map<String, String> standIns() {
        return Map.of();
    }

    @Override
    public String nameOfApi() {
        return "the starter";
    }

    @Override
    public boolean isOfLibrary(String type) {
        return LabLibraries.ofOwnTests(lab).has(type)
                || lab.project()
                                .libraryLoader()
                                .getResource(ClassFiles.topLevel(type).replace('.', '/') + ".class")
                        != null;
    }

    @Override
    public byte[] simulated(byte[] classFile) {
        return JdkSimulation.STREAMS.in(SimulatedEffects.of(lab).ofTests().in(classFile));
    }

    @Override
    public Gate gate() {
        JdkSimulation testSimulation = SimulatedEffects.of(lab).ofTests();
        List<String> types = new ArrayList<>(JdkSimulation.STREAMS.types());
        types.addAll(lab.project().outline().types());
        types.addAll(testSimulation.types());
        if (testSimulation == JdkSimulation.FILES) {
            types.add(JunitFileRedirect.FOLDER_RULE);
        }
        return testSimulation.allowedBy(Gate.forTests(lab.vocabulary(), types, Trap.class));
    }

    @Override
    public SortedMap<String, byte[]> classesBeside(Map<String, byte[]> tests) {
        SortedMap<String, byte[]> classes =
                SubmissionLinker.withFreeNames(lab, lab.project().declarations(), tests::containsKey);
        JdkSimulation simulated = SimulatedEffects.of(lab).ofSubmissions();
        classes.replaceAll((name, bytes) -> simulated.in(bytes));
        classes.putAll(LabLibraries.of(lab).gatedFor(classes));
        classes.putAll(LabLibraries.ofOwnTests(lab).gatedFor(tests));
        return classes;
    }
}
