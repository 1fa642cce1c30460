package gossipkit.tests.protocol;

import static gossipkit.tests.protocol.Chat.send;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.net.Address;
import gossipkit.sim.ProtocolCrash;
import gossipkit.tests.Subject;
import gossipkit.tests.TracedRun;
import gossipkit.tests.protocol.Chat.Heard;
import gossipkit.tests.protocol.Chat.Line;
import gossipkit.tests.protocol.Chat.Timer;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LoneMemberTest {

    private static final Address PEER = Nodes.address(2);

    private final LoneMember<Chat> member = new LoneMember<>(Chat.PROTOCOL);

    @AfterEach
    void forgetTheRun() {
        Subject.bind(null, 1);
    }

    @Test
    void theDiagramShowsCallsAndMessagesButNoTimers() {
        member.call("say(hi)", chat -> List.of(send(2, "hi"), new Timer("later", ofSeconds(1))));
        member.receive(PEER, new Line("ho"));

        assertThat(Chat.events())
                .extracting(event -> event.getClass().getSimpleName())
                .containsExactly("Called", "Sent", "Arrived", "Sent", "Arrived", "Noted");
        assertThat(Chat.events().get(1)).extracting("from", "to").containsExactly("node1", Optional.of("node2"));
    }

    @Test
    void timersRunInOrderWhenTheyAreDue() {
        setTimers(new Timer("c", ofSeconds(3)), new Timer("b", ofSeconds(2)), new Timer("a", ofSeconds(1)));

        assertThat(member.pass(ofSeconds(2)).ofType(Heard.class))
                .containsExactly(new Heard("a", Instant.ofEpochSecond(1)), new Heard("b", Instant.ofEpochSecond(2)));
        assertThat(Chat.heard(member.pass(ofSeconds(5)))).containsExactly("c");
        assertThat(member.clock().instant()).isEqualTo(Instant.ofEpochSecond(7));
    }

    @Test
    void aSkippedTimerRunsLateAndTheClockDoesNotGoBack() {
        setTimers(new Timer("a", ofSeconds(1)));
        member.skipTo(ofSeconds(5));

        assertThat(member.pass(Duration.ZERO).ofType(Heard.class))
                .containsExactly(new Heard("a", Instant.ofEpochSecond(5)));
    }

    @Test
    void aTimerThatSetsItselfForEverIsACrash() {
        setTimers(new Timer("loop", Duration.ZERO));

        assertThatThrownBy(() -> member.pass(ofSeconds(1)))
                .isInstanceOf(ProtocolCrash.class)
                .hasMessageStartingWith("handleTimer(\"loop\") of node1 returned a new timer again and again");
    }

    @Test
    void itsClockCanBeSetForwardToAnyInstantAndStopsAtTheLast() {
        Instant late = Instant.MAX.minusNanos(1);
        member.setClock(late);

        assertThat(member.receive(PEER, new Line("hi")).ofType(Heard.class)).containsExactly(new Heard("hi", late));
        assertThat(Chat.events()).contains(new Event.Noted(0, Optional.of("node1"), "its clock shows " + late, false));
        member.pass(ofSeconds(1));
        assertThat(member.clock().instant()).isEqualTo(Instant.MAX);
        assertThatIllegalArgumentException().isThrownBy(() -> member.setClock(late));
    }

    @Test
    void anExceptionOrNullIsACrashOfTheMember() {
        assertThatThrownBy(() -> member.run("ring(null)", chat -> chat.ring(null)))
                .isInstanceOf(ProtocolCrash.class)
                .hasMessage("ring(null) of node1 threw java.lang.NullPointerException");
        assertThatThrownBy(() -> member.call("say()", chat -> null)).hasMessage("say() of node1 returned null");
        assertThatThrownBy(() -> member.call("say()", chat -> Collections.singletonList(null)))
                .isInstanceOf(ProtocolCrash.class);
    }

    @Test
    void actionsAreComparedInAnyOrderWithoutTimersButEachCopyCounts() {
        Actions found = new Actions(List.of(send(3, "hi"), new Timer("a", Duration.ZERO), send(2, "hi")));

        member.demandActions("S1", List.of(send(2, "hi"), send(3, "hi")), found);
        assertThatThrownBy(
                        () -> member.demandActions("S1", List.of(send(2, "hi"), send(2, "hi"), send(3, "hi")), found))
                .hasMessage("S1: expected Line [text=hi] to node2, node2, node3, found Line [text=hi] to node2, node3");
    }

    @Test
    void aDifferenceThatTheWordsHideIsShownInFull() {
        LoneMember<Chat> terse = new LoneMember<>(Chat.PROTOCOL.withWords(new TracedRun.Words() {
            @Override
            public Message message(Object message, String sender) {
                return new Message("Line", "Line", List.of(), List.of(), true, false);
            }
        }));

        assertThatThrownBy(() -> terse.demandActions("S1", List.of(send(2, "hi")), new Actions(List.of(send(2, "ho")))))
                .hasMessageContainingAll("text=hi", "text=ho");
    }

    @Test
    void aCallWithNullMustThrow() {
        member.demandRefused("ring(null)", chat -> chat.ring(null));

        assertThatThrownBy(() -> member.demandRefused("say(null)", chat -> chat.say(null)))
                .hasMessage("R1: expected say(null) to throw a NullPointerException, found no exception");
    }

    private void setTimers(Timer... timers) {
        member.call("start()", chat -> List.of(timers));
    }
}
