package gossipkit.tests.swim.history;

import gossipkit.swim.MemberState;
import gossipkit.tests.Draw;
import gossipkit.tests.swim.history.Move.Kind;
import java.util.List;
import java.util.function.Consumer;

/** The {@link Episodes} in which a member dies and is heard of again. */
record Comebacks(Draw draw, Choices choices, Consumer<Move> history) {

    private static final int STATES = MemberState.values().length;

    /** A member goes, and comes back a little later: newer, or as it was, which wins only if it is forgotten. */
    void secondLife() {
        int who = draw.oneIn(3) ? choices.stranger() : choices.peer();
        for (int state : new int[] {draw.of(1, 1, 2), draw.of(2, 3), draw.of(0, 1), draw.of(1, 2)}) {
            add(Kind.CLAIM, who, state, draw.of(0, 0, 1));
            add(draw.oneIn(3) ? Kind.SYNC_REQUEST : Kind.GOSSIP, choices.peer(), 0, 0);
            add(Kind.TICKS, 0, 1, draw.of(0, 1, 2));
        }
    }

    /** A message comes again after its subject has died, and may be forgotten. Then it is news once more. */
    void lateCopy() {
        int who = choices.stranger();
        Move carrier =
                new Move(draw.of(List.of(Kind.SYNC, Kind.GOSSIP, Kind.PING, Kind.SYNC_REQUEST)), choices.peer(), 0, 0);
        add(Kind.CLAIM, who, 0, Claims.TEN);
        history.accept(carrier);
        add(Kind.CLAIM, who, draw.between(2, STATES - 1), 0);
        add(carrier.kind() == Kind.PING ? Kind.GOSSIP : Kind.PING, choices.peer(), 0, 0);
        add(Kind.TICKS, 0, 1, 2);
        add(Kind.CLAIM, who, 0, Claims.TEN);
        history.accept(carrier);
    }

    private void add(Kind kind, int who, int what, int number) {
        history.accept(new Move(kind, who, what, number));
    }
}
