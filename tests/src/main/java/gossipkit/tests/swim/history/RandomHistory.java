package gossipkit.tests.swim.history;

import gossipkit.swim.MemberState;
import gossipkit.tests.Awkward;
import gossipkit.tests.Draw;
import gossipkit.tests.swim.history.Move.Kind;
import gossipkit.tests.swim.history.Setup.Setting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ObjIntConsumer;

/**
 * Writes a random history. Each one draws its own mix of events and a few peers, so that some histories repeat what is
 * rare in a uniform mix: a second death, a long silence, many relays.
 */
final class RandomHistory {

    private static final int PEER_MAX = 7;
    private static final int STATES = MemberState.values().length;

    private final Draw draw;
    private final List<Move> moves = new ArrayList<>();
    private final int lastPeer;
    private final boolean awkwardNumbers;
    private final List<Runnable> mix = new ArrayList<>();

    RandomHistory(Draw draw) {
        this.draw = draw;
        lastPeer = draw.between(2, PEER_MAX);
        awkwardNumbers = draw.oneIn(3);
    }

    /** A history with unusual settings and a mix of its own. */
    List<Move> any(int events) {
        settings();
        if (!draw.oneIn(8)) {
            for (int peer = 2; peer <= lastPeer; peer++) {
                add(Kind.CLAIM, peer, 0, awkwardNumbers ? incarnation() : 0);
            }
            add(Kind.SYNC, 2, 0, 0);
        }
        add(Kind.TICKS, 0, 1, draw.oneIn(4) ? 8 : 0);
        mixEvents(true);
        happen(events, draw.oneIn(5) ? draw.below(events) : -1);
        return moves;
    }

    /** A long life, with all events but leave. */
    List<Move> longLife(int events) {
        moves.addAll(List.of(Setting.RETENTION_TENTHS.is(30), Setting.SUSPICION_MULTIPLIER.is(2)));
        mixEvents(false);
        happen(events, -1);
        return moves;
    }

    private void happen(int events, int leaveAt) {
        for (int event = 0; event < events; event++) {
            draw.of(mix).run();
            if (event == leaveAt || leaveAt >= 0 && event > leaveAt && draw.oneIn(12)) {
                add(Kind.LEAVE, 0, 0, 0);
            }
        }
        if (draw.oneIn(4)) {
            everyOtherCall();
        }
        add(Kind.QUERY, anybody(), 0, 0);
        add(Kind.SYNC_REQUEST, anybody(), 0, 0);
        add(Kind.TICKS, 0, 1, draw.oneIn(3) ? 8 : 2);
    }

    /** The calls that are rare in the mix, each once, in whatever state the history has reached. */
    private void everyOtherCall() {
        for (int call = 0; call < Queries.NULLS; call++) {
            add(Kind.NULL, 0, 0, call);
        }
        add(Kind.BOOTSTRAP, Move.SELF, 1, lastPeer);
        add(Kind.UPDATE, 0, 0, 0);
    }

    private void settings() {
        sometimes(3, Setting.INTERVAL_MILLIS, 70, 300, 1_500, 2_750);
        sometimes(2, Setting.TIMEOUT_PERCENT, 1, 20, 33, 70, 99);
        sometimes(3, Setting.INDIRECT_PROBES, 1, 2, 5, 1_000);
        sometimes(1, Setting.SUSPICION_MULTIPLIER, 1, 1, 2, 2, 3, 5, 40, Integer.MAX_VALUE);
        sometimes(2, Setting.FANOUT, 1, 2, 2, 4, 6, 1_000);
        sometimes(2, Setting.MAX_PIGGYBACK, 1, 1, 2, 3, 1_000);
        sometimes(1, Setting.RETENTION_TENTHS, 0, 0, 5, 10, 15, 20, 37, 600, -1);
        sometimes(3, Setting.NAMES, draw.below(Awkward.NAMES.size()));
        sometimes(3, Setting.TICK_FIRST, 1);
        sometimes(1, Setting.RANDOM_STREAM, draw.below(1_000));
    }

    private void sometimes(int oneIn, Setting setting, int... values) {
        if (draw.oneIn(oneIn)) {
            moves.add(setting.is(draw.of(values)));
        }
    }

    private void mixEvents(boolean uneven) {
        ObjIntConsumer<Runnable> weigh = (event, weight) ->
                mix.addAll(Collections.nCopies(uneven ? weight * draw.of(0, 1, 1, 3) : weight, event));
        mix.addAll(Collections.nCopies(2, this::news));
        mix.addAll(Collections.nCopies(2, () -> add(Kind.TICKS, 0, draw.below(2), 1)));
        weigh.accept(this::news, 5);
        weigh.accept(this::rumour, 2);
        weigh.accept(this::relay, 3);
        weigh.accept(this::probe, 3);
        weigh.accept(this::secondLife, 1);
        weigh.accept(() -> add(Kind.TICKS, 0, 1, draw.of(1, 1, 2, 4)), 3);
        weigh.accept(() -> add(Kind.WAIT, 0, 0, draw.below(5)), 2);
        weigh.accept(this::ack, 2);
        weigh.accept(() -> add(Kind.UPDATE, 0, draw.of(0, 0, 1, 2, 3, 4), draw.below(4)), 1);
        weigh.accept(this::oddity, 3);
    }

