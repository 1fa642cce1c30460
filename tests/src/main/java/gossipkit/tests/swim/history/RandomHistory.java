package gossipkit.tests.swim.history;

import gossipkit.tests.Draw;
import gossipkit.tests.swim.history.Move.Kind;
import gossipkit.tests.swim.history.Setup.Setting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ObjIntConsumer;

/**
 * Writes a random history. Each one draws its own mix of {@link Episodes}, so that some histories repeat what is rare in
 * a uniform mix: a second death, a long silence, many relays.
 */
final class RandomHistory {

    private static final int DRAIN_TICKS = 12;

    private final Draw draw;
    private final List<Move> moves = new ArrayList<>();
    private final Choices choices;
    private final Episodes episodes;
    private final Comebacks comebacks;
    private final List<Runnable> mix = new ArrayList<>();

    RandomHistory(Draw draw) {
        this.draw = draw;
        choices = new Choices(draw);
        episodes = new Episodes(draw, choices, moves::add);
        comebacks = new Comebacks(draw, choices, moves::add);
    }

    /** A history with unusual settings and a mix of its own. */
    List<Move> any(int events) {
        moves.addAll(Setup.draw(draw));
        if (!draw.oneIn(8)) {
            for (int peer = 2; peer <= choices.lastPeer(); peer++) {
                add(Kind.CLAIM, peer, 0, choices.firstIncarnation());
            }
            add(Kind.SYNC, 2, 0, 0);
        }
        add(Kind.UPDATES, 0, 0, draw.of(0, 0, 0, 1));
        add(Kind.DRAIN, 0, 0, draw.oneIn(3) ? DRAIN_TICKS : 0);
        mixEpisodes(true);
        happen(events, draw.oneIn(4) ? draw.below(events) : -1);
        return moves;
    }

    /** A long life, with all events but leave. */
    List<Move> longLife(int events) {
        moves.addAll(List.of(Setting.RETENTION_TENTHS.is(30), Setting.SUSPICION_MULTIPLIER.is(2)));
        mixEpisodes(false);
        happen(events, -1);
        return moves;
    }

    private void happen(int events, int leaveAt) {
        for (int event = 0; event < events; event++) {
            draw.of(mix).run();
            if (event == leaveAt || leaveAt >= 0 && event > leaveAt && draw.oneIn(12)) {
                add(Kind.LEAVE, 0, 0, 0);
                draw.of(List.<Runnable>of(episodes::accusedMember, episodes::rumour))
                        .run();
            }
        }
        if (draw.oneIn(4)) {
            everyOtherCall();
        }
        // A Sync may count as a send or not, so one before the queue is drained would hide a count that is off by one.
        add(Kind.DRAIN, 0, 0, draw.oneIn(3) ? 1 : DRAIN_TICKS);
        add(Kind.QUERY, choices.anybody(), 0, 0);
        add(Kind.SYNC_REQUEST, choices.anybody(), choices.elsewhere(), 0);
        add(Kind.TICKS, 0, 1, 1);
    }

    /** The calls that are rare in the mix, each once, in whatever state the history has reached. */
    private void everyOtherCall() {
        for (int call = 0; call < Queries.NULLS; call++) {
            add(Kind.NULL, 0, 0, call);
        }
        add(Kind.BOOTSTRAP, Move.SELF, 1, choices.lastPeer());
        add(Kind.UPDATE, 0, 0, 0);
    }

    private void mixEpisodes(boolean uneven) {
        ObjIntConsumer<Runnable> weigh = (episode, weight) ->
                mix.addAll(Collections.nCopies(uneven ? weight * draw.of(0, 1, 1, 3) : weight, episode));
        mix.addAll(Collections.nCopies(2, episodes::news));
        mix.addAll(Collections.nCopies(2, () -> add(Kind.TICKS, 0, draw.below(2), 1)));
        weigh.accept(episodes::news, 5);
        weigh.accept(episodes::rumour, 2);
        weigh.accept(episodes::relay, 3);
        weigh.accept(episodes::severalRelays, 2);
        weigh.accept(episodes::relayAcrossTick, 1);
        weigh.accept(episodes::probe, 4);
        weigh.accept(episodes::accusedMember, 3);
        weigh.accept(comebacks::secondLife, 2);
        weigh.accept(episodes::twins, 1);
        weigh.accept(comebacks::lateCopy, 1);
        weigh.accept(episodes::flapping, 1);
        weigh.accept(() -> add(Kind.TICKS, 0, 1, draw.of(1, 1, 2, 4)), 2);
        weigh.accept(() -> add(Kind.WAIT, 0, 0, draw.below(5)), 2);
        weigh.accept(() -> add(Kind.DRAIN, 0, 0, DRAIN_TICKS / 2), 2);
        weigh.accept(episodes::ack, 2);
        weigh.accept(() -> add(Kind.UPDATE, 0, draw.of(0, 0, 0, 1, 2, 3, 4), draw.below(4)), 2);
        weigh.accept(episodes::oddity, 3);
    }

    private void add(Kind kind, int who, int what, int number) {
        moves.add(new Move(kind, who, what, number));
    }
}
