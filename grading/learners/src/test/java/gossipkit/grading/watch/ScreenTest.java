package gossipkit.grading.watch;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.report.text.Paint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jline.terminal.Size;
import org.junit.jupiter.api.Test;

class ScreenTest {

    private static final Screen SCREEN = new Screen("exercise", Paint.PLAIN);
    private static final Standing TWO_FAIL =
            Reports.graded(Reports.failing(Swim.item("ping_ack"), "a", "b"), Reports.failing(Swim.item("leave"), "c"));

    @Test
    void aBrokenGuaranteePreventsThePassButTheFirstFailureOfTheReportIsShown() {
        assertThat(text(TWO_FAIL.after(new Event.Graded(Reports.guarantees(Outcome.FAILED))), 100))
                .contains("pass mark 70: not passed (guarantees: ")
                .containsPattern("failure 1 of \\d+\n  ping_ack\\.a");
    }

    @Test
    void showsTheItemsOneFailureAndTheKeys() {
        assertThat(text(TWO_FAIL, 100))
                .contains("  ping_ack              Core    [..........]    0.0 / 10   all 2 checks failed\n")
                .contains("  score 85.0 of 100, pass mark 70: passed\n")
                .contains("  failure 1 of 3\n  ping_ack.a  FAILED\n    found     something else\n")
                .contains("    hint      first hint of ping_ack.a\n")
                .doesNotContain("ping_ack.b", "before this save")
                .endsWith("\n  " + Key.legend(Standing.START.terms()));
    }

    @Test
    void newSettingsClearTheGradesNameTheCourseAndOfferNoWithheldHint() {
        CourseTerms terms = new CourseTerms(
                Optional.of("DS"),
                Optional.empty(),
                Optional.of(1),
                new TreeSet<>(),
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                Marking.RULES,
                List.of());

        assertThat(text(TWO_FAIL.after(new Event.CourseRead(terms)), 100))
                .contains("watches exercise, DS", "q quit")
                .doesNotContain("hint", "score");
    }

    @Test
    void showsMoreHintsWhenAsked() {
        assertThat(text(TWO_FAIL.after(new Event.Pressed(Key.HINT)), 100))
                .contains("hint 1    first hint of ping_ack.a", "hint 2    second hint of ping_ack.a");
    }

    @Test
    void marksWhatIsNotKnownOfTheNewestSources() {
        Standing saved = TWO_FAIL.after(new Event.Saved()).after(new Event.Graded(Reports.full(Swim.item("ping_ack"))));

        assertThat(text(saved, 100))
                .contains("ping_ack              Core    [##########]   10.0 / 10\n")
                .contains("leave                 Edge    [..........]    0.0 /  5   before this save: its one"
                        + " check failed\n");
    }

    @Test
    void aScoreWithOldPartsIsMarkedAndHasNoVerdict() {
        Standing saved = TWO_FAIL.after(new Event.Saved()).after(new Event.Graded(Reports.full(Swim.item("ping_ack"))));
        String stale = "  score out of date (95.0): 9 of 10 tasks not graded since this save";

        assertThat(lines(saved, 24, 80)).contains(stale).noneMatch(line -> line.contains("pass mark"));
        assertThat(SCREEN.afterItems(saved)).contains(stale);
    }

    @Test
    void showsWhyThereIsNoGradeInPlaceOfTheFailure() {
        Standing broken = TWO_FAIL.after(new Event.Graded(Reports.notCompiled("GossipProtocol.java:7: no ;")));

        assertThat(text(broken, 100))
                .contains("not graded: it does not compile:\n  GossipProtocol.java:7: no ;\n")
                .contains("  ping_ack ")
                .doesNotContain("ping_ack.a");
    }

    @Test
    void namesTheTodosThatAreLeft() {
        Standing open = Reports.graded(Reports.todo(Swim.item("bootstrap"), Swim.item("bootstrap")));
        assertThat(text(open, 100)).contains("Not written yet", "Next: TODO 1: bootstrap (GossipProtocol.java:56)");
    }

    @Test
    void namesNoTodoFromBeforeTheSave() {
        Standing saved = Reports.graded(Reports.todo(Swim.item("leave"), Swim.item("bootstrap")))
                .after(new Event.Saved())
                .after(new Event.Graded(Reports.full(Swim.item("bootstrap"))));

        assertThat(text(saved, 100))
                .contains("Next: task 9, leave")
                .doesNotContain("Not written yet", "GossipProtocol.java:56");
    }

    @Test
    void saysThatWhatHungGoesOn() {
        Standing stuck = Reports.graded(Reports.failing(Swim.item("leave"), Outcome.TIMED_OUT, "c"));
        assertThat(text(stuck, 100)).contains("The call that hung is still running");
        assertThat(text(TWO_FAIL, 100)).doesNotContain("What hung");
    }

    @Test
    void anOldFailureSaysSo() {
        assertThat(text(TWO_FAIL, 100)).contains("  failure 1 of 3\n").doesNotContain("before this save");
        assertThat(text(TWO_FAIL.after(new Event.Saved()), 100)).contains("  failure 1 of 3, from before this save\n");
    }

    @Test
    void inALowWindowFullItemsGoFirstAndThenAllButTheFailure() {
        assertThat(lines(TWO_FAIL, 18, 100)).contains("  and 8 in full").noneMatch(line -> line.contains("bootstrap"));
        assertThat(lines(TWO_FAIL, 13, 100))
                .anyMatch(line -> line.startsWith("  ping_ack  Core"))
                .anyMatch(line -> line.contains("hint      first"))
                .noneMatch(line -> line.contains("leave"))
                .last()
                .isEqualTo("  " + Key.legend(Standing.START.terms()));
        assertThat(lines(TWO_FAIL, 10, 100)).hasSize(10).anyMatch(line -> line.endsWith("press m for more"));
    }

    @Test
    void noWindowIsTooSmall() {
        for (int rows = 1; rows < 30; rows++) {
            assertThat(lines(TWO_FAIL, rows, 1)).hasSizeLessThanOrEqualTo(rows);
        }
    }

    @Test
    void inANarrowWindowTextIsWrappedAndACommandCanStillBeCopied() {
        List<String> narrow = lines(Reports.graded(Reports.failing(Swim.item("leave"), "c")), 100, 40);

        assertThat(narrow).contains("    hint      first hint of leave.c");
        assertThat(String.join("\n", narrow).replace("\\\n", ""))
                .contains("    replay    grading/kit replay leave.c~1~AZpbZYdb exercise\n");
        assertThat(narrow).filteredOn(line -> line.endsWith("\\")).allMatch(line -> line.length() == 40);
    }

    private static String text(Standing standing, int rows) {
        return String.join("\n", lines(standing, rows, 100));
    }

    private static List<String> lines(Standing standing, int rows, int columns) {
        return SCREEN.lines(standing, Size.of(columns, rows));
    }
}
