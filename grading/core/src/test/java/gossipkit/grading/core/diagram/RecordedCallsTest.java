package gossipkit.grading.core.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.diagram.BeliefChart.Span;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Moment;
import gossipkit.tests.story.Story;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What diagrams and charts make of the recorded calls of a run. */
class RecordedCallsTest {

    private final List<Event> events = new ArrayList<>();
    private final List<RecordedCall> calls = new ArrayList<>();

    @Test
    void timersOfOneNameFireInTheOrderInWhichTheyAreDue() {
        sets(0, "a", 900);
        sets(100, "a", 200);
        fires(300, "a");
        fires(900, "a");

        assertThat(diagram().rows())
                .map(row -> row.call().orElseThrow().setBy().orElse(0))
                .containsExactly(0, 0, 2, 1);
        assertThat(new Drawing(diagram()).timerPaths()).hasSize(2);
    }

    @Test
    void aTimerThatIsNotDueOrIsAnotherMembersIsNotSaidToFire() {
        sets(0, "a", 900);
        fires(899, "a");
        fires(900, "b");

        assertThat(diagram().text()).contains("sets timer \"t\" for 900 ms").doesNotContain("was set");
    }

    @Test
    void aChartFollowsWhatTheRunningMembersDisagreeOn() {
        holds(0, "a", Map.of("x", "1", "y", "1"));
        holds(0, "b", Map.of("x", "1", "y", "1"));
        holds(0, "c", Map.of("y", "1"));
        events.add(new Event.Crashed(5, "c"));
        holds(9, "a", Map.of("x", "1", "y", "2"));
        events.add(new Event.Changed(9, "a", "y", "1 -> 2"));

        assertThat(chart().legend()).containsExactly("y: 1", "y: 2");
        assertThat(chart().lanes().get(0).spans()).containsExactly(new Span(0, 0), new Span(9, 1));
        assertThat(chart().lanes().get(2).spans()).endsWith(new Span(5, Span.DOWN));
        assertThat(chart().faults()).containsExactly(new BeliefChart.Fault(5, "c", "crashed"));
    }

    @Test
    void aBeliefEndsWithACallAfterWhichTheStateIsUnknown() {
        holds(0, "a", Map.of("x", "1"));
        holds(0, "b", Map.of("x", "1"));
        fires(7, "a");

        assertThat(chart().lanes().get(0).spans()).endsWith(new Span(7, Span.OTHER));
    }

    @Test
    void deliveriesAddUpAcrossARestart() {
        events.add(new Event.Changed(1, "a", "m1", "delivered"));
        events.add(new Event.Noted(2, Optional.of("a"), "restart", true));
        events.add(new Event.Changed(3, "a", "m1", "delivered"));

        assertThat(chart().legend()).containsExactly("m1: delivered", "m1: delivered, delivered");
    }

    @Test
    void aLabWithStatesGetsOneColourForEachStateAndItsOwnWordsInTheBars() {
        holds(0, "a", Map.of("x", "UP@0", "y", "UP@0"));
        holds(0, "b", Map.of("x", "UP@0"));
        for (int version = 1; version <= 12; version++) {
            holds(version, "a", Map.of("x", "UP@0", "y", "UP@" + version + " at another address"));
        }
        holds(20, "a", Map.of("x", "UP@0", "y", "DOWN@12"));

        BeliefChart chart = BeliefChart.of(story(), calls, Optional.empty(), List.of("UP", "DOWN"))
                .orElseThrow();

        List<Span> spans = chart.lanes().get(0).spans();
        assertThat(chart.topic()).isEqualTo("y");
        assertThat(spans)
                .map(span -> chart.label(span.belief()))
                .startsWith("UP@0", "UP@1")
                .endsWith("UP@12", "DOWN@12");
        assertThat(spans)
                .map(span -> chart.css(span.belief()))
                .containsOnly("state0", "state1")
                .endsWith("state0", "state1");
        assertThat(chart.label(chart.lanes().get(1).lastBelief())).isEqualTo("not in its view");
    }

    @Test
    void membersThatAgreeAtTheEndAreChartedOnTheEntryThatChangedMost() {
        holds(0, "a", Map.of("x", "UP@0", "y", "UP@0"));
        holds(5, "a", Map.of("x", "UP@0", "y", "UP@1"));

        assertThat(BeliefChart.of(story(), calls, Optional.empty(), List.of("UP"))
                        .orElseThrow()
                        .topic())
                .isEqualTo("y");
    }

