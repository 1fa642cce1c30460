package gossipkit.tests.swim.model;

import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Referee;
import gossipkit.tests.swim.Active;
import gossipkit.tests.swim.harness.ViewText;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.model.Clause.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Part of the SWIM model: checks when each suspicion ends (rules T2 to T4), with any arrangement of timers. Nobody dies
 * before task 7, so T2 demands only that a timer fires at the end, and T3 demands the death.
 */
final class SuspicionTimers {

    /** @param size the number of active members (n in the rules) just after the claim */
    private record Begun(MemberUpdate claim, int size) {}

    private final class Suspicion {

        private final MemberUpdate claim;
        private final int size;
        private final Call start;
        private final Instant earliestEnd;
        private final Instant end;

        /** Whether the call that began it has set a timer of exactly its length. */
        private final boolean hasOwnTimer;

        /** When it would end if hearing it again had restarted it. */
        private Instant restartedEnd;

        /** @param sizeMax the cluster size n with the members that died in the same call, which may count or not */
        Suspicion(Begun begun, int sizeMax, Call start) {
            this.claim = begun.claim();
            this.size = begun.size();
            this.start = start;
            earliestEnd = start.now().plus(delay(size));
            end = start.now().plus(delay(sizeMax));
            restartedEnd = end;
            List<Duration> delays = start.actions().timers();
            hasOwnTimer = delays.contains(delay(size)) || delays.contains(delay(sizeMax));
        }

        Instant judgedAt() {
            return restartedEnd.isAfter(end) ? restartedEnd : end;
        }

        boolean mayEnd(Call call) {
            return !call.now().isBefore(earliestEnd);
        }

        String formula() {
            return "probeTimeout %s x suspicionMultiplier %d x L(n) %d, with n = %d"
                    .formatted(
                            Wording.ofAny(config.probeTimeout()),
                            config.suspicionMultiplier(),
                            Active.sizeFactor(size - 1),
                            size);
        }

        String expectedDeath() {
            return claim.id() + " DEAD, since its suspicion is over (it began at " + ViewText.time(start.now())
                    + ", and lasts " + Wording.ofAny(delay(size)) + ")";
        }
    }

    private final GossipConfig config;
    private final ModelledView view;
    private final ScheduledWakeups wakeups;
    private final Referee referee;
    private final Map<MemberId, Begun> begun = new TreeMap<>();

    /** Omits suspicions whose timer was missing or did nothing, so that such a bug is reported only once. */
    private final Map<MemberId, Suspicion> running = new TreeMap<>();

    /** Suspicions that a claim has ended. If the same suspicion comes again, their timers' effect is unspecified. */
    private final List<Suspicion> outdated = new ArrayList<>();

    SuspicionTimers(GossipConfig config, ModelledView view, ScheduledWakeups wakeups, Referee referee) {
        this.config = config;
        this.view = view;
        this.wakeups = wakeups;
        this.referee = referee;
    }

    /** The view has a new claim about another member. */
    void update(MemberUpdate claim, Instant now) {
        Optional.ofNullable(begun.remove(claim.id()))
                .ifPresent(shortLived -> outdated.add(new Suspicion(shortLived, shortLived.size(), Call.nothing(now))));
        Optional.ofNullable(running.remove(claim.id())).ifPresent(outdated::add);
        if (claim.state() == MemberState.SUSPECT) {
            begun.put(claim.id(), new Begun(claim, view.clusterSize()));
        }
    }

    /** Notes a claim that lost its merge. If it repeats a running suspicion, buggy code may restart the timer. */
    void recordLosingClaim(MemberUpdate claim, Instant now) {
        Suspicion suspicion = running.get(claim.id());
        if (suspicion != null && suspicion.claim.equals(claim)) {
            suspicion.restartedEnd = now.plus(delay(view.clusterSize()));
        }
    }

    /**
     * T2: for each suspicion that began in the call, some timer must fire in time.
     *
     * @param deaths how many members died in this instant; the cluster size n may include them or not
     */
    void judgeTimers(Call call, int deaths) {
        for (Begun one : begun.values()) {
            Suspicion suspicion = new Suspicion(one, one.size() + deaths, call);
            if (wakeups.anyBetween(call.now(), suspicion.end)) {
                running.put(one.claim().id(), suspicion);
            } else {
                reportMissingTimer(suspicion);
            }
        }
        begun.clear();
    }

    private void reportMissingTimer(Suspicion suspicion) {
        List<Duration> delays = wakeups.otherDelays(suspicion.start);
        (delays.isEmpty() ? Clause.T2_TIMER_IS_SCHEDULED : Clause.T2_DELAY)
                .note(
                        referee,
                        "a timer of " + Wording.ofAny(delay(suspicion.size)) + " for " + Wording.of(suspicion.claim)
                                + ", or any timer that fires at " + ViewText.time(suspicion.earliestEnd) + ": "
                                + suspicion.formula(),
                        "no timer for that moment"
                                + (delays.isEmpty()
                                        ? ""
                                        : "; the suspicion began with timers of " + Wording.ofAny(delays)));
    }

