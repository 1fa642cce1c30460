package gossipkit.grading.cluster.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.cluster.simulation.ClusterRunner;
import gossipkit.grading.cluster.simulation.Recording;
import gossipkit.grading.cluster.simulation.Recordings;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.fixtures.SwimTrace;
import gossipkit.net.Address;
import gossipkit.sim.TraceEvent;
import gossipkit.sim.TraceEvent.Arrived;
import gossipkit.sim.TraceEvent.Lost;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.simulation.ProcessState;
import gossipkit.tests.swim.simulation.SwimSimulation;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class AnimationTest {

    private static final MemberId A = new MemberId("node1");
    private static final MemberId B = new MemberId("node2");
    private static final GossipMessage GOSSIP = new GossipMessage.Gossip(
            List.of(new MemberUpdate(B, MemberState.SUSPECT, 3, Address.parse("10.0.0.2:1"), Map.of())));

    @Test
    void aProcessJoinsWithItsFirstMessageStallsCrashesStartsAnewAndLeaves() {
        JsonNode processes = read(
                        sent(1, 1, A, B),
                        sent(2, 2, A, B),
                        SwimTrace.noted(10, Optional.of(A), "pause 500 ms"),
                        sent(600, 3, B, A),
                        SwimTrace.crashed(700, A),
                        SwimTrace.noted(800, Optional.of(A), "restart"),
                        SwimTrace.called(900, B, "leave()"),
                        SwimTrace.crashed(950, B))
                .path("looks");

        assertThat(summed(processes.path("at"))).containsExactly(1, 10, 510, 600, 700, 800, 900);
        assertThat(numbers(processes.path("member"))).containsExactly(0, 0, 0, 1, 0, 0, 1);
        assertThat(numbers(processes.path("look")))
                .containsExactly(states(
                        ProcessState.RUNNING,
                        ProcessState.PAUSED,
                        ProcessState.RUNNING,
                        ProcessState.RUNNING,
                        ProcessState.CRASHED,
                        ProcessState.OUTSIDE,
                        ProcessState.LEFT));
    }

    @Test
    void aNewProcessBelievesNothing() {
        JsonNode beliefs = read(
                        SwimTrace.changed(5, A, B, Optional.empty(), MemberState.ALIVE),
                        SwimTrace.changed(9, A, B, Optional.of(MemberState.ALIVE), MemberState.SUSPECT),
                        SwimTrace.noted(20, Optional.of(A), "restart"))
                .path("links");

        assertThat(summed(beliefs.path("at"))).containsExactly(5, 9, 20);
        assertThat(numbers(beliefs.path("look"))).containsExactly(1, 2, 0);
    }

    @Test
    void whoTakesNoPartIsLeftOut() {
        MemberId ghost = new MemberId("ghost");
        JsonNode data = read(SwimTrace.changed(5, A, ghost, Optional.empty(), MemberState.ALIVE), sent(6, 1, ghost, A));

        assertThat(data.path("links").path("at")).isEmpty();
        assertThat(data.path("messages").path("at")).isEmpty();
    }

    @Test
    void eachMessageHasItsFateAndWhatItSays() {
        JsonNode messages = read(
                        sent(1, 1, A, B),
                        sent(2, 2, A, B),
                        new Lost(2, 2, "loss"),
                        new Arrived(15, 1),
                        SwimTrace.sent(20, 3, B, Optional.empty(), new GossipMessage.Ping(7, B, List.of())))
                .path("messages");

        assertThat(summed(messages.path("at"))).containsExactly(1, 2, 20);
        assertThat(numbers(messages.path("takes"))).containsExactly(14, 0, 0);
        assertThat(numbers(messages.path("to"))).containsExactly(1, 1, -1);
        assertThat(texts(messages, "fate", "fates"))
                .containsExactly("arrives", "loss", "is still under way at the end");
        assertThat(texts(messages, "label", "labels")).containsExactly("Gossip", "Gossip", "Ping 7");
        assertThat(numbers(messages.path("carried"))).containsExactly(1, 1, 0);
        assertThat(texts(messages, "claims", "claimTexts")).containsExactly("node2 SUSPECT@3", "node2 SUSPECT@3");
    }

    @Test
    void whatIsDoneToSeveralAtOnceIsOneMark() {
        JsonNode marks = read(
                        SwimTrace.called(0, A, "bootstrap([])"),
                        SwimTrace.called(0, B, "bootstrap([])"),
                        SwimTrace.called(1, A, "tick()"),
                        SwimTrace.noted(5, Optional.empty(), "partition node1 node2"),
                        SwimTrace.crashed(9, A),
                        SwimTrace.crashed(9, B),
                        SwimTrace.noted(10, Optional.empty(), "heal"))
                .path("marks");

        assertThat(marks.findValuesAsString("text"))
                .containsExactly("join: node1, node2", "partition: node1, node2", "crash: node1, node2", "heal");
        assertThat(marks.findValuesAsString("at")).containsExactly("0", "5", "9", "10");
    }

    @Test
    void partitionsHoldTogetherUntilTheyAreHealed() {
        JsonNode partitions = read(
                        SwimTrace.noted(5, Optional.empty(), "partition node2"),
                        SwimTrace.noted(6, Optional.empty(), "partition node1 node2"),
                        SwimTrace.noted(7, Optional.empty(), "heal"))
                .path("partitions");

        assertThat(partitions)
                .hasToString("[{\"at\":5,\"sides\":[[1]]},{\"at\":6,\"sides\":[[1],[0,1]]},{\"at\":7,\"sides\":[]}]");
    }

    @Test
    void moreClaimsThanAPageBearsAreLeftOutAndThatIsSaid() {
        MemberUpdate update = new MemberUpdate(B, MemberState.ALIVE, 0, Address.parse("10.0.0.2:1"), Map.of());
        GossipMessage huge = new GossipMessage.Sync(Collections.nCopies(Messages.CLAIMS_MAX + 1, update));
        String page = Recordings.page("a run", List.of(SwimTrace.sent(0, 1, A, Optional.of(B), huge)), List.of());

        assertThat(page).contains("left out").contains("\"claims\":[]").contains("\"labels\":[\"Sync\"]");
    }

    @Test
    void tooMuchForAPageIsRefusedWithAWayOut() {
        Recording<?> crowd = new Recording<>(new SwimSimulation(), ClusterRunner.names(1_001));
        assertThatThrownBy(() -> Animation.of(crowd, 1_000, 1, List.of()))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("1001 members, at most 1000; take fewer members");

        Recording<?> flood = new Recording<>(new SwimSimulation(), ClusterRunner.names(2));
        Collections.nCopies(Animation.EVENTS_MAX + 1, sent(1, 1, A, B)).forEach(flood);
        assertThatThrownBy(() -> Animation.of(flood, 1_000, 1, List.of()))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("2000001 messages");
    }

    private static TraceEvent sent(long atMillis, long number, MemberId from, MemberId to) {
        return SwimTrace.sent(atMillis, number, from, Optional.of(to), GOSSIP);
    }

    private static JsonNode read(TraceEvent... events) {
        Recording<?> recording = new Recording<>(new SwimSimulation(), SwimTrace.names(A, B));
        List.of(events).forEach(recording);
        recording.end(6_000);
        try {
            return JsonMapper.builder()
                    .build()
                    .readTree(Animation.of(recording, 1_000, 6_000, List.of()).json());
        } catch (JacksonException e) {
            throw new AssertionError(e);
        }
    }

    private static int[] states(ProcessState... states) {
        return List.of(states).stream().mapToInt(Enum::ordinal).toArray();
    }

    private static int[] numbers(JsonNode column) {
        return IntStream.range(0, column.size()).map(i -> column.get(i).asInt()).toArray();
    }

    private static int[] numbers(JsonNode rows, String field) {
        return rows.findValues(field).stream().mapToInt(JsonNode::asInt).toArray();
    }

    private static int[] summed(JsonNode column) {
        int[] numbers = numbers(column);
        for (int i = 1; i < numbers.length; i++) {
            numbers[i] += numbers[i - 1];
        }
        return numbers;
    }

    private static List<String> texts(JsonNode columns, String column, String table) {
        return IntStream.of(numbers(columns.path(column)))
                .mapToObj(number -> columns.path(table).get(number).asString())
                .toList();
    }

    /** At the start, and in the middle of each second. */
    private static int[] at(JsonNode curves, String column, int perSecond) {
        int[] all = numbers(curves.path(column));
        return IntStream.range(0, 6)
                .map(second -> all[second == 0 ? 0 : second * perSecond - perSecond / 2])
                .toArray();
    }
}
