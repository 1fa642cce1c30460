package gossipkit.tests.swim.history;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.SUSPECT;
import static gossipkit.tests.swim.history.Incarnation.ONE_HIGHER;
import static gossipkit.tests.swim.history.Incarnation.SAME;
import static gossipkit.tests.swim.history.Move.REQUESTER;
import static gossipkit.tests.swim.history.Move.SELF;
import static gossipkit.tests.swim.history.Sender.from;

import gossipkit.tests.Draw;
import gossipkit.tests.swim.history.Claiming.Claim;
import gossipkit.tests.swim.history.Delivery.Ack;
import gossipkit.tests.swim.history.Delivery.AllAcks;
import gossipkit.tests.swim.history.Delivery.Flaw;
import gossipkit.tests.swim.history.Delivery.Ping;
import gossipkit.tests.swim.history.Delivery.PingReq;
import gossipkit.tests.swim.history.HostCall.Leave;
import gossipkit.tests.swim.history.Timing.Span;
import gossipkit.tests.swim.history.Timing.StaleTimer;
import gossipkit.tests.swim.history.Timing.Ticks;
import gossipkit.tests.swim.history.Timing.TimerName;
import gossipkit.tests.swim.history.Timing.Wait;
import java.util.List;
import java.util.function.Consumer;

/** Generates the last moves of a random SWIM history: situations that {@link EpisodeGenerator} rarely produces. */
record EndingEpisodes(Draw draw, HistoryChoices choices, Consumer<Move> history) {

    /** How many recent timers fire again. A submission may set idle timers besides the one that matters. */
    private static final int RECENT_TIMERS = 3;

    /** Adds a random ending. Peers 2 and 3 become ALIVE first, so that a probe has a target and a relay. */
    void any() {
        add(new Claim(2, ALIVE, ONE_HIGHER), new Claim(3, ALIVE, ONE_HIGHER), Delivery.gossip());
        draw.of(List.<Runnable>of(this::leaveWithOpenPings, this::timersFireAgain, this::accusationInEachMessage))
                .run();
    }

    /** The member leaves during a probe and a relay. The Acks come soon, or periods later. */
    private void leaveWithOpenPings() {
        add(Ticks.unanswered(1), new PingReq(choices.sender(choices.peer()), draw.of(2, 3), choices.seq()));
        add(new Leave(), Ticks.unanswered(draw.of(0, 1, 3, 4)), new AllAcks());
    }

    /** The last timers fire once more while their probe is still open, with their names whole or damaged. */
    private void timersFireAgain() {
        add(Ticks.unanswered(1), new Wait(Span.PROBE_TIMEOUT));
        TimerName name = draw.of(List.of(TimerName.FIRED, TimerName.FIRED_WITH_INSERTION));
        for (int back = 0; back < RECENT_TIMERS; back++) {
            add(new StaleTimer(back, name));
        }
    }

    /** Accuses the member in each message that it must answer, so the refutation competes with a suspicion for room. */
    private void accusationInEachMessage() {
        Sender sender = from(draw.of(2, 3));
        List<Move> messages = List.of(
                new Ping(sender, Seq.USUAL),
                new PingReq(sender, SELF, Seq.USUAL),
                new PingReq(sender, sender.peer(), Seq.USUAL),
                new Ack(REQUESTER, 0, Flaw.NONE));
        for (Move message : messages) {
            add(new Claim(sender.peer(), SUSPECT, ONE_HIGHER), new Claim(SELF, choices.accusation(), SAME), message);
        }
    }

    private void add(Move... moves) {
        List.of(moves).forEach(history);
    }
}
