package gossipkit.sim;

import java.util.List;

/**
 * It is time for a {@link Turn} of one process. Turns that pass during a pause count as one, as with the ticker of a
 * stalled process; afterwards the phase is what it was.
 */
final class Recurring extends MemberEvent {

    private final Life life;

    private final Turn turn;
    private long intervalMillis;

    Recurring(Life life, Turn turn) {
        this.life = life;

        this.turn = turn;
        intervalMillis = Millis.roundedUp(turn.interval());
    }

    long intervalMillis() {
        return intervalMillis;
    }

    @Override
    Life life() {
        return life;
    }

    @Override
    String method() {
        return turn.method();
    }

    @Override
    List<?> call() {
        List<?> actions = turn.call();
        intervalMillis = Millis.roundedUp(turn.interval());
        return actions;
    }

    @Override
    void handled(Timeline timeline) {
        long lateMillis = timeline.nowMillis() - atMillis();
        timeline.schedule(this, lateMillis == 0 ? intervalMillis : intervalMillis - lateMillis % intervalMillis);
    }
}
