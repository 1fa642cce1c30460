package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.KnownMutant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClassicMutantsTest {

    private static final ClassicMistake FANOUT = Swim.LAB.classicMistakes().get(3);
    private static final ClassicMistake PIGGYBACK = Swim.LAB.classicMistakes().get(4);
    private static final String OF_TASK = "fanout_limit.any-history";

    @Test
    void theKillerIsTheFirstFailingCheckThatTheCardListsForTheMistake() {
        List<String> listed = FANOUT.checks();

        assertThat(ClassicMutants.killerOf(mutant("sheet", "G3", OF_TASK, listed.get(1), listed.get(0))))
                .contains(listed.get(0));
        assertThat(ClassicMutants.killerOf(mutant("sheet", "G3", OF_TASK, listed.get(1))))
                .contains(listed.get(1));
    }

    @Test
    void withoutAClassicMistakeTheKillerIsOfTheDeclaredTask() {
        assertThat(ClassicMutants.killerOf(mutant("kit", "G3", SmallReport.ANSWERS, OF_TASK)))
                .contains(OF_TASK);
    }

    @Test
    void theRuleDecidesBetweenTwoMistakesOfOneTask() {
        MutantResult both =
                mutant("sheet", "G1", FANOUT.checks().get(0), PIGGYBACK.checks().get(0));

        assertThat(ClassicMutants.mistakeOf(both)).contains(PIGGYBACK);
    }

    @Test
    void otherMutantsStandInOnlyIfTheSheetHasNone() {
        MutantResult fitting = mutant("kit", "G3", FANOUT.checks().get(0));
        MutantResult survivor = mutant("sheet", "G3");

        assertThat(ClassicMutants.among(List.of(mutant("kit", "G3", OF_TASK), fitting), Swim.LAB))
                .containsExactly(fitting);
        assertThat(ClassicMutants.among(List.of(survivor, fitting), Swim.LAB)).containsExactly(survivor);
    }

    private static MutantResult mutant(String origin, String rule, String... killers) {
        return new MutantResult(
                new KnownMutant(Swim.LAB, "loud", "", rule, origin, "fanout_limit", "", ""),
                killers.length == 0 ? MutantResult.Status.SURVIVED : MutantResult.Status.KILLED,
                Optional.empty(),
                Points.ZERO,
                Optional.empty(),
                Map.of(),
                List.of(killers),
                List.of(),
                Optional.empty());
    }
}
