package gossipkit.tests.swim.history;

import static gossipkit.swim.MemberState.DEAD;
import static gossipkit.swim.MemberState.LEFT;
import static gossipkit.swim.MemberState.SUSPECT;
import static gossipkit.tests.swim.history.Incarnation.ONE_HIGHER;
import static gossipkit.tests.swim.history.Incarnation.ONE_LOWER;
import static gossipkit.tests.swim.history.Incarnation.SAME;
import static gossipkit.tests.swim.history.Incarnation.TWO_HIGHER;

import gossipkit.swim.MemberState;
import gossipkit.tests.Draw;
import gossipkit.tests.swim.history.Timing.Span;
import gossipkit.tests.swim.history.Timing.Wait;
import java.util.List;
import java.util.stream.IntStream;

/** Picks the peers, states and numbers for one random SWIM history. Each history has its own rate of edge cases. */
final class HistoryChoices {

    private static final int PEER_MAX = 7;

    private final Draw draw;
    private final int lastPeer;
    private final boolean awkwardNumbers;
    private final int unusualOneIn;
    private final int elsewhereOneIn;
    private final List<Integer> unusualMembers;

    HistoryChoices(Draw draw) {
        this.draw = draw;
        lastPeer = draw.between(2, PEER_MAX);
        awkwardNumbers = draw.oneIn(3);
        unusualOneIn = draw.of(2, 3, 4);
        elsewhereOneIn = draw.of(2, 6, 12);
        unusualMembers = draw.mix(IntStream.range(0, Move.CROWD).boxed().toList());
    }

    /** The peers have the numbers from 2 to this one. */
    int lastPeer() {
        return lastPeer;
    }

    int peer() {
        return draw.between(2, lastPeer);
    }

    /** One of a few members that are not known at first. */
    int stranger() {
        return Move.CROWD + draw.between(1, 4);
    }

    /** Usually a peer; otherwise a role of {@link Move}, an unknown member, or the member under test. */
    int anybody() {
        return draw.oneIn(unusualOneIn) ? draw.of(unusualMembers) : peer();
    }

    /** Decides whether a message comes from the sender's second address. */
    boolean elsewhere() {
        return draw.oneIn(elsewhereOneIn);
    }

    Sender sender(int peer) {
        return new Sender(peer, elsewhere());
    }

    <T> T any(T[] constants) {
        return amongFirst(constants.length, constants);
    }

    <T> T amongFirst(int count, T[] constants) {
        return constants[draw.below(count)];
    }

    MemberState state() {
        return any(MemberState.values());
    }

    /** Any state but ALIVE. */
    MemberState accusation() {
        return draw.of(List.of(SUSPECT, DEAD, LEFT));
    }

    /** The incarnation at which a peer is first heard of. */
    Incarnation firstIncarnation() {
        return awkwardNumbers ? incarnation() : SAME;
    }

    Incarnation incarnation() {
        List<Incarnation> all = Incarnation.ALL;
        if (draw.oneIn(40)) {
            return all.get(all.size() - draw.between(1, Incarnation.HUGE.size()));
        }
        return awkwardNumbers && draw.oneIn(4)
                ? draw.of(all.subList(Incarnation.NEAR.size(), all.size()))
                : draw.of(List.of(SAME, SAME, SAME, ONE_HIGHER, ONE_HIGHER, TWO_HIGHER, ONE_LOWER));
    }

    Incarnation sameOrHigher() {
        return draw.of(List.of(SAME, ONE_HIGHER));
    }

    Seq seq() {
        return draw.of(List.of(Seq.USUAL, Seq.USUAL, Seq.OWN, Seq.choice(draw.below(Seq.CHOICES))));
    }

    Move anyWait() {
        return new Wait(amongFirst(5, Span.values()));
    }
}
