package gossipkit.grading.watch;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.Outcome;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StandingTest {

    private static final Standing TWO_FAIL =
            Reports.graded(Reports.failing(Swim.item("ping_ack"), "a", "b"), Reports.failing(Swim.item("leave"), "c"));

    @Test
    void theFirstFailureOfTheFirstItemIsShown() {
        assertThat(shown(TWO_FAIL)).isEqualTo("ping_ack.a");
    }

    @Test
    void keysWalkThroughTheFailuresRoundAndRound() {
        Standing next = TWO_FAIL.after(new Event.Pressed(Key.NEXT));
        assertThat(shown(next)).isEqualTo("ping_ack.b");
        assertThat(shown(next.after(new Event.Pressed(Key.NEXT)))).isEqualTo("leave.c");
        assertThat(shown(TWO_FAIL.after(new Event.Pressed(Key.PREVIOUS)))).isEqualTo("leave.c");
    }

    @Test
    void hintsComeOneByOneUntilThereIsNoneLeft() {
        Standing second = TWO_FAIL.after(new Event.Pressed(Key.HINT));
        assertThat(TWO_FAIL.hints()).isEqualTo(1);
        assertThat(second.hints()).isEqualTo(2);
        assertThat(second.after(new Event.Pressed(Key.HINT)).hints()).isEqualTo(2);
        assertThat(second.after(new Event.Pressed(Key.NEXT)).hints()).isEqualTo(1);
    }

    @Test
    void keysDoNoHarmWhenNothingFails() {
        Standing fine = Reports.graded();
        for (Key key : Key.values()) {
            assertThat(fine.after(new Event.Pressed(key)).shown()).isEmpty();
        }
    }

    @Test
    void theUserStaysAtAFailureThatIsStillThere() {
        Standing there = TWO_FAIL.after(new Event.Pressed(Key.NEXT)).after(new Event.Pressed(Key.HINT));

        Standing again = there.after(new Event.Saved())
                .after(new Event.Graded(Reports.failing(Swim.item("ping_ack"), "a", "b")));

        assertThat(again.chosen()).isEqualTo(there.chosen());
        assertThat(again.hints()).isEqualTo(there.hints());
    }

    @Test
    void theUserIsLedToTheItemThatStoppedTheGrade() {
        Standing mended =
                TWO_FAIL.after(new Event.Saved()).after(new Event.Graded(Reports.full(Swim.item("ping_ack"))));
        assertThat(shown(mended)).isEqualTo("leave.c");

        Standing worse = mended.after(new Event.Graded(Reports.failing(Swim.item("refutation"), "d")));
        assertThat(shown(worse)).isEqualTo("refutation.d");
    }

    @Test
    void aFailureThatTheUserHasChosenIsLeftOnlyWhenItIsGone() {
        Standing chosen = TWO_FAIL.after(new Event.Pressed(Key.PREVIOUS)).after(new Event.Saved());

        Standing worse = chosen.after(new Event.Graded(Reports.failing(Swim.item("refutation"), "d")));
        assertThat(shown(worse)).isEqualTo("leave.c");
        assertThat(shown(worse.after(new Event.Graded(Reports.full(Swim.item("leave"))))))
                .isEqualTo("refutation.d");
    }

    @Test
    void aSaveThatDoesNotCompileKeepsWhatWasKnown() {
        Standing broken = TWO_FAIL.after(new Event.Saved()).after(new Event.Graded(Reports.notCompiled("no ;")));

        assertThat(broken.grades().refusal()).isPresent();
        assertThat(broken.grades().items()).isEqualTo(TWO_FAIL.grades().items());
        assertThat(broken.grades().fresh()).isEmpty();
        assertThat(broken.after(new Event.Saved()).grades().refusal()).isEmpty();
    }

    @Test
    void onlyWhatWasGradedSinceTheSaveIsFresh() {
        Standing saved = TWO_FAIL.after(new Event.Saved()).after(new Event.Graded(Reports.full(Swim.item("ping_ack"))));
        assertThat(TWO_FAIL.grades().fresh())
                .containsAll(Swim.LAB.exercise().items())
                .contains(Item.GUARANTEES)
                .hasSize(Swim.LAB.exercise().items().size() + 1);
        assertThat(saved.grades().fresh()).containsExactly(Swim.item("ping_ack"));
    }

    @Test
    void whatHangsInThisProcessIsRemembered() {
        Standing stuck =
                TWO_FAIL.after(new Event.Graded(Reports.failing(Swim.item("ping_ack"), Outcome.TIMED_OUT, "a")));
        assertThat(TWO_FAIL.stuck()).isFalse();
        assertThat(stuck.after(new Event.Saved())
                        .after(new Event.Graded(Reports.full(Swim.item("ping_ack"))))
                        .stuck())
                .isTrue();
    }

    @Test
    void saysWhatIsDone() {
        assertThat(TWO_FAIL.after(new Event.Saved()).activity()).isEqualTo("compiling");
        assertThat(TWO_FAIL.after(new Event.Began(Swim.item("leave"))).activity())
                .isEqualTo("grading leave");
        assertThat(TWO_FAIL.after(new Event.Finished(Duration.ofMillis(1_234))).activity())
                .isEqualTo("graded in 1.23 s; waiting for the next save");
    }

    private static String shown(Standing standing) {
        return standing.shown().map(CheckReport::id).orElseThrow();
    }
}