    private Duration delay(int size) {
        return Active.suspicionTime(config, size - 1);
    }

    boolean anyIsDue(Call call) {
        return Stream.concat(running.values().stream(), outdated.stream()).anyMatch(one -> one.mayEnd(call));
    }

    boolean hasRunOut(MemberId id, Call call) {
        return running.containsKey(id) && running.get(id).mayEnd(call);
    }

    /** Judges the death of a suspect: reports it if it is late, and returns the reason if it is too early. */
    Optional<Reason> died(MemberId id, Call call) {
        Suspicion suspicion = running.get(id);
        if (suspicion == null) {
            return Optional.empty();
        }
        if (call.now().isAfter(suspicion.end)) {
            reportLateDeath(suspicion, call.now());
        }
        if (suspicion.mayEnd(call)
                || outdated.stream().anyMatch(old -> old.mayEnd(call) && old.claim.equals(suspicion.claim))) {
            return Optional.empty();
        }
        return Optional.of(whyTooEarly(suspicion, call));
    }

    private Reason whyTooEarly(Suspicion suspicion, Call call) {
        String end = "its " + deadlineText(suspicion.claim.id()).orElseThrow();
        Optional<MemberUpdate> older = outdatedNow(suspicion.claim.id(), call);
        Duration lasted = Duration.between(suspicion.start.now(), call.now());
        if (!suspicion.hasOwnTimer
                && (older.isEmpty() || wakeups.otherDelays(suspicion.start).contains(lasted))) {
            return Clause.T2_DELAY.since(end + ", after " + suspicion.formula());
        } else if (older.isPresent()) {
            return Clause.T3_TIMER_OF_ONE_SUSPICION.since(
                    end + "; now only the older timer for " + Wording.of(older.get()) + " is due");
        }
        return call.now().equals(suspicion.restartedEnd)
                ? Clause.T4.since(end + ", although it was heard again")
                : Clause.T3_NOT_TOO_EARLY.since(end);
    }

    private void reportLateDeath(Suspicion suspicion, Instant now) {
        String found = suspicion.claim.id() + " DEAD only at " + ViewText.time(now);
        if (now.equals(suspicion.restartedEnd)) {
            Clause.T4.note(
                    referee, suspicion.expectedDeath(), found + ", as if hearing the suspicion again had restarted it");
        } else {
            reportOverdue(suspicion, found);
        }
    }

    /** A suspicion of the member that a claim has ended, but whose timer is due now. */
    Optional<MemberUpdate> outdatedNow(MemberId id, Call call) {
        return outdated.stream()
                .filter(old -> old.claim.id().equals(id)
                        && old.mayEnd(call)
                        && !call.now().isAfter(old.end))
                .map(old -> old.claim)
                .findFirst();
    }

    Optional<String> deadlineText(MemberId id) {
        return Optional.ofNullable(running.get(id)).map(one -> "suspicion ends at " + ViewText.time(one.earliestEnd));
    }

    /** For each suspicion that can be judged only by waiting, the instant until which to wait. */
    Stream<Instant> undecidedUntil(Instant now) {
        return running.values().stream()
                .filter(one -> !one.hasOwnTimer || !now.isBefore(one.end))
                .map(Suspicion::judgedAt);
    }

    /** Reports suspects that should be dead by now. If a bug may have restarted a timer, waits for that end too. */
    void judgeOverdue(Instant now) {
        for (Suspicion suspicion : running.values()) {
            if (!now.isBefore(suspicion.judgedAt())) {
                view.markOverdue(suspicion.claim.id(), MemberState.DEAD);
                reportOverdue(suspicion, Wording.of(suspicion.claim));
            }
        }
        running.values().removeIf(one -> !now.isBefore(one.judgedAt()));
        outdated.removeIf(old -> !now.isBefore(old.end));
        if (running.isEmpty()) {
            wakeups.forgetBefore(now);
        }
    }

    /** If only a probe's timer has fired at the end, this run cannot tell T2 from T3, and leaves that to other runs. */
    private void reportOverdue(Suspicion suspicion, String found) {
        if (!wakeups.anyBetween(suspicion.earliestEnd, suspicion.end)) {
            reportMissingTimer(suspicion);
        } else if (suspicion.hasOwnTimer || !wakeups.onlyProbesAt(suspicion.end)) {
            Clause.T3_SUSPECT_DIES.note(referee, suspicion.expectedDeath(), found);
        }
    }
}