    @Test
    void onlyTheCallsThatTheCheckBlamesAreMarked() {
        fires(0, "a");
        fires(1, "a");
        fires(2, "a");
        Diagram blamed = Diagram.of(
                        story(), Optional.empty(), List.of(), calls, Optional.of(new FailedStep(List.of(2, 3))))
                .orElseThrow();

        assertThat(new Drawing(blamed).steps()).map(Step::breaksRule).containsExactly(false, true, true);
        assertThat(new Drawing(diagram()).marksStep()).isFalse();
    }

    @Test
    void aMarkedCallStaysInALongRunThatGoesOnAfterIt() {
        IntStream.range(0, 400).forEach(at -> fires(at, "a"));

        Diagram diagram = failing(200);

        assertThat(marked(diagram)).singleElement().asString().contains("199", "[200]");
        assertThat(marked(diagram.end(5, 80))).hasSize(1);
        assertThat(diagram.rows()).hasSizeLessThan(Diagram.LINES_MAX);
    }

    @Test
    void aFailureThatBlamesNoDrawnCallMarksTheEndOfTheRun() {
        fires(0, "a");

        for (Diagram diagram : List.of(failing(), failing(7))) {
            assertThat(marked(diagram)).singleElement().asString().endsWith("the check fails here");
            assertThat(new Drawing(diagram).marksMoment()).isTrue();
        }
        assertThat(marked(diagram())).isEmpty();
    }

    @Test
    void aCallThatDropsAnEntryShowsThatItIsForgotten() {
        IntStream.range(0, 200).forEach(at -> fires(at, "a"));
        RecordedCall.State state = new RecordedCall.State(Map.of("b", "DEAD@0", "c", "UP@0"), Map.of("c", "UP@0"));
        call(200, "a", List.of(), Optional.empty(), Optional.of(state));
        IntStream.range(201, 400).forEach(at -> fires(at, "a"));

        assertThat(diagram().text())
                .containsPattern("200  ! +\\[201] b: forgotten; act\\(\\)")
                .doesNotContain("c: ");
    }

    @Test
    void aPhoneHasRoomForFiveColumns() {
        List.of("a", "b", "c", "d", "e").forEach(member -> fires(0, member));

        assertThat(new Drawing(diagram()).onPhone().width()).isLessThanOrEqualTo(360);
    }

    private Diagram failing(Integer... blamed) {
        return Diagram.of(story(), Optional.empty(), List.of(), calls, Optional.of(new FailedStep(List.of(blamed))))
                .orElseThrow();
    }

    private static List<String> marked(Diagram diagram) {
        return diagram.text().lines().filter(line -> line.startsWith("=>")).toList();
    }

    private void sets(long at, String member, long millis) {
        call(
                at,
                member,
                List.of(new RecordedCall.Timer("t", Duration.ofMillis(millis))),
                Optional.empty(),
                Optional.empty());
    }

    private void fires(long at, String member) {
        call(at, member, List.of(), Optional.of("t"), Optional.empty());
    }

    private void holds(long at, String member, Map<String, String> held) {
        call(at, member, List.of(), Optional.empty(), Optional.of(new RecordedCall.State(Map.of(), held)));
    }

    private void call(
            long at,
            String member,
            List<RecordedCall.Timer> timers,
            Optional<String> fired,
            Optional<RecordedCall.State> state) {
        events.add(new Event.Called(at, member, "act()", false));
        int number = calls.size() + 1;
        calls.add(new RecordedCall(
                number,
                number,
                new Moment(events.size(), at),
                member.charAt(0),
                "act",
                timers,
                fired,
                state,
                List.of()));
    }

    private Story story() {
        return new Story("", "step", events, 0, 0, Story.Prelude.NONE);
    }

    private Diagram diagram() {
        return Diagram.of(story(), Optional.empty(), List.of(), calls, Optional.empty())
                .orElseThrow();
    }

    private BeliefChart chart() {
        return BeliefChart.of(story(), calls, Optional.empty(), List.of()).orElseThrow();
    }
}
