package gossipkit.tests.swim.history;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.DEAD;
import static gossipkit.swim.MemberState.LEFT;
import static gossipkit.swim.MemberState.SUSPECT;
import static gossipkit.tests.swim.history.Incarnation.ONE_HIGHER;
import static gossipkit.tests.swim.history.Incarnation.SAME;
import static gossipkit.tests.swim.history.Incarnation.TWO_HIGHER;
import static gossipkit.tests.swim.history.Move.CROWD;
import static gossipkit.tests.swim.history.Move.RELAYED;
import static gossipkit.tests.swim.history.Move.REQUESTER;
import static gossipkit.tests.swim.history.Move.SELF;
import static gossipkit.tests.swim.history.Move.TARGET;
import static gossipkit.tests.swim.history.Sender.from;

import gossipkit.swim.MemberState;
import gossipkit.tests.Draw;
import gossipkit.tests.swim.history.Claiming.Claim;
import gossipkit.tests.swim.history.Claiming.ClaimMany;
import gossipkit.tests.swim.history.Claiming.Difference;
import gossipkit.tests.swim.history.Claiming.EarlierLife;
import gossipkit.tests.swim.history.Delivery.Ack;
import gossipkit.tests.swim.history.Delivery.AllAcks;
import gossipkit.tests.swim.history.Delivery.Duplicate;
import gossipkit.tests.swim.history.Delivery.Flaw;
import gossipkit.tests.swim.history.Delivery.Gossip;
import gossipkit.tests.swim.history.Delivery.Ping;
import gossipkit.tests.swim.history.Delivery.PingReq;
import gossipkit.tests.swim.history.Delivery.Sync;
import gossipkit.tests.swim.history.Delivery.SyncRequest;
import gossipkit.tests.swim.history.HostCall.Bootstrap;
import gossipkit.tests.swim.history.HostCall.Key;
import gossipkit.tests.swim.history.HostCall.PassNull;
import gossipkit.tests.swim.history.HostCall.Query;
import gossipkit.tests.swim.history.HostCall.Update;
import gossipkit.tests.swim.history.HostCall.Value;
import gossipkit.tests.swim.history.QueryJudge.NullCall;
import gossipkit.tests.swim.history.Timing.Span;
import gossipkit.tests.swim.history.Timing.StaleTimer;
import gossipkit.tests.swim.history.Timing.Stall;
import gossipkit.tests.swim.history.Timing.Ticks;
import gossipkit.tests.swim.history.Timing.TimerName;
import gossipkit.tests.swim.history.Timing.Wait;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * Generates the episodes of a {@link RandomHistory}: a few related moves each, such as a probe. TARGET, SELF, REQUESTER
 * and RELAYED are the roles of {@link Move}, which stand in for a peer's number.
 */
record EpisodeGenerator(Draw draw, HistoryChoices choices, Consumer<Move> history) {

    /** node101, whose name begins with that of peer {@link Move#CROWD}, node10. */
    private static final int LOOKALIKE = 10 * CROWD + 1;

    /** The kinds of stale timer name that episodes use. {@link EndingEpisodes} uses the remaining kind. */
    private static final TimerName[] STALE_NAMES =
            Arrays.copyOf(TimerName.values(), TimerName.FIRED_WITH_INSERTION.ordinal());

    /** A message of any kind, with up to four claims. */
    void news() {
        int about = choices.anybody();
        for (int claims = draw.of(0, 1, 1, 1, 2, 3, 4); claims > 0; claims--) {
            about = draw.oneIn(3) ? about : choices.anybody();
            MemberState state = draw.of(List.of(ALIVE, ALIVE, ALIVE, SUSPECT, SUSPECT, DEAD, LEFT));
            add(new Claim(about, state, choices.incarnation()));
        }
        message();
    }

    /** Claims about the member itself, some from before a restart, and then other news. */
    void claimsAboutSelf() {
        if (draw.oneIn(4)) {
            add(new Update(draw.of(List.of(Key.ROLE, Key.ZONE)), draw.of(List.of(Value.A, Value.B))));
            add(new EarlierLife(choices.any(Difference.values()), ALIVE, SAME));
            message();
        }
        for (int claims = draw.of(1, 1, 2, 3); claims > 0; claims--) {
            if (draw.oneIn(3)) {
                Difference difference = choices.any(Difference.values());
                add(new EarlierLife(
                        difference, draw.of(List.of(ALIVE, ALIVE, choices.state())), choices.incarnation()));
            } else {
                add(new Claim(SELF, choices.state(), choices.incarnation()));
            }
        }
        news();
    }

