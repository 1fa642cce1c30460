package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Labs;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExperimentCommandTest {

    @Test
    void printsTheTitleAndWhatHappened() {
        assertThat(KitRun.of("experiment", "solution:sets", 2).ending(0)).isEqualTo("""
                Experiment 2: The last ticket

                  a counts 1, and sells a ticket
                  b counts 1, and sells a ticket
                  tickets left after both have merged: a -1, b -1
                """);
    }

    @Test
    void anUnfinishedClassIsToldItsTodo() {
        KitRun run = KitRun.of("experiment", "sets", 2);

        assertThat(run.ending(1)).contains("TODO 1", "ReplicatedSet.java:", "grading/kit grade sets");
        assertThat(run.out()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4})
    void anUnknownNumberGetsTheRange(int number) {
        assertThat(KitRun.of("experiment", "sets", number).ending(2)).contains("choose from 1 to 3");
    }

    @Test
    void aLabWithoutProgramsPointsToItsPage() {
        assertThat(KitRun.of("experiment", "rumour", 1).ending(2)).contains("exercise/rumour/DEBRIEF.md");
    }

    @Test
    @Tag("ci")
    void aClassInAnotherProcessPrintsTheSame() {
        Path folder = Checkout.KIT.solution(Labs.of("seal"));

        assertThat(KitRun.of("experiment", folder, 3).ending(0))
                .isEqualTo(KitRun.of("experiment", "solution:seal", 3).ending(0));
    }
}
