package gossipkit.tests.swim.model;

import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Referee;
import gossipkit.tests.swim.Active;
import gossipkit.tests.swim.harness.ViewText;
import gossipkit.tests.swim.harness.Wording;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** T2 and T3: when each suspicion ends. */
final class SuspicionTimers {

    /** @param size n just after the claim */
    private record Begun(MemberUpdate claim, int size) {}

    private record Timer(MemberUpdate claim, Instant start, Duration delay, Instant end) {

        Timer(MemberUpdate claim, Instant start, Duration delay) {
            this(claim, start, delay, start.plus(delay));
        }

        boolean isDue(Call call) {
            return !call.now().isBefore(end);
        }
    }

    private final GossipConfig config;
    private final View view;
    private final Map<MemberId, Begun> begun = new TreeMap<>();

    /** A suspicion whose timer was missing, or did nothing, is not among them: that mistake is reported only once. */
    private final Map<MemberId, Timer> running = new TreeMap<>();

    private final Set<Timer> repeatedInCall = new HashSet<>();

    /** The suspicions for which the member has scheduled another timer when it heard the suspicion again. */
    private final Set<Timer> restarted = new HashSet<>();

    /** Timers of suspicions that have ended otherwise. If the same suspicion comes again, their effect is free. */
    private final List<Timer> outdated = new ArrayList<>();

    SuspicionTimers(GossipConfig config, View view) {
        this.config = config;
        this.view = view;
    }

    /** The view has a new claim about another member. */
    void update(MemberUpdate claim, Instant now) {
        Optional.ofNullable(begun.remove(claim.id()))
                .ifPresent(brief -> outdated.add(new Timer(brief.claim(), now, delay(brief.size()))));
        Optional.ofNullable(running.remove(claim.id())).ifPresent(outdated::add);
        if (claim.state() == MemberState.SUSPECT) {
            begun.put(claim.id(), new Begun(claim, view.clusterSize()));
        }
    }

    /** A claim has lost. */
    void heardInVain(MemberUpdate claim) {
        Optional.ofNullable(running.get(claim.id()))
                .filter(timer -> timer.claim().equals(claim))
                .ifPresent(repeatedInCall::add);
    }

    /**
     * T2: the call must have a timer for each suspicion that began in it.
     *
     * @param deaths how many members died in the same instant, so that n may count them or not
     */
    void judgeTimers(Call call, int deaths, Referee referee) {
        noteRestarts(call);
        List<Duration> delays = begun.isEmpty() ? List.of() : call.actions().timers();
        for (Begun suspicion : begun.values()) {
            Duration delay = delay(suspicion.size());
            if (deaths > 0 && !delays.contains(delay)) {
                delay = delay(view.clusterSize() + deaths);
            }
            if (delays.contains(delay)) {
                running.put(suspicion.claim().id(), new Timer(suspicion.claim(), call.now(), delay));
            } else {
                reportMissing(suspicion, call, referee);
            }
        }
        begun.clear();
    }

    private void reportMissing(Begun suspicion, Call call, Referee referee) {
        List<Duration> delays = call.actions().timers();
        boolean probing = !call.actions().sends(Ping.class).isEmpty();
        Duration probeMax = config.probeInterval().multipliedBy(2);
        boolean none = delays.stream().allMatch(delay -> probing && delay.compareTo(probeMax) <= 0);
        String formula = "probeTimeout %s x suspicionMultiplier %d x L(n) %d, with n = %d"
                .formatted(
                        Wording.ofAny(config.probeTimeout()),
                        config.suspicionMultiplier(),
                        Active.sizeFactor(suspicion.size() - 1),
                        suspicion.size());
        (none ? Clause.T2_TIMER_IS_SCHEDULED : Clause.T2_DELAY)
                .note(
                        referee,
                        "a timer of " + Wording.ofAny(delay(suspicion.size())) + " for " + Wording.of(suspicion.claim())
                                + ": " + formula,
                        delays.isEmpty() ? "no timer" : "only timers of " + Wording.ofAny(delays));
    }

    /** Only a timer that belongs to no new suspicion and to no relayed Ping is taken for a restart. */
    private void noteRestarts(Call call) {
        if (!repeatedInCall.isEmpty()
                && begun.isEmpty()
                && call.actions().sends(Ping.class).isEmpty()
                && call.actions().timers().contains(delay(view.clusterSize()))) {
            restarted.addAll(repeatedInCall);
        }
        repeatedInCall.clear();
    }

    private Duration delay(int size) {
        return Active.suspicionTime(config, size - 1);
    }

    boolean hasRunOut(MemberId id, Call call) {
        return running.containsKey(id) && running.get(id).isDue(call);
    }

    /** Whether the suspect may be declared dead now. */
    boolean allowsDeath(MemberId id, Call call) {
        Timer timer = running.get(id);
        return timer == null
                || timer.isDue(call)
                || outdated.stream()
                        .anyMatch(old -> old.isDue(call) && old.claim().equals(timer.claim()));
    }

    /** The suspicion of that member that is over, but whose timer fires now. */
    Optional<MemberUpdate> outdatedNow(MemberId id, Call call) {
        return outdated.stream()
                .filter(old -> old.claim().id().equals(id) && old.isDue(call))
                .map(Timer::claim)
                .findFirst();
    }

    /** When the suspicion of that member ends, if one runs. */
    Optional<String> note(MemberId id) {
        return Optional.ofNullable(running.get(id)).map(timer -> "suspicion ends at " + ViewText.time(timer.end()));
    }

    /** T3: all timers that are due have run. */
    void judgeOverdue(Call call, Referee referee) {
        for (Timer timer : running.values()) {
            if (timer.isDue(call)) {
                view.isOverdue(timer.claim().id(), MemberState.DEAD);
                (restarted.contains(timer) ? Clause.T4 : Clause.T3_SUSPECT_DIES)
                        .note(
                                referee,
                                timer.claim().id() + " DEAD, since its suspicion is over (it began at "
                                        + ViewText.time(timer.start()) + ", and lasts "
                                        + Wording.ofAny(timer.delay()) + ")"
                                        + (restarted.contains(timer)
                                                ? "; hearing the suspicion again must not start a new timer"
                                                : ""),
                                timer.claim());
            }
        }
        running.values().removeIf(timer -> timer.isDue(call));
        outdated.removeIf(old -> old.isDue(call));
    }
}
