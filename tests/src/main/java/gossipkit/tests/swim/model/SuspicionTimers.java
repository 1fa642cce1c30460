package gossipkit.tests.swim.model;

import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.Active;
import gossipkit.tests.swim.harness.ViewText;
import gossipkit.tests.swim.harness.Wording;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** T2 and T3: when each suspicion ends. */
final class SuspicionTimers {

    /** @param sizeFactor L(n) just after the claim */
    private record Begun(MemberUpdate claim, int sizeFactor) {}

    private record Timer(MemberUpdate claim, Instant start, Duration delay) {
        boolean isDue(Call call) {
            return call.isAtLeast(delay, start);
        }
    }

    private final GossipConfig config;
    private final View view;
    private final Map<MemberId, Begun> begun = new TreeMap<>();
    private final Map<MemberId, Timer> running = new TreeMap<>();

    /** Timers of suspicions that have ended otherwise. If the same suspicion comes again, their effect is free. */
    private final List<Timer> outdated = new ArrayList<>();

    SuspicionTimers(GossipConfig config, View view) {
        this.config = config;
        this.view = view;
    }

    /** The view has a new claim about another member. */
    void update(MemberUpdate claim, Instant now) {
        Optional.ofNullable(begun.remove(claim.id()))
                .ifPresent(brief -> outdated.add(new Timer(brief.claim(), now, delay(brief.sizeFactor()))));
        Optional.ofNullable(running.remove(claim.id())).ifPresent(outdated::add);
        if (claim.state() == MemberState.SUSPECT) {
            begun.put(claim.id(), new Begun(claim, Active.sizeFactor(view.clusterSize() - 1)));
        }
    }

    /**
     * T2: the call must have a timer for each suspicion that began in it.
     *
     * @param deaths how many members died in the same instant, so that n may count them or not
     */
    void judgeTimers(Call call, int deaths, Findings findings) {
        for (Begun suspicion : begun.values()) {
            List<Duration> delays = call.actions().timers();
            Duration delay = delay(suspicion.sizeFactor());
            if (deaths > 0 && !delays.contains(delay)) {
                delay = delay(Active.sizeFactor(view.clusterSize() - 1 + deaths));
            }
            if (!delays.contains(delay)) {
                findings.diverge(
                        Clause.T2,
                        "a timer of " + delay.toMillis() + " ms for " + Wording.of(suspicion.claim()),
                        Wording.ofAll(call.actions().all().stream()
                                .filter(ScheduleTimer.class::isInstance)
                                .toList()));
            }
            running.put(suspicion.claim().id(), new Timer(suspicion.claim(), call.now(), delay));
        }
        begun.clear();
    }

    private Duration delay(int sizeFactor) {
        return config.probeTimeout().multipliedBy((long) config.suspicionMultiplier() * sizeFactor);
    }

    /** Whether the suspect may be declared dead now. */
    boolean allowsDeath(MemberId id, Call call) {
        Timer timer = running.get(id);
        return timer.isDue(call)
                || outdated.stream()
                        .anyMatch(old -> old.isDue(call) && old.claim().equals(timer.claim()));
    }

    /** When the suspicion of that member ends, if one runs. */
    Optional<String> note(MemberId id) {
        return Optional.ofNullable(running.get(id))
                .map(timer -> "suspicion ends at " + ViewText.time(timer.start().plus(timer.delay())));
    }

    /** T3: all timers that are due have run. */
    void judgeOverdue(Call call, Findings findings) {
        for (Timer timer : running.values()) {
            if (timer.isDue(call)) {
                view.isOverdue(timer.claim().id(), MemberState.DEAD);
                findings.diverge(
                        Clause.T3,
                        timer.claim().id() + " to be DEAD " + timer.delay().toMillis() + " ms after its suspicion",
                        timer.claim());
            }
        }
        outdated.removeIf(old -> old.isDue(call));
    }
}
