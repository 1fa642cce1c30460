package gossipkit.grading.core.compiler;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.SourceError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.TestLibrary;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.testrunner.Trap;
import gossipkit.net.Address;
import gossipkit.sim.Cluster;
import gossipkit.tests.purity.Gate;
import gossipkit.tests.purity.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Compiles tests against the JDK, the libraries that tests are written with, the vocabulary, the simulator, and a
 * class of their lab of which nothing but its constructor and interface can be seen. Which one they will meet is decided
 * later. What does not compile, or is forbidden, costs only the tests that reach it.
 */
public final class OwnTestsCompiler {

    private static final String AVAILABLE = "the JDK, JUnit 6, jqwik, AssertJ and the kit's types";

    /** What tests of any lab may use of the kit, beside the lab's vocabulary. */
    private static final List<String> SHARED = List.of(Address.class.getPackageName(), Cluster.class.getPackageName());

    /** Each run loads the tests anew, and would link each concatenation by {@code invokedynamic} again. */
    private final Javac javac = new Javac(ToolProvider.getSystemJavaCompiler(), "-g", "-XDstringConcat=inline");

    /** The full name of the class under test, whatever implementation it is of. */
    public static String classUnderTest(Lab lab) {
        return SubjectPackage.ofLearners(lab) + "." + lab.exercise().className();
    }

    /**
     * The tests' class files.
     *
     * @throws Ungradable if the compiler gives up on them, or forbidden code in them cannot be replaced with traps
     */
    public CompiledTests compile(SubjectSources sources) throws Ungradable {
        CompiledTests compiled = compileAnything(sources);
        SortedMap<String, byte[]> classes = new TreeMap<>(compiled.classes());
        Lab lab = sources.lab();
        TestScope scope = LabKind.of(lab).testScope();
        classes.replaceAll((name, bytes) -> scope.simulated(bytes));
        SortedMap<String, byte[]> ofLab = scope.classesBeside(classes);
        classes.putAll(ofLab);
        SortedMap<String, byte[]> rewritten = scope.gate().rewrite(classes);
        // The tests may need the same placeholder for a forbidden type as a library.
        ofLab.keySet().removeIf(name -> Gate.namesForbiddenType(name.replace('.', '/')));
        rewritten.keySet().removeAll(ofLab.keySet());
        CompiledTests gated = compiled.with(rewritten);
        requireAllowed(gated, lab);
        return gated;
    }

    /** As {@link #compile}, but what is forbidden stays. */
    CompiledTests compileAnything(SubjectSources sources) throws Ungradable {
        CompileErrorPruner tests = TestSources.of(sources);
        while (true) {
            CompilerMessages messages = new CompilerMessages(AVAILABLE, sources.lab());
            try {
                SortedMap<String, byte[]> classes = compile(sources, tests.files(), messages);
                return new CompiledTests(
                        sources.name(), tests.leftOut(), new UnrelatedTestFinder(sources).testsAndPlaces(), classes);
            } catch (Ungradable why) {
                if (!tests.cut(messages.located())) {
                    throw why;
                }
            }
        }
    }

    private SortedMap<String, byte[]> compile(
            SubjectSources sources, Map<String, String> tests, CompilerMessages messages) throws Ungradable {
        Lab lab = sources.lab();
        TreeMap<String, String> files = new TreeMap<>(tests);
        files.putAll(LabKind.of(lab).testScope().standIns());
        if (files.isEmpty()) {
            return new TreeMap<>();
        }
        SortedMap<String, byte[]> classes = new TreeMap<>(javac.compile(
                new SubjectSources(sources.name(), lab, files),
                libraries -> world(libraries, lab),
                units -> {},
                messages));
        classes.remove(classUnderTest(lab));

        return classes;
    }

    /** @throws Ungradable if the tests have forbidden code that is not behind a trap */
    public static void requireAllowed(CompiledTests tests, Lab lab) throws Ungradable {
        TestScope scope = LabKind.of(lab).testScope();
        SortedMap<String, byte[]> all = scope.gate().rewrite(scope.classesBeside(tests.classes()));
        all.putAll(tests.classes());
        List<Violation> violations = scope.gate().violations(all);
        if (!violations.isEmpty()) {
            List<SourceError> errors = new ArrayList<>(SubjectCompiler.listed(violations, Violation::use));
            errors.add(SourceError.of(KitFolder.page(lab, "TESTS.md") + " lists what tests may use"));
            throw new Ungradable(Verdict.FORBIDDEN, tests.name(), errors);
        }
    }

    private static MemoryFiles world(StandardJavaFileManager files, Lab lab) throws IOException {
        List<Path> classPath = new ArrayList<>(TestLibrary.jars(TestLibrary.ofLearners(List.of(lab))));
        classPath.add(CodeSources.of(Address.class));
        classPath.addAll(lab.project().librariesOfOwnTests());
        ActiveCourse.vocabularies().ifPresent(classPath::add);
        return new MemoryFiles(files, classPath, name -> isVisible(name, lab))
                .providing(Trap.class)
                .providing(lab.project().declarations());
    }

    private static boolean isVisible(String packageName, Lab lab) {
        return !packageName.startsWith("gossipkit")
                || packageName.equals(lab.vocabulary())
                || SHARED.contains(packageName);
    }
}
