package gossipkit.grading.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.fixtures.Swim;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

class TaskChecksTest {

    @Test
    void theCodeIsLoadedOnceAndOnlyTheNamedChecksRun() throws Throwable {
        List<String> events = new ArrayList<>();
        TaskChecks checks = new TaskChecks(() -> {
            events.add("load");
            return Stream.of("a", "b", "c")
                    .map(id -> DynamicTest.dynamicTest(id, () -> events.add(id)))
                    .onClose(() -> events.add("close"));
        });

        checks.run("c");
        checks.run("a");
        checks.afterAll(null);

        assertThat(events).containsExactly("load", "c", "a", "close");
    }

    @Test
    void codeThatCannotBeGradedFailsOneTestAndSkipsTheOthers() {
        TaskChecks checks = new TaskChecks(() -> {
            throw new AssertionFailedError("it does not compile");
        });

        assertThatThrownBy(() -> checks.run("a")).hasMessage("it does not compile");
        assertThatThrownBy(() -> checks.run("b")).isInstanceOf(TestAbortedException.class);
    }

    @Test
    void aRunWithNothingBegunFailsOnce() {
        TaskChecks checks = new TaskChecks(() -> Stream.of(ItemTests.notBegun(Swim.LAB, true)));

        assertThatThrownBy(() -> checks.run("a")).isInstanceOf(AssertionFailedError.class);
        assertThatThrownBy(() -> checks.run("b")).isInstanceOf(TestAbortedException.class);
    }

    @Test
    void anUnknownCheckDoesNotPass() {
        assertThatThrownBy(() -> new TaskChecks(Stream::empty).run("leave.gone"))
                .hasMessageStartingWith("the grader has no check leave.gone");
    }
}
