package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class MutantRunTest {

    @Test
    void allCoresFindWhatOneProcessFinds() {
        Equipment kit = Equipment.ofKit();
        Lab lab = Labs.of("rumour");
        List<KnownMutant> mutants = KnownMutants.of(lab, kit.mutants().get()).subList(0, 4);
        MutantRun twoSeeds = new MutantRun(kit.subjects(), kit.outcomes(lab), 7, 2);

        KillMatrix matrix = twoSeeds.run(mutants, Progress.NONE);

        assertThat(matrix.reference().isPerfect()).isTrue();
        assertThat(matrix.mutants()).hasSize(4).isEqualTo(twoSeeds.results(mutants, Progress.NONE));
    }
}
