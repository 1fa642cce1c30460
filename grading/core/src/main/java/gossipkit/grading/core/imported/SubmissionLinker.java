package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.ProjectOutline;
import gossipkit.grading.core.linking.Instrumentation;
import gossipkit.grading.core.linking.JdkSimulation;
import gossipkit.grading.remote.testrunner.LinkedClasses;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Prepares the classes of a submission for an imported lab to share a class loader with tests. */
public final class SubmissionLinker {

    private SubmissionLinker() {}

    /** Adds step counting to gated or trusted classes, and the library classes that they or the tests use. */
    public static LinkedClasses link(Lab lab, Map<String, byte[]> own, Map<String, byte[]> tests) {
        SortedMap<String, byte[]> classes = LabLibraries.of(lab).runnableFor(own);
        classes.putAll(LabLibraries.of(lab).runnableFor(tests));
        JdkSimulation simulated = SimulatedEffects.of(lab).ofSubmissions();
        own.forEach((name, bytes) -> classes.put(name, Instrumentation.counted(simulated.in(bytes))));
        ProjectOutline outline = lab.project().outline();
        int limitFactor = lab.limitFactor();
        return new LinkedClasses(classes, outline.required(), outline.given(), limitFactor, lab.locale());
    }

    /** Gives another name to each top-level class whose name is taken, unless the lab asks for that class. */
    public static SortedMap<String, byte[]> withFreeNames(
            Lab lab, SortedMap<String, byte[]> classes, Predicate<String> isTaken) {
        Set<String> declared =
                classes.keySet().stream().map(ClassFiles::topLevel).collect(Collectors.toCollection(TreeSet::new));
        Map<String, String> names = new HashMap<>();
        for (String name : List.copyOf(declared)) {
            if (!lab.project().outline().types().contains(name) && isTaken.test(name)) {
                String newName = name;
                while (isTaken.test(newName) || !declared.add(newName)) {
                    newName += "_";
                }
                names.put(name, newName);
            }
        }
        return names.isEmpty() ? classes : ClassFiles.renamed(classes, name -> names.getOrDefault(name, name));
    }
}
