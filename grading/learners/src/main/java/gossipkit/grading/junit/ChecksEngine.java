package gossipkit.grading.junit;

import gossipkit.grading.cli.LastGrades;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.search.Subjects;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.engine.support.hierarchical.OpenTest4JAwareThrowableCollector;
import org.junit.platform.engine.support.hierarchical.ThrowableCollector;
import org.junit.platform.engine.support.hierarchical.ThrowableCollector.Executable;

/**
 * Runs the shared checks through {@link ItemTests}, under the names of their own classes and methods. A handout has
 * generated test classes instead, which would go stale in a checkout, where checks are edited. Only the module
 * {@code grading/checks} registers this engine.
 */
public final class ChecksEngine implements TestEngine {

    private final Subjects subjects = new Subjects();

    /** Kept, because Surefire asks about each class separately before it runs them all. */
    private CheckSelection selection;

    private ItemTests tests;
    private Item currentTask;
    private TaskChecks currentChecks;

    @Override
    public String getId() {
        return "gossipkit-checks";
    }

    @Override
    public TestDescriptor discover(EngineDiscoveryRequest request, UniqueId id) {
        TestDescriptor root = new EngineDescriptor(id, "Shared checks");
        if (request.getConfigurationParameters().get(CheckSelection.SUBJECT).isEmpty()) {
            // The grader starts JUnit too, without Maven's properties.
            return root;
        }
        try {
            if (selection == null) {
                selection = CheckSelection.of(request.getConfigurationParameters(), subjects);
            }
        } catch (UsageError wrongOption) {
            // An exception in discovery would be reported as a crash, with a stack trace.
            add(addClass(root, ChecksEngine.class), "options", null, () -> {
                throw ItemTests.failure(wrongOption.getMessage());
            });
            return root;
        }
        Set<String> selected = request.getSelectorsByType(ClassSelector.class).stream()
                .map(ClassSelector::getClassName)
                .collect(Collectors.toSet());
        for (List<CheckInfo> checks : selection.byClass()) {
            Class<?> type = checks.get(0).type();
            if (selected.contains(type.getName())) {
                TestDescriptor parent = addClass(root, type);
                checks.forEach(
                        check -> add(parent, check.id(), MethodSource.from(type, check.method()), () -> run(check)));
            }
        }
        return root;
    }

    private static TestDescriptor addClass(TestDescriptor root, Class<?> type) {
        return add(root, type.getName(), ClassSource.from(type), () -> {});
    }

    private static TestDescriptor add(TestDescriptor parent, String name, TestSource source, Executable body) {
        TestDescriptor child = new Node(parent.getUniqueId().append("name", name), name, source, body);
        parent.addChild(child);
        return child;
    }

    @Override
    public void execute(ExecutionRequest request) {
        execute(request.getRootTestDescriptor(), request.getEngineExecutionListener());
        if (currentChecks != null) {
            currentChecks.close();
            System.out.println("Ran " + selection.describe() + ".");
            System.out.print(tests.finish(selection.byName()));
        }
    }

    private static void execute(TestDescriptor descriptor, EngineExecutionListener listener) {
        listener.executionStarted(descriptor);
        ThrowableCollector outcome = new OpenTest4JAwareThrowableCollector();
        if (descriptor instanceof Node node) {
            outcome.execute(node.body);
        }
        descriptor.getChildren().forEach(child -> execute(child, listener));
        listener.executionFinished(descriptor, outcome.toTestExecutionResult());
    }

    private void run(CheckInfo check) throws Throwable {
        if (tests == null) {
            tests = new ItemTests(selection.subject(), subjects, selection.catalogue(), LastGrades.of(subjects.kit()));
        }
        if (!check.item().equals(currentTask)) {
            if (currentChecks != null) {
                currentChecks.close();
            }
            currentTask = check.item();
            currentChecks = new TaskChecks(() -> tests.tests(check.item(), selection.byName()));
        }
        currentChecks.run(check.id());
    }

    /** A class of checks, or one check. */
    private static final class Node extends AbstractTestDescriptor {

        private final Executable body;

        Node(UniqueId id, String name, TestSource source, Executable body) {
            super(id, name, source);
            this.body = body;
        }

        @Override
        public Type getType() {
            return getSource().orElse(null) instanceof ClassSource ? Type.CONTAINER : Type.TEST;
        }

        @Override
        public String getLegacyReportingName() {
            return getSource().orElse(null) instanceof MethodSource method ? method.getMethodName() : getDisplayName();
        }
    }
}
