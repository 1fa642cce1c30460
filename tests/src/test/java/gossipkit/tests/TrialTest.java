package gossipkit.tests;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TrialTest {

    /** A tiny lab. */
    public interface Notes {
        List<String> add(String title, String text);
    }

    @AfterEach
    void nothingIsBound() {
        Subject.bind(null, 1);
    }

    private static Trial trial(int size, Consumer<Referee> run) {
        return new Trial("the run", size, run, () -> {});
    }

    private static RuleBroken broken(String rule) {
        return new RuleBroken(rule, "this", "that");
    }

    @Test
    void aWrongStateFailsItsOwnTaskAndNotThoseThatFollow() {
        Trial trial = trial(1, referee -> {
            referee.note(1, broken("A1"));
            referee.stop(2, broken("B1"));
            referee.note(3, broken("C1"));
        });

        assertThatThrownBy(() -> trial.demandTask(1)).hasMessageStartingWith("A1");
        assertThatThrownBy(() -> trial.demandTask(2)).hasMessageStartingWith("B1");
        assertThatCode(() -> trial.demandTask(3)).doesNotThrowAnyException();
    }

    @Test
    void aTodoOfALaterTaskDoesNotStopAnEarlierOne() {
        Trial trial = trial(1, referee -> {
            referee.begins(2);
            throw new UnsupportedOperationException("TODO 5: merge");
        });

        assertThatCode(() -> trial.demandTask(2)).doesNotThrowAnyException();
        assertThatThrownBy(() -> trial.demandTask(5)).hasMessage("TODO 5: merge");
    }

    @Test
    void aTodoWithTheNumberOfAnEarlierTaskStopsOnlyTheCurrentOne() {
        Trial trial = trial(1, referee -> {
            referee.begins(4);
            throw new UnsupportedOperationException("TODO 1: handleMessage");
        });

        assertThatCode(() -> trial.demandTask(1)).doesNotThrowAnyException();
        assertThatThrownBy(() -> trial.demandTask(4)).hasMessage("TODO 1: handleMessage");
    }

    @Test
    void aFindingOfALongRunIsBlamedOnTheStepThatCausedIt() {
        List<Integer> tasks = new ArrayList<>(Collections.nCopies(200, 4));
        tasks.set(0, 2);
        Trial trial = trial(
                tasks.size(),
                referee -> referee.play(tasks, task -> {
                    if (referee.looks()) {
                        referee.stop(task, broken("V" + task));
                    }
                }));

        assertThatThrownBy(() -> trial.demandTask(2)).hasMessageStartingWith("V2");
        assertThatCode(() -> trial.demandTask(4)).doesNotThrowAnyException();
    }

    @Test
    void aCarelessCallerFindsAChangeBeforeTheNullCheck() {
        assertThatThrownBy(() -> demandRobustness(true, false)).hasMessageStartingWith("R1");
    }

    @Test
    void aCarelessCallerFindsALiveCollection() {
        assertThatThrownBy(() -> demandRobustness(false, true)).hasMessageStartingWith("R2");
    }

    @Test
    void aRobustClassPassesWithACarelessCaller() {
        assertThatCode(() -> demandRobustness(false, false)).doesNotThrowAnyException();
    }

    private static void demandRobustness(boolean checksLate, boolean returnsItsOwnList) {
        Subject.bind((type, arguments) -> notes(checksLate, returnsItsOwnList), 1);
        trial(2, referee -> {
                    Notes notes = Subject.make(Notes.class);
                    referee.stopUnlessEqual(1, "N1", "titles", List.of("a"), notes.add("a", "text"));
                    referee.stopUnlessEqual(1, "N1", "titles", List.of("a", "b"), notes.add("b", "text"));
                })
                .demandRobustness();
    }

    private static Notes notes(boolean checksLate, boolean returnsItsOwnList) {
        List<String> titles = new ArrayList<>();
        return (title, text) -> {
            Objects.requireNonNull(checksLate ? title : text);
            titles.add(Objects.requireNonNull(title));
            Objects.requireNonNull(text);
            return returnsItsOwnList ? titles : List.copyOf(titles);
        };
    }
}
