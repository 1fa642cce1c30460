package gossipkit.grading.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.watch.Display;
import gossipkit.grading.watch.Event;
import gossipkit.grading.watch.Standing;
import gossipkit.grading.watch.Watch;
import gossipkit.grading.watch.WatchedSubject;
import org.junit.jupiter.api.Test;

class WatchCommandTest {

    @Test
    void aFaultIsToldAfterTheFullScreenWasLeft() {
        Subjects subjects = new Subjects();
        Grader grader = new Grader(Swim.checks(BootstrapSpecimens.class), SuiteSettings.outcomesOnly());
        Broken display = new Broken();
        try (WatchedSubject watched =
                new WatchedSubject("exercise", subjects, subjects, Isolation.NONE, IsolatedSubjects::start)) {
            assertThatThrownBy(() -> WatchCommand.run(new Watch(watched, () -> grader, 1, report -> report), display))
                    .hasMessage("cannot draw");
        }
        assertThat(display.closed).isTrue();
    }

    private static final class Broken implements Display {

        private boolean closed;

        @Override
        public void show(Event event, Standing standing) {
            throw new IllegalStateException("cannot draw");
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
