package gossipkit.grading.core.submission;

import com.sun.source.tree.CompilationUnitTree;
import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.LabName;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The packages that a subject may lie in, and which one it does. */
public final class SubjectPackage {

    private static final String OF_LEARNERS = "gossipkit.exercise.";
    private static final String OF_REFERENCES = "gossipkit.solution.";

    private SubjectPackage() {}

    /** The package of the learner's class. */
    public static String ofLearners(Lab lab) {
        return OF_LEARNERS + LabName.inJava(lab.id());
    }

    /** Whether that is the package of the learner's class in any lab, or below it. */
    public static boolean isOfLearners(String packageName) {
        return packageName.startsWith(OF_LEARNERS);
    }

    /** The kit's package for the reference. */
    public static String ofReference(Lab lab) {
        return OF_REFERENCES + LabName.inJava(lab.id());
    }

    /** The package that messages recommend for a learner's tests. */
    public static String ofTests(Lab lab) {
        String main = lab.project().outline().mainPackage();
        return main.isEmpty() ? ofLearners(lab) : main;
    }

    /** Whether the lab is a teacher's project with classes or visible tests in that package, or above it. */
    public static boolean isOfProject(Lab lab, String packageName) {
        return !isProvided(packageName)
                && Stream.concat(
                                lab.project().outline().types().stream().map(ClassFiles::packageName),
                                lab.project().tests(false).values().stream()
                                        .map(text -> SourceOutline.of(text).packageName()))
                        .anyMatch(own -> (packageName + ".").startsWith(own + "."));
    }

    /** The simple names of the classes that a learner's tests find in that package. */
    public static List<String> classesOf(Lab lab) {
        return Stream.concat(Stream.of(lab.exercise().className()), lab.project().outline().types().stream())
                .map(ClassFiles::simpleName)
                .toList();
    }

    /** The full names of all top-level classes of the lab that a learner's tests can use. */
    public static List<String> usableByTests(Lab lab) {
        Stream<String> declared = lab.project().declarations().keySet().stream().map(ClassFiles::topLevel);
        return Stream.concat(Stream.of(ofLearners(lab) + "." + lab.exercise().className()), declared)
                .distinct()
                .toList();
    }

    /** Whether that is the kit's package for the learner's class, or for the reference. */
    public static boolean isAccepted(Lab lab, String packageName) {

        return packageName.equals(ofLearners(lab)) || packageName.equals(ofReference(lab));
    }

    /** Whether a package belongs to the JDK or to the kit, and so is never taken from a submission. */
    public static boolean isProvided(String packageName) {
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
    public static String of(SubjectSources subject, Iterable<? extends CompilationUnitTree> units) throws Ungradable {
        Map<String, String> packages = new TreeMap<>();
        // By name: javac wraps the files that it was given.
        units.forEach(unit ->
                packages.put(unit.getSourceFile().getName().substring(1), Objects.toString(unit.getPackageName(), "")));
        String main = subject.lab().exercise().file();
        String expected = packages.get(main);
        if (expected == null) {
            throw new IllegalArgumentException("no " + main + " among the sources");
        }
        if (!isAccepted(subject.lab(), expected)) {
            throw wrong(subject.name(), main, expected, ofLearners(subject.lab()));
        }
        for (Map.Entry<String, String> file : packages.entrySet()) {
            if (!(file.getValue() + ".").startsWith(expected + ".")) {
                throw wrong(subject.name(), file.getKey(), file.getValue(), expected);
            }
        }
        return expected;
    }

    private static Ungradable wrong(String subject, String file, String found, String expected) {
        String mistake = found.isEmpty()
                ? " names no package: begin it with \"package " + expected + ";\""
                : " is in package " + found + ", not " + expected;
        return new Ungradable(Verdict.NOT_FOUND, subject, file + mistake);
    }
}
