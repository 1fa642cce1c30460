package gossipkit.grading.junit;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.AssertionFailedError;

/**
 * Runs the tests of {@link ItemTests} from a class with a method for each check. Maven and editors can select a method
 * by its name, but not a dynamic test. The learner's code is loaded once for the class.
 */
public final class TaskChecks implements BeforeAllCallback, AfterAllCallback {

    private final Supplier<Stream<DynamicTest>> factory;

    private Stream<DynamicTest> testStream = Stream.empty();
    private List<DynamicTest> tests = List.of();
    private State state = State.CLOSED;

    private enum State {
        CLOSED,
        OPEN,
        UNGRADABLE
    }

    /** The factory is called when the first test runs. */
    public TaskChecks(Supplier<Stream<DynamicTest>> factory) {
        this.factory = factory;
    }

    /** Runs the check with that id. If the code cannot be graded, the first test fails and the others are skipped. */
    public void run(String check) throws Throwable {
        if (state == State.UNGRADABLE) {
            Assumptions.abort("not graded: the first test of this class says why");
        }
        if (state == State.CLOSED) {
            open();
        }
        // If the learner has not begun the lab, the one test NOT_BEGUN stands for every check.
        tests.stream()
                .filter(test -> List.of(check, ItemTests.NOT_BEGUN).contains(test.getDisplayName()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the grader has no check " + check
                        + ": restore the folder grading from your instructor's handout"))
                .getExecutable()
                .execute();
    }

    private void open() {
        try {
            testStream = factory.get();
        } catch (AssertionFailedError notGraded) {
            state = State.UNGRADABLE;
            throw notGraded;
        }
        tests = testStream.toList();
        state = State.OPEN;
    }

    /** JUnit closes what its root context holds after the last test class. */
    @Override
    public void beforeAll(ExtensionContext context) {
        AutoCloseable end = ItemTests::endRun;
        context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).put(TaskChecks.class, end);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        close();
    }

    /** Unloads the code under test. */
    void close() {
        state = State.CLOSED;
        testStream.close();
    }
}
