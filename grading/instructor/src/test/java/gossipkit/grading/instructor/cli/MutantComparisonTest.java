package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.instructor.batch.FakeBatch;
import gossipkit.grading.instructor.cohort.KnownMistakes;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MutantComparisonTest {

    @Test
    void aKitWithoutMutantsHasNone(@TempDir Path out) {
        Equipment kit = Equipment.ofKit();
        Equipment without =
                new Equipment(kit.subjects(), kit.loader(), kit.isolated(), kit.checks(), kit.settings(), () -> {
                    throw new UsageError("this kit has no mutants");
                });

        KnownMistakes found = new MutantComparison(without, FakeBatch.order(out, out), Progress.NONE, notice -> {})
                .mistakes(List.of(List.of("leave.any-history")));

        assertThat(found).isEqualTo(KnownMistakes.absent("this kit has no mutants"));
        assertThat(out).isEmptyDirectory();
    }
}
