package gossipkit.tests.swim.history;

import gossipkit.tests.Draw;
import java.util.List;
import java.util.stream.IntStream;

/** Draws the members and numbers of one random history. Each history has its own habits: some are tame, others odd. */
final class Choices {

    private static final int PEER_MAX = 7;

    private final Draw draw;
    private final int lastPeer;
    private final boolean awkwardNumbers;
    private final int oddMemberOneIn;
    private final int elsewhereOneIn;
    private final List<Integer> oddMembers;

    Choices(Draw draw) {
        this.draw = draw;
        lastPeer = draw.between(2, PEER_MAX);
        awkwardNumbers = draw.oneIn(3);
        oddMemberOneIn = draw.of(2, 3, 4);
        elsewhereOneIn = draw.of(2, 6, 12);
        oddMembers = draw.mix(IntStream.range(0, Move.CROWD).boxed().toList());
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

    /** Mostly one of the peers; else one in a role, a stranger, or the member itself. */
    int anybody() {
        return draw.oneIn(oddMemberOneIn) ? draw.of(oddMembers) : peer();
    }

    /** 1 if a message comes from the sender's other address, else 0. */
    int elsewhere() {
        return draw.oneIn(elsewhereOneIn) ? 1 : 0;
    }

    /** Selects the incarnation at which a peer is first heard of. */
    int firstIncarnation() {
        return awkwardNumbers ? incarnation() : 0;
    }

    /** Selects an incarnation. */
    int incarnation() {
        if (draw.oneIn(40)) {
            return Claims.CHOICES - draw.between(1, Claims.HUGE.size());
        }
        return awkwardNumbers && draw.oneIn(4)
                ? draw.between(Claims.NEAR, Claims.CHOICES - 1)
                : draw.of(0, 0, 0, 1, 1, 2, 3);
    }

    /** Selects a seq. */
    int seq() {
        return draw.of(0, 0, 1, draw.below(20));
    }
}
