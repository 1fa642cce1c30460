package gossipkit.grading.core.submission;

import com.sun.source.tree.CompilationUnitTree;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.linking.ImportedClasses;
import java.util.List;

/** The packages that a subject may lie in, and which one it does. */
final class SubjectPackage {

    private static final String OF_LEARNERS = "gossipkit.exercise.";
    private static final String OF_REFERENCES = "gossipkit.solution.";

    private SubjectPackage() {}

    /** The package of the learner's class. */
    static String ofLearners(Lab lab) {
        return OF_LEARNERS + lab;
    }

    /** The simple names of the classes that a learner's tests find in that package. */
    static List<String> classesOf(Lab lab) {
        return lab.isImported()
                ? ImportedClasses.of(lab).apiNames()
                : List.of(lab.exercise().className());
    }

    /** Whether the class of that lab may lie in that package. */
    static boolean isAccepted(Lab lab, String packageName) {
        return packageName.equals(ofLearners(lab)) || packageName.equals(OF_REFERENCES + lab);
    }

    /** Whether a package belongs to the JDK or to the kit, and so is never taken from a submission. */
    static boolean isProvided(String packageName) {
        String prefix = packageName + ".";
        return prefix.startsWith("java.")
                || prefix.startsWith("gossipkit.")
                        && !prefix.startsWith(OF_LEARNERS)
                        && !prefix.startsWith(OF_REFERENCES);
    }

    /**
     * The package of the lab's class.
     *
     * @throws Ungradable if the class of the lab is in none of those accepted, or another file neither in the same nor below it
     */
    static String of(SubjectSources subject, Iterable<? extends CompilationUnitTree> units) throws Ungradable {
        String expected = expected(subject, units);
        for (CompilationUnitTree unit : units) {
            if (!(packageOf(unit) + ".").startsWith(expected + ".")) {
                throw wrong(subject.name(), unit, expected);
            }
        }
        return expected;
    }

    private static String expected(SubjectSources subject, Iterable<? extends CompilationUnitTree> units)
            throws Ungradable {
        for (CompilationUnitTree unit : units) {
            if (fileOf(unit).equals(subject.lab().exercise().file())) {
                String found = packageOf(unit);
                if (!isAccepted(subject.lab(), found)) {
                    throw wrong(subject.name(), unit, ofLearners(subject.lab()));
                }
                return found;
            }
        }
        throw new IllegalArgumentException("no " + subject.lab().exercise().file() + " among the sources");
    }

    private static Ungradable wrong(String subject, CompilationUnitTree unit, String expected) {
        String found = packageOf(unit);
        String mistake = found.isEmpty()
                ? " names no package: begin it with \"package " + expected + ";\""
                : " is in package " + found + ", not " + expected;
        return new Ungradable(Verdict.NOT_FOUND, subject, fileOf(unit) + mistake);
    }

    private static String packageOf(CompilationUnitTree unit) {
        return unit.getPackageName() == null ? "" : unit.getPackageName().toString();
    }

    private static String fileOf(CompilationUnitTree unit) {
        // By name: javac wraps the files that it was given.
        return unit.getSourceFile().getName().substring(1);
    }
}