    private void message() {
        boolean elsewhere = choices.elsewhere();
        switch (draw.below(8)) {
            case 0, 1 -> add(new Gossip(new Sender(choices.anybody(), elsewhere)));
            case 2 -> add(new Sync(new Sender(choices.anybody(), elsewhere)));
            case 3 -> add(new SyncRequest(new Sender(choices.anybody(), elsewhere)));
            case 4, 5 -> add(new Ping(new Sender(choices.anybody(), elsewhere), choices.seq()));
            case 6 -> request(choices.anybody(), draw.oneIn(4) ? SELF : choices.anybody());
            default -> ack();
        }
    }

    void ack() {
        int via = draw.oneIn(3) ? choices.anybody() : TARGET;
        int back = draw.of(0, 0, 0, 1, 1, 2, 4);
        add(new Ack(via, back, draw.oneIn(4) ? Flaw.values()[draw.between(1, 4)] : Flaw.NONE));
    }

    private void request(int requester, int target) {
        add(new PingReq(choices.sender(requester), target, choices.seq()));
    }

    void relay() {
        request(choices.anybody(), choices.peer());
        eventDuringPing(draw.of(REQUESTER, RELAYED));
        if (draw.oneIn(4)) {
            add(new Claim(draw.of(SELF, REQUESTER, RELAYED), choices.state(), choices.incarnation()));
        }
        if (draw.oneIn(4)) {
            lateAcks();
        } else if (draw.oneIn(4)) {
            // The refutation and the forwarded Ack go to one address.
            add(new Claim(SELF, choices.accusation(), SAME), new Ack(REQUESTER, 0, Flaw.NONE));
        } else {
            ack();
        }
    }

    /** A tick comes between a relayed Ping and its Ack, which is still in time. The tick may forget either end. */
    void relayAcrossTick() {
        add(new Wait(Span.UNTIL_HALF_A_TIMEOUT_BEFORE_TICK));
        request(choices.peer(), choices.peer());
        add(new Claim(draw.of(REQUESTER, RELAYED), choices.accusation(), SAME));
        add(new Gossip(from(choices.peer())), Ticks.unanswered(1), new AllAcks());
    }

    /** Some periods pass, and then each Ping that is still open gets its Ack. */
    private void lateAcks() {
        add(Ticks.answered(draw.of(1, 3, 3, 4)), new AllAcks());
    }

    void probe() {
        add(Ticks.unanswered(1));
        eventDuringPing(TARGET);
        add(new Wait(Span.PROBE_TIMEOUT));
        eventDuringPing(TARGET);
        if (draw.oneIn(2)) {
            int via = draw.of(TARGET, choices.peer(), choices.peer());
            Flaw flaw = draw.of(List.of(Flaw.NONE, Flaw.NONE, Flaw.OTHER_MEMBER, choices.any(Flaw.values())));
            add(new Ack(via, 0, flaw), Ticks.answered(1));
        } else if (draw.oneIn(4)) {
            // The tick that ends the period comes late.
            add(new Stall(draw.between(2, 7)), Ticks.answered(1));
        }
    }

    /** Requests that are open at once, and alike in requester, target or seq. Their Acks come in any order, or late. */
    void severalRelays() {
        int requests = draw.of(2, 2, 3, 6);
        add(new PingReq(from(choices.anybody()), choices.peer(), Seq.USUAL));
        for (int request = 1; request < requests; request++) {
            Sender sender = from(draw.of(REQUESTER, choices.peer()));
            add(new PingReq(sender, draw.of(RELAYED, choices.peer()), draw.of(List.of(Seq.USUAL, choices.seq()))));
        }
        if (draw.oneIn(3)) {
            lateAcks();
        } else {
            acksInAnyOrder(requests);
        }
    }

    private void acksInAnyOrder(int pings) {
        draw.shuffled(pings).forEach(back -> add(new Ack(TARGET, back, Flaw.NONE)));
    }