    /** A message of any kind, with up to four claims. */
    private void news() {
        int about = anybody();
        for (int claims = draw.of(0, 1, 1, 1, 2, 3, 4); claims > 0; claims--) {
            about = draw.oneIn(3) ? about : anybody();
            add(Kind.CLAIM, about, draw.of(0, 0, 0, 1, 1, 2, 3), incarnation());
        }
        message();
    }

    private void rumour() {
        for (int claims = draw.of(1, 1, 2, 3); claims > 0; claims--) {
            if (draw.oneIn(3)) {
                add(Kind.EARLIER_LIFE, draw.below(4), draw.of(0, 0, draw.below(STATES)), incarnation());
            } else {
                add(Kind.CLAIM, Move.SELF, draw.below(STATES), incarnation());
            }
        }
        news();
    }

    private void message() {
        int elsewhere = draw.oneIn(8) ? 1 : 0;
        switch (draw.below(8)) {
            case 0, 1 -> add(Kind.GOSSIP, anybody(), elsewhere, 0);
            case 2 -> add(Kind.SYNC, anybody(), elsewhere, 0);
            case 3 -> add(Kind.SYNC_REQUEST, anybody(), elsewhere, 0);
            case 4, 5 -> add(Kind.PING, anybody(), elsewhere, seq());
            case 6 -> add(Kind.PING_REQ, anybody(), draw.oneIn(4) ? Move.SELF : anybody(), seq());
            default -> ack();
        }
    }

    private void ack() {
        add(
                Kind.ACK,
                draw.oneIn(3) ? anybody() : Move.TARGET,
                draw.of(0, 0, 0, 1, 1, 2, 4),
                draw.oneIn(4) ? draw.between(1, 4) : 0);
    }

    private void relay() {
        add(Kind.PING_REQ, anybody(), peer(), seq());
        meanwhile(draw.of(Move.REQUESTER, Move.RELAYED));
        if (draw.oneIn(4)) {
            add(Kind.CLAIM, draw.of(Move.SELF, Move.REQUESTER, Move.RELAYED), draw.below(STATES), incarnation());
        }
        ack();
    }

    private void probe() {
        add(Kind.TICKS, 0, 0, 1);
        meanwhile(Move.TARGET);
        add(Kind.WAIT, 0, 0, 0);
        meanwhile(Move.TARGET);
    }

    /** Something happens to that peer while a Ping is open. */
    private void meanwhile(int who) {
        switch (draw.below(8)) {
            case 0, 1 -> {
                add(Kind.CLAIM, who, draw.below(STATES), incarnation());
                message();
            }
            case 2 -> add(draw.oneIn(2) ? Kind.PING : Kind.PING_REQ, who, draw.of(0, anybody()), seq());
            case 3 -> add(Kind.PING_REQ, anybody(), who, seq());
            case 4 -> add(Kind.WAIT, 0, 0, draw.below(5));
            case 5 -> mix.get(draw.below(4)).run();
            default -> {
                // Nothing happens.
            }
        }
    }

    /** A peer goes, and comes back a little later: newer, or as it was, which wins only if it is forgotten. */
    private void secondLife() {
        int who = peer();
        for (int state : new int[] {1, draw.of(2, 3), draw.of(0, 1), draw.of(1, 2)}) {
            add(Kind.CLAIM, who, state, draw.of(0, 0, 1));
            add(Kind.GOSSIP, peer(), 0, 0);
            add(Kind.TICKS, 0, 1, draw.of(0, 1, 2));
        }
    }

    private void oddity() {
        switch (draw.below(7)) {
            case 0 -> add(Kind.DUPLICATE, 0, 0, 0);
            case 1 -> add(Kind.STALL, 0, 0, draw.between(1, 6));
            case 2, 3 -> add(Kind.STALE_TIMER, 0, draw.below(5), draw.of(0, 0, 0, 1, 2, 3));
            case 4 -> add(Kind.BOOTSTRAP, draw.between(1, 3), draw.below(2), draw.below(5));
            case 5 -> add(Kind.QUERY, draw.of(Move.SELF, anybody(), anybody()), 0, 0);
            default -> {
                add(Kind.CLAIM, anybody(), draw.below(STATES), 1);
                add(Kind.NULL, 0, 0, draw.below(Queries.NULLS));
            }
        }
    }

    private int incarnation() {
        return awkwardNumbers && draw.oneIn(4)
                ? draw.between(Claims.NEAR, Claims.CHOICES - 1)
                : draw.of(0, 0, 0, 1, 1, 2, 3);
    }

    private int seq() {
        return draw.of(0, 0, 1, draw.below(20));
    }

    private int peer() {
        return draw.between(2, lastPeer);
    }

    /** Mostly one of the peers; else one in a role, a stranger, or the member itself. */
    private int anybody() {
        return draw.oneIn(3) ? draw.below(Move.CROWD) : peer();
    }

    private void add(Kind kind, int who, int what, int number) {
        moves.add(new Move(kind, who, what, number));
    }
}
