package gossipkit.grading.endtoend.fairness.swim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs each deadline on time, with the arrangement of timers that {@link Choice#TIMERS} selects. */
final class Deadlines {

    private static final Duration CHAIN_LINK_MIN = Duration.ofMillis(300);
    /** The links of a chain grow with the wait, so that a wait of years needs only a few timers. */
    private static final int CHAIN_LINK_DIVISOR = 8;

    private final Time time;
    private final Outbox outbox;
    private final TimerNames names = new TimerNames();
    private final boolean renewsAlarm = Choice.TIMERS.is("alarm-every-call");
    private final boolean usesAlarm = renewsAlarm || Choice.TIMERS.is("one-alarm");
    /** The open deadlines, earliest first. */
    private final List<Deadline> pending = new ArrayList<>();
    /** The open deadlines that have a timer name of their own. */
    private final Map<String, Deadline> named = new LinkedHashMap<>();

    private String alarmName = TimerNames.SHARED;
    /** The deadline that the alarm is set for; null if it is not set. */
    private Deadline alarm;

    Deadlines(Context context) {
        time = context.time();
        outbox = context.outbox();
    }

    Deadline add(Deadline deadline) {
        int place = pending.size();
        while (place > 0 && deadline.compareEnds(pending.get(place - 1)) < 0) {
            place--;
        }
        pending.add(place, deadline);
        if (Choice.TIMERS.is("same-name")) {
            outbox.setTimer(TimerNames.SHARED, deadline.remaining(time));
        } else if (!usesAlarm) {
            setOwnTimer(deadline);
        }
        return deadline;
    }

    void remove(Deadline deadline) {
        pending.removeIf(other -> other == deadline);
        named.values().removeIf(other -> other == deadline);
    }

    /** Sending comes last, so that the messages say what the member believes at the end of the call (G1). */
    void fire(String name) {
        boolean shared = name.equals(alarmName) && (usesAlarm || Choice.TIMERS.is("same-name"));
        if (shared || Choice.OVERDUE_ENDED_BY.is("any-timer")) {
            due().stream().filter(deadline -> !deadline.sends()).forEach(this::run);
        }
        if (shared) {
            fireSharedTimer();
        } else if (named.containsKey(name)) {
            fireOwnTimer(named.remove(name));
        }
    }

    /** Sets the alarm if needed. An outdated alarm does not renew it, or the number of timers would never fall. */
    void endCall(boolean timerFired) {
        if (!usesAlarm || pending.isEmpty()) {
            return;
        }
        Deadline earliest = pending.get(0);
        if (alarm == null || earliest.compareEnds(alarm) < 0 || (renewsAlarm && !timerFired)) {
            alarm = earliest;
            alarmName = renewsAlarm ? names.fresh() : TimerNames.SHARED;
            outbox.setTimer(alarmName, earliest.remaining(time));
        }
    }

    private void fireSharedTimer() {
        if (alarm != null && alarm.isDue(time)) {
            alarm = null;
        }
        // Two probes could need the same relay, which G5 forbids in one call. The second waits for the next timer.
        due().stream().filter(Deadline::sends).findFirst().ifPresent(this::run);
    }

    private void fireOwnTimer(Deadline deadline) {
        if (Choice.TIMERS.is("chain") && !deadline.isDue(time)) {
            setOwnTimer(deadline);
        } else {
            run(deadline);
        }
    }

    private void setOwnTimer(Deadline deadline) {
        Duration delay = deadline.remaining(time);
        if (Choice.TIMERS.is("chain")) {
            Duration share = Duration.ofSeconds(deadline.delay().toSeconds() / CHAIN_LINK_DIVISOR);
            delay = Collections.min(List.of(delay, CHAIN_LINK_MIN.plus(share)));
        }
        String name = names.fresh();
        named.put(name, deadline);
        outbox.setTimer(name, delay);
    }

    private List<Deadline> due() {
        return pending.stream().takeWhile(deadline -> deadline.isDue(time)).toList();
    }

    private void run(Deadline deadline) {
        remove(deadline);
        deadline.action().run();
    }
}
