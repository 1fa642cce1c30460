package gossipkit.sim;

import java.time.Duration;
import java.util.List;

/**
 * It is time for a {@link Turn} of one process. Turns that pass during a pause count as one, as with the ticker of a
 * stalled process; afterwards the phase is what it was.
 */
final class Recurring extends MemberEvent {

    private final Life life;

    private final Turn turn;
    private Duration interval;
    private long intervalMillis;

    Recurring(Life life, Turn turn) {
        this.life = life;

        this.turn = turn;
        askForInterval();
    }

    private void askForInterval() {
        Duration now = turn.interval();
        if (now != interval) {
            interval = now;
            intervalMillis = Millis.roundedUp(now);
        }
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
        askForInterval();
        return actions;
    }

    @Override
    void handled(Timeline timeline) {
        long lateMillis = timeline.nowMillis() - atMillis();
        timeline.schedule(this, lateMillis == 0 ? intervalMillis : intervalMillis - lateMillis % intervalMillis);
    }
}
