package gossipkit.tests.swim.history;

import gossipkit.swim.MemberState;
import gossipkit.tests.Draw;
import gossipkit.tests.swim.history.Move.Kind;
import java.util.function.Consumer;

/** The parts of which random histories are made. Each is a few moves that belong together. */
final class Episodes {

    private static final int STATES = MemberState.values().length;

    /** The name of this peer is that of {@link Move#CROWD} with a 1 after it. */
    private static final int TWIN = 10 * Move.CROWD + 1;

    private final Draw draw;
    private final Choices choices;
    private final Consumer<Move> history;

    Episodes(Draw draw, Choices choices, Consumer<Move> history) {
        this.draw = draw;
        this.choices = choices;
        this.history = history;
    }

    /** A message of any kind, with up to four claims. */
    void news() {
        int about = choices.anybody();
        for (int claims = draw.of(0, 1, 1, 1, 2, 3, 4); claims > 0; claims--) {
            about = draw.oneIn(3) ? about : choices.anybody();
            add(Kind.CLAIM, about, draw.of(0, 0, 0, 1, 1, 2, 3), choices.incarnation());
        }
        message();
    }

    /** Claims about the member itself, some of them from an earlier life, and then other news. */
    void rumour() {
        if (draw.oneIn(4)) {
            add(Kind.UPDATE, 0, draw.below(2), draw.below(2));
            add(Kind.EARLIER_LIFE, draw.below(4), 0, 0);
            message();
        }
        for (int claims = draw.of(1, 1, 2, 3); claims > 0; claims--) {
            if (draw.oneIn(3)) {
                add(Kind.EARLIER_LIFE, draw.below(4), draw.of(0, 0, draw.below(STATES)), choices.incarnation());
            } else {
                add(Kind.CLAIM, Move.SELF, draw.below(STATES), choices.incarnation());
            }
        }
        news();
    }

    private void message() {
        int elsewhere = choices.elsewhere();
        switch (draw.below(8)) {
            case 0, 1 -> add(Kind.GOSSIP, choices.anybody(), elsewhere, 0);
            case 2 -> add(Kind.SYNC, choices.anybody(), elsewhere, 0);
            case 3 -> add(Kind.SYNC_REQUEST, choices.anybody(), elsewhere, 0);
            case 4, 5 -> add(Kind.PING, choices.anybody(), elsewhere, choices.seq());
            case 6 -> request(choices.anybody(), draw.oneIn(4) ? Move.SELF : choices.anybody());
            default -> ack();
        }
    }

    void ack() {
        add(
                Kind.ACK,
                draw.oneIn(3) ? choices.anybody() : Move.TARGET,
                draw.of(0, 0, 0, 1, 1, 2, 4),
                draw.oneIn(4) ? draw.between(1, 4) : 0);
    }

    private void request(int requester, int target) {
        add(choices.elsewhere() == 1 ? Kind.PING_REQ_FROM_ELSEWHERE : Kind.PING_REQ, requester, target, choices.seq());
    }

    void relay() {
        request(choices.anybody(), choices.peer());
        meanwhile(draw.of(Move.REQUESTER, Move.RELAYED));
        if (draw.oneIn(4)) {
            add(
                    Kind.CLAIM,
                    draw.of(Move.SELF, Move.REQUESTER, Move.RELAYED),
                    draw.below(STATES),
                    choices.incarnation());
        }
        if (draw.oneIn(4)) {
            lateAcks();
        } else if (draw.oneIn(4)) {
            // The answer to a rumour and the forwarded Ack go to one address.
            add(Kind.CLAIM, Move.SELF, draw.between(1, STATES - 1), 0);
            add(Kind.ACK, Move.REQUESTER, 0, 0);
        } else {
            ack();
        }
    }

    /** A tick comes between a relayed Ping and its Ack, which is still in time. The tick may forget either end. */
    void relayAcrossTick() {
        add(Kind.WAIT, 0, 0, Player.SHORTLY_BEFORE_TICK);
        request(choices.peer(), choices.peer());
        add(Kind.CLAIM, draw.of(Move.REQUESTER, Move.RELAYED), draw.between(1, STATES - 1), 0);
        add(Kind.GOSSIP, choices.peer(), 0, 0);
        add(Kind.TICKS, 0, 0, 1);
        add(Kind.ACKS, 0, 0, 0);
    }

    /** Some periods pass, and then each Ping that is still open gets its Ack. */
    private void lateAcks() {
        add(Kind.TICKS, 0, 1, draw.of(1, 3, 3, 4));
        add(Kind.ACKS, 0, 0, 0);
    }

    void probe() {
        add(Kind.TICKS, 0, 0, 1);
        meanwhile(Move.TARGET);
        add(Kind.WAIT, 0, 0, 0);
        meanwhile(Move.TARGET);
        if (draw.oneIn(2)) {
            add(Kind.ACK, draw.of(Move.TARGET, choices.peer(), choices.peer()), 0, draw.of(0, 0, 1, draw.below(5)));
            add(Kind.TICKS, 0, 1, 1);
        } else if (draw.oneIn(4)) {
            // The tick that ends the period comes late.
            add(Kind.STALL, 0, 0, draw.between(2, 7));
            add(Kind.TICKS, 0, 1, 1);
        }
    }

