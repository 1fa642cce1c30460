package gossipkit.grading.remote.host;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.tests.Referee;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StarterTodoTest {

    /** The checks must not know the grader, so they recognise a TODO themselves. */
    @ParameterizedTest
    @CsvSource({"TODO 3: merge, true", "see TODO 12, true", "TODO, false", "remove, false", ", false"})
    void theGraderAndTheChecksAgreeOnAStub(String message, boolean isStub) {
        Throwable thrown = new UnsupportedOperationException(message);

        assertThat(StarterTodo.is(thrown)).isEqualTo(isStub);
        assertThat(Referee.todoOf(thrown).isPresent()).isEqualTo(isStub);
        assertThat(StarterTodo.is(new IllegalStateException(message))).isFalse();
    }
}
