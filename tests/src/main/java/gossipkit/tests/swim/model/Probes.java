package gossipkit.tests.swim.model;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.tests.swim.harness.ViewText;
import gossipkit.tests.swim.harness.Wording;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** P4 to P6: the member's own probes. */
final class Probes {

    private static final class Probe {
        private final Member target;
        private final Instant start;
        private boolean timeoutHandled;
        private boolean tickAfterPeriod;
        private boolean answered;
        private boolean answeredAfterTimeout;
        private boolean answeredLate;
        private boolean invalidAck;

        Probe(Member target, Instant start) {
            this.target = target;
            this.start = start;
        }
    }

    private final GossipConfig config;
    private final View view;
    private final Findings findings;

    /** By seq. One that is answered stays until its period is over, to tell which rule a later suspicion breaks. */
    private final Map<Long, Probe> probes = new LinkedHashMap<>();

    Probes(GossipConfig config, View view, Findings findings) {
        this.config = config;
        this.view = view;
        this.findings = findings;
    }

    void ticked(Call call) {
        probes.values().forEach(probe -> probe.tickAfterPeriod = call.isAtLeast(config.probeInterval(), probe.start));
    }

    void pinged(long seq, Member target, Call call) {
        probes.put(seq, new Probe(target, call.now()));
    }

    void acknowledged(Ack ack, Call call) {
        probes.forEach((seq, probe) -> {
            boolean fromTarget = probe.target.id().equals(ack.from());
            if (seq != ack.seq() || !fromTarget) {
                probe.invalidAck |= seq == ack.seq() || fromTarget;
            } else if (call.isAtLeast(config.probeInterval(), probe.start)) {
                probe.answeredLate = true;
            } else if (!probe.answered) {
                probe.answered = true;
                probe.answeredAfterTimeout = probe.timeoutHandled;
            }
        });
    }

    /** The times of the oldest open probe of that member, if there is one. */
    Optional<String> note(MemberId id) {
        return probes.values().stream()
                .filter(probe -> !probe.answered && probe.target.id().equals(id))
                .findFirst()
                .map(probe -> "probe: timeout " + ViewText.time(probe.start.plus(config.probeTimeout())) + ", end "
                        + ViewText.time(probe.start.plus(config.probeInterval())));
    }

    boolean isProbing(MemberId id) {
        return probes.values().stream()
                .anyMatch(probe -> !probe.answered && probe.target.id().equals(id));
    }

    /** The member has suspected another one on its own: what that breaks, if anything. */
    Optional<Clause> suspected(MemberId id, Call call) {
        Clause broken = Clause.P5;
        for (Probe probe : probes.values()) {
            if (!probe.target.id().equals(id) || !isUnchanged(probe)) {
                continue;
            }
            boolean timeout = isTimedOut(probe, call);
            boolean over = call.isAtLeast(config.probeInterval(), probe.start);
            if (probe.answered) {
                broken = probe.answeredAfterTimeout ? Clause.P6_WHICH_ACK : Clause.P6;
            } else if (over || timeout && relayCandidates(probe).isEmpty()) {
                probe.timeoutHandled = true;
                return Optional.empty();
            } else if (timeout && call.actions().sends(PingReq.class).isEmpty()) {
                probe.timeoutHandled = true;
                broken = Clause.P4;
            }
        }
        return Optional.of(broken);
    }

    /** P4: the PingReqs of a tick or a timer. */
    void judgeRequests(List<Send> requests, Call call) {
        if (requests.isEmpty()) {
            return;
        }
        Probe probe = probes.get(((PingReq) requests.get(0).message()).seq());
        if (probe != null && probe.answered) {
            findings.add(
                    Clause.P6, "no PingReq, since " + probe.target.id() + " has answered", Wording.ofAll(requests));
        } else if (probe == null || !isTimedOut(probe, call) || !isUnchanged(probe)) {
            findings.add(
                    Clause.P4,
                    "PingReqs only once, at probeTimeout, with the seq of a Ping whose target has not changed",
                    Wording.ofAll(requests));
        } else {
            probe.timeoutHandled = true;
            judgeRelays(probe, requests);
        }
    }

    private void judgeRelays(Probe probe, List<Send> requests) {
        List<Address> candidates = relayCandidates(probe);
        int count = Math.min(config.indirectProbes(), candidates.size());
        long seq = ((PingReq) requests.get(0).message()).seq();
        long right = requests.stream()
                .filter(send -> send.message()
                        .equals(new PingReq(
                                seq,
                                view.self().id(),
                                probe.target.id(),
                                send.message().updates())))
                .map(Send::to)
                .filter(candidates::contains)
                .distinct()
                .count();
        if (right != count || requests.size() != count) {
            findings.add(Clause.P4, expectedRequests(probe), Wording.withSenders(requests));
        }
    }

    private String expectedRequests(Probe probe) {
        List<Address> candidates = relayCandidates(probe);
        return candidates.isEmpty()
                ? "no PingReq, and " + probe.target.id() + " SUSPECT at probeTimeout, since nobody can relay"
                : "a PingReq from " + view.self().id() + " for " + probe.target.id() + " at probeTimeout to "
                        + Math.min(config.indirectProbes(), candidates.size()) + " of "
                        + Wording.list(candidates, Wording::receiver);
    }

    /** P4 and P5: all timers that are due have run. */
    void judgeOverdue(Call call) {
        for (Probe probe : probes.values()) {
            boolean open = !probe.answered && !probe.answeredLate && isUnchanged(probe);
            boolean alive = open && held(probe).orElseThrow().state() == MemberState.ALIVE;
            if (isTimedOut(probe, call)) {
                probe.timeoutHandled = true;
                if (alive && relayCandidates(probe).isEmpty()) {
                    view.isOverdue(probe.target.id(), MemberState.SUSPECT);
                }
                if (alive || open && !relayCandidates(probe).isEmpty()) {
                    findings.add(blame(probe, Clause.P4), expectedRequests(probe), "nothing");
                }
            }
            if (alive && probe.tickAfterPeriod) {
                view.isOverdue(probe.target.id(), MemberState.SUSPECT);
                findings.add(
                        blame(probe, Clause.P5),
                        probe.target.id() + " to be SUSPECT, since a period has passed without a valid Ack",
                        held(probe));
            }
        }
        probes.values().removeIf(probe -> probe.tickAfterPeriod);
    }

    private static Clause blame(Probe probe, Clause otherwise) {
        return probe.invalidAck ? Clause.P6_WHICH_ACK : otherwise;
    }

    private boolean isTimedOut(Probe probe, Call call) {
        return !probe.timeoutHandled && call.isAtLeast(config.probeTimeout(), probe.start);
    }

    /** Whether the target is still ALIVE or SUSPECT at the incarnation that was pinged. */
    private boolean isUnchanged(Probe probe) {
        return held(probe)
                .filter(held -> View.isActive(held) && held.incarnation() == probe.target.incarnation())
                .isPresent();
    }

    private Optional<Member> held(Probe probe) {
        return view.get(probe.target.id());
    }

    private List<Address> relayCandidates(Probe probe) {
        return view.activeOthers().stream()
                .filter(member ->
                        member.state() == MemberState.ALIVE && !member.id().equals(probe.target.id()))
                .map(Member::address)
                .toList();
    }
}
