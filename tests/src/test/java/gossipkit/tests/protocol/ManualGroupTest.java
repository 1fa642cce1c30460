package gossipkit.tests.protocol;

import static gossipkit.tests.protocol.Chat.heard;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.sim.ProtocolCrash;
import gossipkit.tests.Subject;
import gossipkit.tests.protocol.Chat.Heard;
import gossipkit.tests.protocol.Chat.Line;
import gossipkit.tests.protocol.Chat.Send;
import gossipkit.tests.protocol.ManualGroup.Envelope;
import gossipkit.tests.story.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ManualGroupTest {

    private record CountingMessage(int number, AtomicInteger comparisons) {

        @Override
        public boolean equals(Object other) {
            comparisons.incrementAndGet();
            return other instanceof CountingMessage message && message.number == number;
        }

        @Override
        public int hashCode() {
            return number;
        }
    }

    @AfterEach
    void forgetTheRun() {
        Subject.bind(null, 1);
    }

    private static ManualGroup<Chat> group(Roles roles) {
        return new ManualGroup<>(Chat.PROTOCOL, 4, roles);
    }

    private static void say(ManualGroup<Chat> group, String text, int... to) {
        group.call(1, "say(" + text + ")", chat -> chat.say(text, to));
    }

    @Test
    void messagesWaitUntilTheCheckDeliversRepeatsOrLosesThem() {
        ManualGroup<Chat> group = group(Roles.honest());
        List.of("a", "b", "c").forEach(text -> say(group, text, 2));
        List<Envelope> sent = List.copyOf(group.waiting());

        group.deliver(sent.get(2));
        group.deliverCopy(sent.get(0));
        group.lose(sent.get(1));

        assertThat(group.waiting()).containsExactly(sent.get(0));
        group.deliverAll("G1", 1);
        assertThat(heard(group.told(2))).containsExactly("c", "a", "a");
        assertThat(Chat.events()).filteredOn(Event.Lost.class::isInstance).hasSize(1);
        assertThatIllegalArgumentException().isThrownBy(() -> group.deliver(sent.get(1)));
    }

    @Test
    void aWaitingMessageIsFoundWithoutComparingItWithTheOthers() {
        AtomicInteger comparisons = new AtomicInteger();
        ManualGroup<Chat> group = group(Roles.honest());
        for (int number = 0; number < 100; number++) {
            group.send(1, 2, new CountingMessage(number, comparisons));
        }
        Envelope late = group.waiting().get(90);

        group.lose(late);

        assertThat(comparisons).hasValueLessThanOrEqualTo(1);
        assertThat(group.waiting()).hasSize(99).doesNotContain(late);
    }

    @Test
    void anotherMessageWithTheNumberOfAWaitingOneIsRefused() {
        ManualGroup<Chat> group = group(Roles.honest());
        Envelope sent = group.send(1, 2, new Line("a"));
        Envelope other = new Envelope(sent.number(), sent.step(), 1, 2, new Line("b"));

        assertThatIllegalArgumentException().isThrownBy(() -> group.deliver(other));
        assertThat(group.waiting()).containsExactly(sent);
    }

    @Test
    void aGroupThatNeverRestsBreaksTheRule() {
        ManualGroup<Chat> group = group(Roles.honest());
        say(group, "again", 2);

        assertThatThrownBy(() -> group.deliverAll("G1", 10))
                .hasMessage("G1: expected a group that comes to rest, found more than 10 messages");
    }

    @Test
    void aPlayedMemberSendsOnlyWhatTheCheckHasItSend() {
        ManualGroup<Chat> group = group(Roles.honest().played(4));

        assertThat(group.tell(4, 1, new Line("again")).receivers(Line.class)).containsExactly(Nodes.address(4));
        assertThat(group.waiting()).isEmpty();
        assertThat(group.tell(1, 4, new Line("again")).all()).isEmpty();
    }

    @Test
    void aLiarTellsTwoStoriesRepeatsItselfAndLeavesMembersOut() {
        Liar twoFaced = Liar.twoFaced(Set.of(Nodes.address(3)), honest -> new Send(honest.to(), new Line("y")));
        ManualGroup<Chat> group = group(Roles.honest()
                .lying(1, twoFaced.andThen(Liar.repeating()))
                .lying(1, Liar.silentTo(Set.of(Nodes.address(4)))));

        say(group, "x", 2, 3, 4);
        group.deliverAll("G1", 10);

        assertThat(heard(group.told(2))).containsExactly("x", "x");
        assertThat(heard(group.told(3))).containsExactly("y", "y");
        assertThat(heard(group.told(4))).isEmpty();
        assertThat(heard(group.tell(2, 1, new Line("hi")))).containsExactly("hi");
    }

    @Test
    void aCrashOfALiarKeepsItsCause() {
        ManualGroup<Chat> group = group(Roles.honest().lying(1, Liar.repeating()));

        assertThatThrownBy(() -> group.run(1, "ring(null)", chat -> chat.ring(null)))
                .isInstanceOf(ProtocolCrash.class)
                .hasCauseExactlyInstanceOf(NullPointerException.class);
    }

    @Test
    void eachMemberReadsItsOwnClock() {
        ManualGroup<Chat> group = group(Roles.honest().clockAhead(2, Duration.ofSeconds(-5)));
        group.setClock(3, Instant.MAX);

        say(group, "x", 2, 3, 4);

        assertThat(List.copyOf(group.waiting()).stream()
                        .map(envelope ->
                                group.deliver(envelope).ofType(Heard.class).get(0))
                        .map(Heard::at))
                .containsExactly(Instant.ofEpochSecond(-5), Instant.MAX, Instant.EPOCH);
        assertThat(group.clock(2).instant()).isEqualTo(Instant.ofEpochSecond(-5));
    }

    @Test
    void aMessageToAnUnknownAddressIsLost() {
        ManualGroup<Chat> group = group(Roles.honest());

        say(group, "x", 9);

        assertThat(group.waiting()).isEmpty();
        assertThat(Chat.events()).endsWith(new Event.Lost(1, 1, "no such address"));
    }

    @Test
    void theCheckCannotSendToAMemberThatDoesNotExist() {
        ManualGroup<Chat> group = group(Roles.honest());

        assertThatIllegalArgumentException()
                .isThrownBy(() -> group.send(1, 5, new Line("x")))
                .withMessage("no member 5: they are 1 to 4");
    }

    @Test
    void randomStreamsDifferBetweenMembersAndRepeatBetweenRuns() {
        ManualGroup<Chat> group = group(Roles.honest());

        assertThat(group.ask(1, "draw()", Chat::draw))
                .isEqualTo(group(Roles.honest()).ask(1, "draw()", Chat::draw))
                .isNotEqualTo(group.ask(2, "draw()", Chat::draw));
    }
}
