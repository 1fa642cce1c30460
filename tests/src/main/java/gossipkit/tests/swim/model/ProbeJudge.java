package gossipkit.tests.swim.model;

import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.tests.Referee;
import gossipkit.tests.swim.harness.ViewText;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.model.Clause.Reason;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Part of the SWIM model: tracks the member's own probes, and judges their PingReqs and suspicions (P4 to P6). */
final class ProbeJudge {

    private final GossipConfig config;
    private final ModelledView view;
    private final ScheduledWakeups wakeups;
    private final Referee referee;
    private final PingReqJudge requests;

    /** The probes by seq. An answered one stays until its period ends, to tell which rule a later suspicion breaks. */
    private final Map<Long, Probe> probes = new LinkedHashMap<>();

    /** Targets that were still ALIVE after their probe had failed. A late suspicion is no second mistake. */
    private final Set<Member> missedSuspicions = new HashSet<>();

    ProbeJudge(GossipConfig config, ModelledView view, ScheduledWakeups wakeups, Referee referee) {
        this.config = config;
        this.view = view;
        this.wakeups = wakeups;
        this.referee = referee;
        this.requests = new PingReqJudge(config, view, referee);
    }

    void ticked(Call call) {
        probes.values().forEach(probe -> probe.tickAfterPeriod = call.isAtLeast(config.probeInterval(), probe.start));
    }

    void pinged(long seq, Member target, Call call) {
        probes.put(seq, new Probe(seq, target, call.now()));
    }

    /** Even a wrong PingReq, in any call, is an attempt at an indirect probe. */
    void noteRequests(Call call) {
        if (!probes.isEmpty() && call.actions().count(PingReq.class) > 0) {
            probes.values().forEach(probe -> probe.sawRequest = true);
        }
    }

    void acknowledged(Ack ack, Call call) {
        probes.forEach((seq, probe) -> {
            boolean fromTarget = probe.target.id().equals(ack.from());
            if (seq != ack.seq() || !fromTarget) {
                probe.invalidAck = seq == ack.seq() || fromTarget ? Optional.of(ack) : probe.invalidAck;
            } else if (call.isAtLeast(config.probeInterval(), probe.start)
                    || call.now().equals(timeoutOf(probe))) {
                probe.mayBeAnswered = true;
            } else if (!probe.answered) {
                probe.answered = true;
                probe.answeredAfterTimeout = probe.timeoutHandled;
            }
        });
    }

    Optional<String> deadlineText(MemberId id) {
        return probes.values().stream()
                .filter(probe -> !probe.answered && probe.target.id().equals(id))
                .findFirst()
                .map(probe -> "probe: timeout " + ViewText.time(timeoutOf(probe)) + ", end "
                        + ViewText.time(probe.start.plus(config.probeInterval())));
    }

    /** Whether that member has missed a direct Ack in this period, which may explain a wrong suspicion. */
    boolean lacksDirectAck(MemberId id) {
        return probes.values().stream()
                .anyMatch(probe -> probe.target.id().equals(id) && (!probe.answered || probe.answeredAfterTimeout));
    }

    boolean isProbing(MemberId id) {
        return probes.values().stream()
                .anyMatch(probe -> !probe.answered && probe.target.id().equals(id));
    }

    /** Whether a probe makes that member a suspect now. */
    boolean hasFailed(MemberId id, Call call) {
        return probes.values().stream()
                .anyMatch(probe -> probe.target.id().equals(id)
                        && probe.isUnchangedIn(view)
                        && !probe.answered
                        && hasEnded(probe, call));
    }

    private boolean hasEnded(Probe probe, Call call) {
        return call.isAtLeast(config.probeInterval(), probe.start)
                || isTimedOut(probe, call) && probe.relayCandidatesIn(view).isEmpty();
    }

    /** Judges a suspicion that the member raised itself, and returns the clause that it breaks, if any. */
    Optional<Reason> suspected(MemberId id, Call call) {
        Reason broken = changedSincePing(id).orElse(Clause.P5_ONLY_AFTER_FAILED_PROBE.since("no probe of it is open"));
        boolean explained = false;
        for (Probe probe : probes.values()) {
            if (!probe.target.id().equals(id) || !probe.isUnchangedIn(view)) {
                continue;
            }
            if (probe.answered) {
                broken = (probe.answeredAfterTimeout ? Clause.P6_ACK_AFTER_TIMEOUT : Clause.P6_ACK_ENDS_PROBE)
                        .since("a valid Ack has answered " + probe);
            } else if (hasEnded(probe, call)) {
                probe.timeoutHandled = true;
                judgeSuspicionWithoutRelays(probe);
                return Optional.empty();
            } else if (isTimedOut(probe, call)
                    && call.actions().sends(PingReq.class).isEmpty()) {
                probe.timeoutHandled = true;
                probe.owedSeveralRequests = needsSeveralRelays(probe);
                judgeSuspicionWithoutRelays(probe);
                broken = Clause.P4_RELAYS_ARE_ASKED.since("at probeTimeout the member has to send PingReqs, and wait");
            } else if (probe.timeoutHandled
                    && !probe.sawRequest
                    && probe.relayCandidatesIn(view).isEmpty()) {
                // This is the suspicion of P4, from a late timer. The missed timeout has been reported.
                return Optional.empty();
            } else if (!explained) {
                broken = tooEarly(probe);
            }
            explained = true;
        }
        return view.get(id).filter(missedSuspicions::contains).isPresent() ? Optional.empty() : Optional.of(broken);
    }

