package gossipkit.grading.core.submission;

import com.sun.source.tree.CompilationUnitTree;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.net.Address;
import gossipkit.sim.Cluster;
import gossipkit.tests.purity.ForbiddenApi;
import gossipkit.tests.purity.Violation;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Compiles tests against the JDK, the libraries that tests are written with, the vocabulary, the simulator, and a
 * class of their lab of which nothing but its constructor and interface can be seen. Which one they will meet is decided
 * later.
 */
public final class OwnTestsCompiler {

    private static final String PACKAGES = "gossipkit.exercise";

    /** What tests of any lab may use of the kit, beside the lab's vocabulary. */
    private static final List<String> SHARED = List.of(Address.class.getPackageName(), Cluster.class.getPackageName());

    private static final int VIOLATIONS_SHOWN = 10;

    private final Javac javac = new Javac(
            ToolProvider.getSystemJavaCompiler(), "the JDK, JUnit 5, jqwik, AssertJ and the kit's types", "-g");

    /** The full name of the class under test, whatever implementation it is of. */
    public static String classUnderTest(Lab lab) {
        return SubjectPackage.ofLearners(lab) + "." + lab.exercise().className();
    }

    /**
     * The tests' class files.
     *
     * @throws Ungradable if they do not compile, lie in the wrong package, or use what could tell implementations apart
     *     by anything else than what they do
     */
    public CompiledTests compile(SubjectSources sources) throws Ungradable {
        CompiledTests tests = compileAnything(sources);
        requireAllowed(tests, sources.lab());
        return tests;
    }

    /** As {@link #compile}, but for what is forbidden. */
    CompiledTests compileAnything(SubjectSources sources) throws Ungradable {
        Lab lab = sources.lab();
        requireNoProtocol(sources);
        TreeMap<String, String> files = new TreeMap<>(sources.files());
        files.put(lab.exercise().file(), StandIn.source(lab));
        SortedMap<String, byte[]> classes = new TreeMap<>(javac.compile(
                new SubjectSources(sources.name(), lab, files),
                libraries -> world(libraries, lab),
                units -> requirePackage(sources, units)));
        classes.remove(classUnderTest(lab));
        return new CompiledTests(sources.name(), classes);
    }

    private static void requireNoProtocol(SubjectSources sources) throws Ungradable {
        for (String path : sources.files().keySet()) {
            if (("/" + path).endsWith("/" + sources.lab().exercise().file())) {
                throw new Ungradable(
                        Verdict.NOT_FOUND,
                        sources.name(),
                        path + " is the class under test: name a folder with the tests alone");
            }
        }
    }

    /** No name of theirs can then be that of a library's class: what was compiled is what will be run. */
    private static void requirePackage(SubjectSources sources, Iterable<? extends CompilationUnitTree> units)
            throws Ungradable {
        for (CompilationUnitTree unit : units) {
            String found = String.valueOf(unit.getPackageName());
            if (!found.equals(PACKAGES) && !found.startsWith(PACKAGES + ".")) {
                String path = unit.getSourceFile().getName().substring(1);
                throw new Ungradable(
                        Verdict.NOT_FOUND,
                        sources.name(),
                        path + " is not in the package " + SubjectPackage.ofLearners(sources.lab())
                                + ", nor in another below " + PACKAGES);
            }
        }
    }

    /** @throws Ungradable if the tests use what tests may not */
    public static void requireAllowed(CompiledTests tests, Lab lab) throws Ungradable {
        List<Violation> violations =
                ForbiddenApi.forTests(lab.vocabulary(), classUnderTest(lab)).violations(tests.classes());
        if (!violations.isEmpty()) {
            int more = violations.size() - VIOLATIONS_SHOWN;
            throw new Ungradable(
                    Verdict.FORBIDDEN,
                    tests.name(),
                    violations.stream()
                                    .limit(VIOLATIONS_SHOWN)
                                    .map(Violation::place)
                                    .collect(Collectors.joining("\n"))
                            + (more > 0 ? "\n... and " + more + " more" : "")
                            + "\nexercise/docs/TESTS.md lists what tests may use");
        }
    }

    private static MemoryFiles world(StandardJavaFileManager files, Lab lab) throws IOException {
        return new MemoryFiles(files, TestLibraries.toCompileWith(), name -> isVisible(name, lab));
    }

    private static boolean isVisible(String packageName, Lab lab) {
        return !packageName.startsWith("gossipkit")
                || packageName.equals(lab.vocabulary())
                || SHARED.contains(packageName);
    }
}
