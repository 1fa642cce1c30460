package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.linking.Instrumentation;
import gossipkit.grading.core.linking.JdkSimulation;
import gossipkit.grading.core.owntests.Implementation;
import gossipkit.grading.core.owntests.TestConnector;
import gossipkit.grading.core.sandbox.GuardedMockito;
import gossipkit.grading.core.sandbox.TestProcess;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.TestLibrary;
import gossipkit.grading.remote.host.LocalHost;
import gossipkit.grading.remote.testrunner.LinkedClasses;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/** Prepares the implementations of an imported lab, such as its mutants, to run under one learner's own tests. */
final class LinkedBench {
    private final Map<String, byte[]> tests;
    private final TestProcess process;
    private final boolean usesMockito;
    private final Map<Implementation, LinkedClasses> linked = new HashMap<>();

    /** Gives the process the tests, and the declarations that JUnit needs to find them. */
    LinkedBench(Lab lab, CompiledTests tests, TestProcess process, long seed) {

        SortedMap<String, byte[]> metered = new TreeMap<>(tests.classes());
        OwnTestTimeouts timeouts = new OwnTestTimeouts(tests.classes());
        metered.replaceAll((_, bytes) -> Instrumentation.metered(Instrumentation.untimed(timeouts.reportedIn(bytes))));
        if (TestLibrary.offeredIn(lab).contains(TestLibrary.JUNIT_4)) {
            for (String name : List.of("org.junit.rules.Timeout", "org.junit.rules.Timeout$Builder")) {
                metered.put(
                        name,
                        ClassFiles.edited(
                                ClassFiles.read(getClass().getClassLoader(), name), LinkedBench::disableTimeoutRule));
            }
        }
        if (SimulatedEffects.of(lab).ofTests() == JdkSimulation.FILES) {
            JunitFileRedirect.redirectIn(metered);
            process.useFilesOf(lab);
        }
        usesMockito = metered.values().stream()
                .anyMatch(bytes -> new String(bytes, StandardCharsets.ISO_8859_1).contains("org/mockito/"));
        metered.replaceAll((name, bytes) -> mockable(bytes));
        this.tests = metered;
        this.process = process;
        process.load(tests.with(metered), seed);
        process.use(link(lab, lab.project().declarations()));
    }

    /** JUnit 4's {@code Timeout} rule would give a test another thread and the real clock. */
    private static void disableTimeoutRule(ClassNode rule) {
        rule.methods.stream()
                .filter(method -> method.name.equals("createFailOnTimeoutStatement"))
                .forEach(method -> {
                    method.instructions.clear();
                    method.localVariables = null;
                    method.visitVarInsn(Opcodes.ALOAD, 1);
                    method.visitInsn(Opcodes.ARETURN);
                });
    }

    /** Makes the next tests run on that implementation. It is linked (joined with its libraries) only once. */
    void use(Implementation implementation) {
        CompiledSubject compiled = implementation.compiled();
        process.use(linked.computeIfAbsent(
                implementation,
                first -> link(
                        compiled.lab(),
                        SubmissionLinker.withFreeNames(compiled.lab(), compiled.classes(), tests::containsKey))));
    }

    private LinkedClasses link(Lab lab, Map<String, byte[]> implementation) {
        LinkedClasses all = SubmissionLinker.link(lab, implementation, Map.of());
        LabLibraries.ofOwnTests(lab).runnableFor(tests).forEach(all.classes()::putIfAbsent);
        all.classes().replaceAll((name, bytes) -> mockable(bytes));
        return all;
    }

    private byte[] mockable(byte[] classFile) {
        return usesMockito ? GuardedMockito.extensible(classFile) : classFile;
    }

    public static final class Provider implements TestConnector {
        @Override
        public Optional<LocalHost> host(CompiledSubject compiled, LongSupplier secret) {
            return Optional.empty();
        }

        @Override
        public Optional<Consumer<Implementation>> linker(Lab lab, CompiledTests tests, TestProcess process, long seed) {
            return Optional.of(new LinkedBench(lab, tests, process, seed)::use);
        }
    }
}