    /** Without a relay, P4 says when the target is suspected, and P5 does not apply. */
    private Reason tooEarly(Probe probe) {
        String until = probe + " may be answered until ";
        return !probe.timeoutHandled && probe.relayCandidatesIn(view).isEmpty()
                ? Clause.P4_NO_CANDIDATE.since(until + "probeTimeout is over, at " + ViewText.time(timeoutOf(probe)))
                : Clause.P5_NOT_TOO_EARLY.since(until + ViewText.time(probe.start.plus(config.probeInterval())));
    }

    private Instant timeoutOf(Probe probe) {
        return probe.start.plus(config.probeTimeout());
    }

    /** Classic mistake A (no indirect probe) needs several due relays: with one, an off-by-one bug looks the same. */
    private boolean needsSeveralRelays(Probe probe) {
        return config.indirectProbes() > 1 && probe.relayCandidatesIn(view).size() > 1;
    }

    private void judgeSuspicionWithoutRelays(Probe probe) {
        if (probe.owedSeveralRequests && !probe.sawRequest) {
            Symptom.NO_INDIRECT_PROBE.note(
                    referee,
                    Clause.P4_RELAYS_ARE_ASKED,
                    "PingReqs for " + probe.target.id() + " before it is suspected",
                    "no PingReq since " + probe + ", and " + probe.target.id() + " SUSPECT");
        }
    }

    /** Why a probe of that member may not make it SUSPECT, if the member has changed since the Ping. */
    Optional<Reason> changedSincePing(MemberId id) {
        return probes.values().stream()
                .filter(probe -> probe.target.id().equals(id) && !probe.answered && !probe.isUnchangedIn(view))
                .findFirst()
                .map(probe -> Clause.P5_TARGET_HAS_CHANGED.since(
                        probe + " went to " + Wording.of(probe.target) + ", which has changed"));
    }

    /** P4: judges the PingReqs that a timer has sent. */
    void judgeRequests(List<Send> sent, Call call) {
        if (sent.isEmpty()) {
            return;
        }
        PingReq first = (PingReq) sent.get(0).message();
        String found = Wording.withSenders(sent);
        Optional<Probe> matching = Optional.ofNullable(probes.get(first.seq()))
                .or(() -> probes.values().stream()
                        .filter(open -> !open.answered && isTimedOut(open, call))
                        .findFirst());
        if (matching.isEmpty()) {
            Clause.P4_ONCE_AT_TIMEOUT.note(
                    referee, "no PingReq, since no open probe has reached probeTimeout now", found);
            return;
        }
        Probe probe = matching.get();
        if (probe.answered) {
            Clause.P6_ACK_ENDS_PROBE.note(referee, "no PingReq, since a valid Ack has answered " + probe, found);
        } else if (!isTimedOut(probe, call)) {
            Clause.P4_ONCE_AT_TIMEOUT.note(
                    referee,
                    "PingReqs for " + probe + " only once, at " + ViewText.time(timeoutOf(probe)),
                    "at " + ViewText.time(call.now()) + ": " + found);
        } else if (!probe.isUnchangedIn(view)) {
            Clause.P4_TARGET_HAS_CHANGED.note(
                    referee,
                    "no PingReq, since " + probe + " went to " + Wording.of(probe.target) + ", and the view now has "
                            + Wording.ofAny(view.get(probe.target.id())),
                    found);
        } else {
            probe.timeoutHandled = true;
            probe.invalidAck = Optional.empty();
            requests.judge(probe, sent);
        }
    }

    /** P4 and P5: reports missing PingReqs and suspicions. Call it when all due timers have fired. */
    void judgeOverdue(Call call) {
        for (Probe probe : probes.values()) {
            boolean open = !probe.answered && !probe.mayBeAnswered && probe.isUnchangedIn(view);
            Optional<Member> alive =
                    view.get(probe.target.id()).filter(held -> open && held.state() == MemberState.ALIVE);
            if (isTimedOut(probe, call)) {
                probe.timeoutHandled = true;
                probe.missedTimeout = !wakeups.anyBetween(timeoutOf(probe), timeoutOf(probe));
                if (open && !probe.relayCandidatesIn(view).isEmpty()) {
                    probe.owedSeveralRequests = needsSeveralRelays(probe);
                    reportStalled(probe, Clause.P4_RELAYS_ARE_ASKED, requests.expected(probe), "no PingReq");
                } else if (alive.isPresent()) {
                    view.markOverdue(probe.target.id(), MemberState.SUSPECT);
                    reportStalled(probe, Clause.P4_NO_CANDIDATE, requests.expected(probe), alive);
                }
            }
            if (alive.isPresent() && probe.tickAfterPeriod) {
                missedSuspicions.add(alive.get());
                view.markOverdue(probe.target.id(), MemberState.SUSPECT);
                reportStalled(
                        probe,
                        Clause.P5_SILENCE_MAKES_SUSPECT,
                        probe.target.id() + " SUSPECT, since " + probe
                                + " has had no valid Ack for a whole probeInterval",
                        alive);
            }
        }
        probes.values().removeIf(probe -> probe.tickAfterPeriod);
    }

    /** Reports a missing PingReq or suspicion. If the timer was on time, blames an invalid Ack, if one has come. */
    private void reportStalled(Probe probe, Clause otherwise, String expected, Object found) {
        probe.invalidAck
                .filter(ack -> !probe.missedTimeout)
                .ifPresentOrElse(
                        ack -> Clause.P6_OTHER_ACKS_ARE_IGNORED.note(
                                referee,
                                expected + "; " + Wording.nameOf(ack) + " does not answer Ping " + probe.seq + " to "
                                        + probe.target.id(),
                                found),
                        () -> otherwise.note(referee, expected, found));
    }

    private boolean isTimedOut(Probe probe, Call call) {
        return !probe.timeoutHandled && call.isAtLeast(config.probeTimeout(), probe.start);
    }
}
