package gossipkit.sim;

import static gossipkit.sim.LoneMember.address;
import static gossipkit.sim.LoneMember.claim;
import static gossipkit.sim.LoneMember.id;
import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.SUSPECT;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.net.Address;
import gossipkit.sim.StubProtocol.Heard;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class LoneMemberTest {

    private static final Ping PING = new Ping(7, id(1), List.of());
    private static final Member SECOND = new Member(id(2), SUSPECT, 3, address(2), Map.of(), Instant.EPOCH);

    private final LoneMember lone = new LoneMember(StubProtocol::new);

    private static StubProtocol stub(LoneMember member) {
        return (StubProtocol) member.protocol();
    }

    /** A member that sends each message back, knows {@link #SECOND}, and answers ticks and timers as it is told. */
    private static LoneMember answering(Function<String, List<GossipAction>> answers) {
        return new LoneMember(
                (id, address, config, random, clock) -> new StubProtocol(id, address, config, random, clock) {
                    @Override
                    List<GossipAction> answer(String call) {
                        return answers.apply(call);
                    }

                    @Override
                    public List<GossipAction> handleMessage(Address from, GossipMessage message) {
                        return List.of(new Send(from, message));
                    }

                    @Override
                    public List<Member> allMembers() {
                        return List.of(SECOND);
                    }
                });
    }

    @Test
    void hasTheNameAddressAndRandomNumbersOfTheFirstMemberOfASimulation() {
        StubProtocol first = StubProtocol.stub(StubProtocol.cluster(SimulationSettings.of(1, 1)), 1);

        assertThat(stub(lone).id).isEqualTo(first.id);
        assertThat(stub(lone).address).isEqualTo(first.address);
        assertThat(stub(lone).random.nextLong()).isEqualTo(first.random.nextLong());
    }

    @Test
    void ticksAtTheEndOfEachProbeInterval() {
        LoneMember slow =
                new LoneMember(StubProtocol::new, GossipConfig.defaults().withProbeInterval(ofSeconds(2)));

        slow.runFor(ofSeconds(3));
        slow.runFor(ofSeconds(3));

        assertThat(stub(slow).ticks()).containsExactly(2_000L, 4_000L, 6_000L);
    }

    @Test
    void firesTimersByTheirTimeAndThenInTheOrderOfAsking() {
        lone.runFor(ofMillis(100));
        lone.call(member -> List.of(
                new ScheduleTimer("too late", ofMillis(301)),
                new ScheduleTimer("second", ofMillis(300)),
                new ScheduleTimer("third", ofMillis(300)),
                new ScheduleTimer("first", ofMillis(50))));

        lone.runFor(ofMillis(300));

        assertThat(stub(lone).heard())
                .containsExactly(
                        new Heard(150, "timer first"), new Heard(400, "timer second"), new Heard(400, "timer third"));
    }

    @Test
    void aRunReturnsOnlyItsOwnActionsAlsoThoseOfTimersThatItStarted() {
        GossipAction timer = new ScheduleTimer("probe", ofMillis(500));
        GossipAction send = new Send(address(2), PING);
        LoneMember member = answering(call -> List.of(call.equals("tick") ? timer : send));

        Reaction first = member.runFor(ofMillis(1_500));
        Reaction second = member.runFor(ofMillis(500));

        assertThat(first.actions()).containsExactly(timer, send);
        assertThat(second.actions()).containsExactly(timer);
    }

    @Test
    void messagesComeFromTheAddressOfTheirSender() {
        LoneMember echo = answering(call -> List.of());

        assertThat(echo.receive(3, PING).actions()).containsExactly(new Send(address(3), PING));
        assertThat(echo.hear(4, ALIVE, 5).actions())
                .containsExactly(new Send(address(2), new Gossip(List.of(claim(4, ALIVE, 5)))));
    }

    @Test
    void theViewOfAnUnknownMemberNamesIt() {
        LoneMember member = answering(call -> List.of());

        assertThat(member.viewOf(2).toUpdate()).isEqualTo(claim(2, SUSPECT, 3));
        assertThatThrownBy(() -> member.viewOf(3))
                .isInstanceOf(NoSuchElementException.class)
                .hasMessage("allMembers() does not list node3");
    }

    @Test
    void aReactionSelectsByKindAndReceiver() {
        Ack ack = new Ack(8, id(1), List.of());
        Ping other = new Ping(9, id(1), List.of());
        ScheduleTimer timer = new ScheduleTimer("probe", ofSeconds(1));
        Reaction reaction = new Reaction(
                List.of(new Send(address(2), PING), timer, new Send(address(2), ack), new Send(address(3), other)));

        assertThat(reaction.actions(ScheduleTimer.class)).containsExactly(timer);
        assertThat(reaction.sent(Ping.class)).containsExactly(PING, other);
        assertThat(reaction.sentTo(2, Ping.class)).containsExactly(PING);
    }

    @Test
    void timersThatStartEachOtherWithoutDelayEndTheRun() {
        LoneMember restless = answering(call -> List.of(new ScheduleTimer("again", Duration.ZERO)));

        assertThatThrownBy(() -> restless.runFor(ofSeconds(1))).isInstanceOf(BudgetExhausted.class);
    }

    @Test
    void timeDoesNotRunBackwards() {
        assertThatThrownBy(() -> lone.runFor(ofMillis(-1))).isInstanceOf(IllegalArgumentException.class);
    }
}
