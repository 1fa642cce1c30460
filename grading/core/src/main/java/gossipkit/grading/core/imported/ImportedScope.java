package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.compiler.TestScope;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.linking.Simulated;
import gossipkit.grading.remote.testrunner.Trap;
import gossipkit.tests.purity.Gate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** What a learner's own tests may use in an imported lab: its classes, its libraries and its simulated I/O. */
record ImportedScope(Lab lab) implements TestScope {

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
        return Libraries.ofOwnTests(lab).has(type)
                || lab.project()
                                .libraryLoader()
                                .getResource(ClassFiles.topLevel(type).replace('.', '/') + ".class")
                        != null;
    }

    @Override
    public byte[] simulated(byte[] classFile) {
        return Simulated.STREAMS.in(Effects.of(lab).ofTests().in(classFile));
    }

    @Override
    public Gate gate() {
        Simulated ofTeacher = Effects.of(lab).ofTests();
        List<String> types = new ArrayList<>(Simulated.STREAMS.types());
        types.addAll(lab.project().outline().types());
        types.addAll(ofTeacher.types());
        if (ofTeacher == Simulated.FILES) {
            types.add(JunitFiles.FOLDER_RULE);
        }
        return ofTeacher.allowedBy(Gate.forTests(lab.vocabulary(), types, Trap.class));
    }

    @Override
    public SortedMap<String, byte[]> classesBeside(Map<String, byte[]> tests) {
        SortedMap<String, byte[]> classes =
                Linker.withFreeNames(lab, lab.project().declarations(), tests::containsKey);
        Simulated simulated = Effects.of(lab).ofSubmissions();
        classes.replaceAll((name, bytes) -> simulated.in(bytes));
        classes.putAll(Libraries.of(lab).gatedFor(classes));
        classes.putAll(Libraries.ofOwnTests(lab).gatedFor(tests));
        return classes;
    }
}
