package gossipkit.grading.endtoend.fairness.swim;

import java.time.Duration;

/** Sets the extra timers that do nothing. */
final class IdleTimers {

    private final Outbox outbox;
    private boolean started;

    IdleTimers(Outbox outbox) {
        this.outbox = outbox;
    }

    void endCall(boolean idleTimerFired) {
        switch (Choice.IDLE_TIMERS.chosen()) {
            case "none" -> {}
            // If an idle timer set the next one, every call would add an endless chain.
            case "each-call" -> setIf(!idleTimerFired, Duration.ofMillis(70));
            case "every-10ms" -> setIf(!started || idleTimerFired, Duration.ofMillis(10));
            case "every-2ms" -> setIf(!started || idleTimerFired, Duration.ofMillis(2));
            case "far-future" -> setIf(!started, Duration.ofDays(3650));
            default -> throw Choice.IDLE_TIMERS.unhandled();
        }
        started = true;
    }

    private void setIf(boolean wanted, Duration delay) {
        if (wanted) {
            outbox.setTimer(TimerNames.IDLE, delay);
        }
    }
}
