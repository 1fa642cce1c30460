package gossipkit.tests.swim.model;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.tests.Referee;
import gossipkit.tests.swim.harness.Wording;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Part of the SWIM model: judges the receivers and the fields of the PingReqs of an indirect probe (rule P4). */
record PingReqJudge(GossipConfig config, ModelledView view, Referee referee) {

    /** Judges the PingReqs that were sent on time. */
    void judge(Probe probe, List<Send> requests) {
        List<Address> candidates = probe.relayCandidatesIn(view);
        Set<Address> asked = new HashSet<>();
        for (Send send : requests) {
            PingReq correct = new PingReq(
                    probe.seq,
                    view.self().id(),
                    probe.target.id(),
                    send.message().updates());
            if (!send.message().equals(correct)) {
                Clause.P4_PING_REQ_FIELDS.note(
                        referee,
                        Wording.withSenders(List.of(new Send(send.to(), correct))),
                        Wording.withSenders(List.of(send)));
                return;
            } else if (!candidates.contains(send.to()) || !asked.add(send.to())) {
                Clause.P4_WHO_MAY_RELAY.note(
                        referee,
                        candidates.isEmpty()
                                ? "no PingReq, since only an ALIVE member other than the target may relay"
                                : expected(probe),
                        wrongRelay(probe, send.to(), candidates));
                return;
            }
        }
        if (requests.size() != Math.min(config.indirectProbes(), candidates.size())) {
            Clause.P4_NUMBER_OF_RELAYS.note(
                    referee,
                    expected(probe),
                    "PingReqs to " + requests.size() + ": "
                            + Wording.list(requests, send -> Wording.receiver(send.to())));
        }
    }

    private String wrongRelay(Probe probe, Address relay, List<Address> candidates) {
        if (candidates.contains(relay)) {
            return "two PingReqs to " + Wording.receiver(relay);
        }
        return "a PingReq to "
                + (relay.equals(probe.target.address())
                        ? Wording.receiver(relay) + ", the target itself"
                        : view.describe(relay));
    }

    /** Describes what must happen at the probe's timeout, for a failure message. */
    String expected(Probe probe) {
        List<Address> candidates = probe.relayCandidatesIn(view);
        return candidates.isEmpty()
                ? probe.target.id() + " SUSPECT at probeTimeout, since it has not answered and nobody can relay"
                : "PingReqs for " + probe.target.id() + " at probeTimeout, to "
                        + Math.min(config.indirectProbes(), candidates.size()) + " of "
                        + Wording.list(candidates, Wording::receiver) + " (indirectProbes is " + config.indirectProbes()
                        + ")";
    }
}