    /** A member that is not ALIVE sends requests, so several claims that an answer must carry compete for room. */
    void accusedMember() {
        int who = draw.of(choices.peer(), choices.peer(), choices.stranger(), SELF);
        add(new Claim(who, choices.accusation(), choices.sameOrHigher()));
        for (int question = draw.of(1, 1, 2, 6); question > 0; question--) {
            if (draw.oneIn(2 * question)) {
                add(new Claim(SELF, choices.accusation(), choices.sameOrHigher()));
            }
            switch (draw.below(4)) {
                case 0 -> add(new SyncRequest(choices.sender(who)));
                case 1 -> {
                    request(who, draw.of(SELF, who, choices.peer(), choices.peer()));
                    ack();
                }
                default -> add(new Ping(choices.sender(who), choices.seq()));
            }
        }
    }

    /** Treats two peers alike whose name and number collide when concatenated: node10 + 10, and node101 + 0. */
    void collidingNames() {
        MemberState state = draw.of(List.of(SUSPECT, SUSPECT, SUSPECT, ALIVE, DEAD));
        add(
                new Claim(CROWD, state, Incarnation.exactly(10)),
                new PingReq(from(CROWD), choices.peer(), Seq.exactly(10)));
        add(new Wait(draw.of(List.of(Span.PROBE_TIMEOUT, Span.ONE_MS))));
        add(new Claim(LOOKALIKE, state, Incarnation.exactly(0)), new PingReq(from(LOOKALIKE), RELAYED, Seq.exactly(0)));
        acksInAnyOrder(2);
    }

    /** Something happens to that peer, or to all, while a Ping is open. */
    private void eventDuringPing(int who) {
        switch (draw.below(11)) {
            case 0, 1 -> {
                add(new Claim(who, choices.state(), choices.incarnation()));
                message();
            }
            case 2 -> {
                boolean ping = draw.oneIn(2);
                int other = draw.of(TARGET, choices.anybody());
                Seq seq = choices.seq();
                add(ping ? new Ping(new Sender(who, other == SELF), seq) : new PingReq(from(who), other, seq));
            }
            case 3 -> add(new PingReq(from(choices.anybody()), who, choices.seq()));
            case 4 -> add(choices.anyWait());
            case 5 -> news();
            case 6 -> {
                boolean answered = !draw.oneIn(2);
                add(new Ticks(draw.below(2), answered));
            }
            case 7 ->
                add(new ClaimMany(2, choices.lastPeer() - 1, choices.accusation()), new Gossip(from(choices.peer())));
            case 8 ->
                add(new StaleTimer(0, draw.of(List.of(TimerName.PREFIX_AND_RUNNING, TimerName.RUNNING_AND_SUFFIX))));
            default -> {
                // Nothing happens.
            }
        }
    }

    /** One message takes a member back and forth between two states, so the same change happens twice. */
    void flapping() {
        int who = choices.peer();
        MemberState accused = choices.accusation();
        for (Incarnation incarnation : List.of(SAME, ONE_HIGHER, TWO_HIGHER)) {
            add(new Claim(who, ALIVE, incarnation), new Claim(who, accused, incarnation));
        }
        message();
    }

    void update() {
        Key key = draw.of(favouringFirst(Key.values(), 2));
        add(new Update(key, choices.amongFirst(Value.BULK.ordinal(), Value.values())));
    }

    void unusualCall() {
        switch (draw.below(7)) {
            case 0 -> add(new Duplicate());
            case 1 -> add(new Stall(draw.between(1, 6)));
            case 2, 3 -> add(new StaleTimer(draw.below(5), draw.of(favouringFirst(STALE_NAMES, 3))));
            case 4 -> add(new Bootstrap(draw.between(1, 3), !draw.oneIn(2), draw.below(5)));
            case 5 -> add(new Query(draw.of(SELF, choices.anybody(), choices.anybody())));
            default ->
                add(
                        new Claim(choices.anybody(), choices.state(), ONE_HIGHER),
                        new PassNull(choices.any(NullCall.values())));
        }
    }

    private static <T> List<T> favouringFirst(T[] constants, int copies) {
        List<T> all = new ArrayList<>(Collections.nCopies(copies, constants[0]));
        all.addAll(List.of(constants));
        return all;
    }

    private void add(Move... moves) {
        List.of(moves).forEach(history);
    }
}
