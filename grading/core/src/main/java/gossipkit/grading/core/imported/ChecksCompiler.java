package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.compiler.CompileErrorPruner;
import gossipkit.grading.core.compiler.CompilerMessages;
import gossipkit.grading.core.compiler.Javac;
import gossipkit.grading.core.compiler.MemoryFiles;
import gossipkit.grading.core.compiler.SubjectCompiler;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Project;
import gossipkit.grading.core.linking.Instrumentation;
import gossipkit.grading.core.linking.JdkSimulation;
import gossipkit.grading.core.submission.CompiledChecks;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.TestLibrary;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.StandIns;
import gossipkit.grading.remote.testrunner.NotCompiled;
import gossipkit.net.Bytes;
import gossipkit.tests.Checks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import javax.tools.ToolProvider;

/**
 * Compiles the tests of an imported lab against one submission. A test that does not compile costs only itself. The
 * visible tests are compiled without the private files, so none of their messages can quote one.
 */
final class ChecksCompiler {

    private static final int CACHED_MAX = 32;

    /** Each run loads the tests anew, and would link each concatenation by {@code invokedynamic} again. */
    private static final Javac JAVAC =
            new Javac(ToolProvider.getSystemJavaCompiler(), "-g", "-parameters", "-XDstringConcat=inline");

    /** The tests that compiled in full. Many submissions, and most mutants, have the same declarations. */
    private static final Map<Key, CompiledChecks.Classes> CACHE = new ConcurrentHashMap<>();

    private record Key(Project project, JavaRelease release, boolean hidden, String declarations) {}

    private final String name;
    private final Lab lab;
    /** The class files of the submission and of the given types. */
    private final SortedMap<String, byte[]> subject;

    ChecksCompiler(String name, Lab lab, SortedMap<String, byte[]> subject) {
        this.name = name;
        this.lab = lab;
        this.subject = subject;
    }

    CompiledChecks compile(ReservedNames names) throws Ungradable {
        return new CompiledChecks(
                compile(false, names),
                lab.project().hasHiddenTests() ? Optional.of(compile(true, names)) : Optional.empty());
    }

    private CompiledChecks.Classes compile(boolean hidden, ReservedNames names) throws Ungradable {
        SortedMap<String, String> tests = lab.project().tests(hidden);
        SortedMap<String, byte[]> declarations = DeclarationStubs.of(subject, JavaLexer.words(tests.values()));
        Sha256 hash = new Sha256();
        declarations.values().forEach(hash::addPart);
        Key key = new Key(lab.project(), lab.java(), hidden, hash.hex());
        CompiledChecks.Classes cached = CACHE.get(key);
        if (cached != null) {
            return cached;
        }
        MissingCodeExplainer reasons = new MissingCodeExplainer(lab, subject.values());
        CompileErrorPruner pruner = CompileErrorPruner.ofChecks(tests, error -> reasons.explain(error, "the test"));
        SortedMap<String, byte[]> classes = compileWithCuts(pruner, names);
        if (lab.project().outline().includeDisabled()) {
            classes.replaceAll((type, bytes) -> Instrumentation.enabled(bytes));
        }
        instrument(classes);
        CompiledChecks.Classes compiled = new CompiledChecks.Classes(classes, pruner.removed());
        if (pruner.files().equals(tests)) {
            if (CACHE.size() >= CACHED_MAX) {
                CACHE.clear();
            }
            CACHE.put(key, compiled);
        }
        return compiled;
    }

    /** Compiles tests that are not part of the lab. A method that does not compile fails alone. */
    SortedMap<String, byte[]> compileFurther(SortedMap<String, String> tests) throws Ungradable {
        CompileErrorPruner pruner = CompileErrorPruner.ofChecks(tests, CompilerMessages.Located::text);
        SortedMap<String, byte[]> classes = compileWithCuts(pruner, ReservedNames.of(lab.project()));
        instrument(classes);
        return classes;
    }

    /** Cuts out the code with errors and compiles again, until the rest compiles. */
    private SortedMap<String, byte[]> compileWithCuts(CompileErrorPruner pruner, ReservedNames names)
            throws Ungradable {
        while (true) {
            CompilerMessages messages = new CompilerMessages(SubjectCompiler.AVAILABLE, lab);
            try {
                return compileOnce(pruner.files(), names.enforcer(subject.keySet()), messages);
            } catch (Ungradable why) {
                if (!pruner.cut(messages.located())) {
                    throw new Ungradable(
                            why.verdict(), name, "javac fails when it compiles the tests against your classes");
                }
            }
        }
    }

    SortedMap<String, byte[]> compileOnce(
            SortedMap<String, String> tests, Javac.Inspection inspection, CompilerMessages messages) throws Ungradable {
        if (tests.isEmpty()) {
            return new TreeMap<>();
        }
        List<Path> classPath = new ArrayList<>(TestLibrary.jars(TestLibrary.of(lab)));
        classPath.addAll(lab.project().allLibraries());
        classPath.addAll(List.of(CodeSources.of(Checks.class), CodeSources.of(Bytes.class)));
        return JAVAC.compile(
                new SubjectSources(name, lab, tests),
                standard -> new MemoryFiles(standard, classPath, in -> !in.startsWith("gossipkit.exercise"))
                        .providing(subject)
                        .providing(NotCompiled.class),
                inspection,
                messages);
    }

    private void instrument(Map<String, byte[]> tests) {
        JdkSimulation simulated = SimulatedEffects.of(lab).ofTests();
        tests.replaceAll((type, bytes) ->
                StandIns.identitiesIn(Instrumentation.metered(Instrumentation.untimed(simulated.in(bytes)))));
        if (simulated == JdkSimulation.FILES) {
            JunitFileRedirect.redirectIn(tests);
        }
    }
}
