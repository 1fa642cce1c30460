package gossipkit.grading.watch;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.GradeReport;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanTest {

    @Test
    void beforeAnythingIsKnownAllIsGradedToTheEnd() {
        assertThat(Plan.afterSave(Swim.LAB, Standing.START))
                .isEqualTo(new Plan(Swim.LAB.exercise().items(), false));
    }

    @Test
    void afterASaveTheItemThatFailedComesFirstThenThoseAfterItThenThoseBefore() {
        Standing standing = Reports.graded(Reports.failing(Swim.item("leave"), "x"));

        assertThat(Plan.afterSave(Swim.LAB, standing))
                .isEqualTo(new Plan(
                        List.of(
                                Swim.item("leave"),
                                Swim.item("fanout_limit"),
                                Swim.item("bootstrap"),
                                Swim.item("probe_cycle"),
                                Swim.item("ping_ack"),
                                Swim.item("suspicion_timeout"),
                                Swim.item("indirect_probe"),
                                Swim.item("refutation"),
                                Swim.item("dead_transition"),
                                Swim.item("metadata_propagation")),
                        true));
    }

    @Test
    void whenNothingFailedTheRubricsOrderIsKept() {
        assertThat(Plan.afterSave(Swim.LAB, Reports.graded()))
                .isEqualTo(new Plan(Swim.LAB.exercise().items(), true));
    }

    @Test
    void theItemWhoseFailureIsShownComesFirst() {
        Standing standing =
                Reports.graded(Reports.failing(Swim.item("ping_ack"), "a"), Reports.failing(Swim.item("leave"), "c"));

        assertThat(first(standing)).isEqualTo(Swim.item("ping_ack"));
        assertThat(first(standing.after(new Event.Pressed(Key.NEXT)))).isEqualTo(Swim.item("leave"));
    }

    @Test
    void theNextTaskComesFirstWhateverNumberItsTodoHas() {
        GradeReport waiting = Reports.todo(Swim.item("bootstrap"), Swim.item("metadata_propagation"));
        Standing standing = Reports.graded(
                waiting, Reports.todo(Swim.item("metadata_propagation"), Swim.item("metadata_propagation")));

        assertThat(first(standing)).isEqualTo(Swim.item("bootstrap"));
    }

    private static Item first(Standing standing) {
        return Plan.afterSave(Swim.LAB, standing).items().get(0);
    }
}