    /** Requests that are open at once, and alike in requester, target or seq. Their Acks come in any order, or late. */
    void severalRelays() {
        int requests = draw.of(2, 2, 3, 6);
        add(Kind.PING_REQ, choices.anybody(), choices.peer(), 0);
        for (int request = 1; request < requests; request++) {
            add(
                    Kind.PING_REQ,
                    draw.of(Move.REQUESTER, choices.peer()),
                    draw.of(Move.RELAYED, choices.peer()),
                    draw.of(0, choices.seq()));
        }
        if (draw.oneIn(3)) {
            lateAcks();
        } else {
            draw.shuffled(requests).forEach(back -> add(Kind.ACK, Move.TARGET, back, 0));
        }
    }

    /** A member is accused and asks for answers, perhaps with a rumour: compulsory copies compete for room. */
    void accusedMember() {
        int who = draw.of(choices.peer(), choices.peer(), choices.stranger(), Move.SELF);
        add(Kind.CLAIM, who, draw.between(1, STATES - 1), draw.below(2));
        for (int question = draw.of(1, 1, 2, 6); question > 0; question--) {
            if (draw.oneIn(2 * question)) {
                add(Kind.CLAIM, Move.SELF, draw.between(1, STATES - 1), draw.below(2));
            }
            switch (draw.below(4)) {
                case 0 -> add(Kind.SYNC_REQUEST, who, choices.elsewhere(), 0);
                case 1 -> {
                    request(who, draw.of(Move.SELF, who, choices.peer(), choices.peer()));
                    ack();
                }
                default -> add(Kind.PING, who, choices.elsewhere(), choices.seq());
            }
        }
    }

    /** The same happens to two peers whose names and numbers read alike when they are joined: node10 10, node101 0. */
    void twins() {
        int state = draw.of(1, 1, 1, 0, 2);
        add(Kind.CLAIM, Move.CROWD, state, Claims.TEN);
        add(Kind.PING_REQ, Move.CROWD, choices.peer(), Peers.SEQ_TEN);
        add(Kind.WAIT, 0, 0, draw.below(2));
        add(Kind.CLAIM, TWIN, state, Claims.ZERO);
        add(Kind.PING_REQ, TWIN, Move.RELAYED, Peers.SEQ_ZERO);
        draw.shuffled(2).forEach(back -> add(Kind.ACK, Move.TARGET, back, 0));
    }

    /** Something happens to that peer, or to all, while a Ping is open. */
    private void meanwhile(int who) {
        switch (draw.below(11)) {
            case 0, 1 -> {
                add(Kind.CLAIM, who, draw.below(STATES), choices.incarnation());
                message();
            }
            case 2 -> add(draw.oneIn(2) ? Kind.PING : Kind.PING_REQ, who, draw.of(0, choices.anybody()), choices.seq());
            case 3 -> add(Kind.PING_REQ, choices.anybody(), who, choices.seq());
            case 4 -> add(Kind.WAIT, 0, 0, draw.below(5));
            case 5 -> news();
            case 6 -> add(Kind.TICKS, 0, draw.below(2), draw.below(2));
            case 7 -> {
                add(Kind.CLAIMS, 2, draw.between(1, STATES - 1), choices.lastPeer() - 1);
                add(Kind.GOSSIP, choices.peer(), 0, 0);
            }
            case 8 -> add(Kind.STALE_TIMER, 0, 0, draw.of(4, 5));
            default -> {
                // Nothing happens.
            }
        }
    }

    /** One message takes a member back and forth between two states, so the same change happens twice. */
    void flapping() {
        int who = choices.peer();
        int accused = draw.between(1, STATES - 1);
        for (int step = 0; step < 3; step++) {
            add(Kind.CLAIM, who, 0, step);
            add(Kind.CLAIM, who, accused, step);
        }
        message();
    }

    void oddity() {
        switch (draw.below(7)) {
            case 0 -> add(Kind.DUPLICATE, 0, 0, 0);
            case 1 -> add(Kind.STALL, 0, 0, draw.between(1, 6));
            case 2, 3 -> add(Kind.STALE_TIMER, 0, draw.below(5), draw.of(0, 0, 0, 0, 1, 2, 3, 4, 5));
            case 4 -> add(Kind.BOOTSTRAP, draw.between(1, 3), draw.below(2), draw.below(5));
            case 5 -> add(Kind.QUERY, draw.of(Move.SELF, choices.anybody(), choices.anybody()), 0, 0);
            default -> {
                add(Kind.CLAIM, choices.anybody(), draw.below(STATES), 1);
                add(Kind.NULL, 0, 0, draw.below(Queries.NULLS));
            }
        }
    }

    private void add(Kind kind, int who, int what, int number) {
        history.accept(new Move(kind, who, what, number));
    }
}
