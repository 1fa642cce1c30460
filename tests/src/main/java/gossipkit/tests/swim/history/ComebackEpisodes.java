package gossipkit.tests.swim.history;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.DEAD;
import static gossipkit.swim.MemberState.LEFT;
import static gossipkit.swim.MemberState.SUSPECT;
import static gossipkit.tests.swim.history.Incarnation.ONE_HIGHER;
import static gossipkit.tests.swim.history.Incarnation.SAME;
import static gossipkit.tests.swim.history.Sender.from;

import gossipkit.swim.MemberState;
import gossipkit.tests.Draw;
import gossipkit.tests.swim.history.Claiming.Claim;
import gossipkit.tests.swim.history.Delivery.Gossip;
import gossipkit.tests.swim.history.Delivery.Ping;
import gossipkit.tests.swim.history.Delivery.Sync;
import gossipkit.tests.swim.history.Delivery.SyncRequest;
import gossipkit.tests.swim.history.Timing.Ticks;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Generates the episodes (see {@link EpisodeGenerator}) in which a SWIM peer dies and is heard of again. */
record ComebackEpisodes(Draw draw, HistoryChoices choices, Consumer<Move> history) {

    /** A peer dies or leaves, and returns. With an unchanged incarnation, it is accepted only if it was forgotten. */
    void deathAndReturn() {
        int who = draw.oneIn(3) ? choices.stranger() : choices.peer();
        List<MemberState> states = List.of(
                draw.of(List.of(SUSPECT, SUSPECT, DEAD)),
                draw.of(List.of(DEAD, LEFT)),
                draw.of(List.of(ALIVE, SUSPECT)),
                draw.of(List.of(SUSPECT, DEAD)));
        for (MemberState state : states) {
            add(new Claim(who, state, draw.of(List.of(SAME, SAME, ONE_HIGHER))));
            add(draw.oneIn(3) ? new SyncRequest(from(choices.peer())) : new Gossip(from(choices.peer())));
            add(Ticks.answered(draw.of(0, 1, 2)));
        }
    }

    /** Repeats a message after the peer that it is about has died. If the peer is forgotten, the claim wins again. */
    void lateCopy() {
        int who = choices.stranger();
        Move news = new Claim(who, ALIVE, Incarnation.exactly(10));
        Function<Sender, Move> ping = sender -> new Ping(sender, Seq.USUAL);
        Move carrier = draw.<Function<Sender, Move>>of(List.of(Sync::new, Gossip::new, ping, SyncRequest::new))
                .apply(from(choices.peer()));
        add(news, carrier, new Claim(who, draw.of(List.of(DEAD, LEFT)), SAME));
        add(carrier instanceof Ping ? new Gossip(from(choices.peer())) : ping.apply(from(choices.peer())));
        add(Ticks.answered(2), news, carrier);
    }

    private void add(Move... moves) {
        List.of(moves).forEach(history);
    }
}
