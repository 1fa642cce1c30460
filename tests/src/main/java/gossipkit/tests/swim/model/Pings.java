package gossipkit.tests.swim.model;

import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.Member;
import gossipkit.tests.swim.harness.Wording;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** P1 and P2: whom a tick pings, and how Pings are numbered. */
final class Pings {

    private final View view;
    private final ProbeOrder order;
    private final Probes probes;
    private final Findings findings;
    private OptionalLong lastSeq = OptionalLong.empty();
    private boolean lastRelayed;

    Pings(View view, ProbeOrder order, Probes probes, Findings findings) {
        this.view = view;
        this.order = order;
        this.probes = probes;
        this.findings = findings;
    }

    /** @param candidates the others that were ALIVE or SUSPECT when the tick began */
    void judgeTick(List<Member> candidates, Sends sends, Call call) {
        List<Send> pings = sends.take(Ping.class);
        if (pings.isEmpty() && view.clusterSize() == 1) {
            return;
        }
        if (pings.size() != 1 || !(pings.get(0).message() instanceof Ping ping && view.isSelf(ping.from()))) {
            findings.diverge(Clause.P1, "one Ping from " + view.self().id() + " in a tick", Wording.withSenders(pings));
            return;
        }
        Send send = pings.get(0);
        Optional<Member> target = candidates.stream()
                .filter(member -> member.address().equals(send.to()))
                .findFirst();
        if (target.isEmpty()) {
            boolean known =
                    view.all().stream().anyMatch(member -> member.address().equals(send.to()));
            findings.diverge(
                    known ? Clause.G5_PING : Clause.P1,
                    "a Ping only to the address that the view has for an ALIVE or SUSPECT other",
                    Wording.of(send));
            return;
        }
        order.pinged(target.get().id(), findings);
        probes.pinged(ping.seq(), target.get(), call);
        // A Ping may lack a suspicion of the same instant.
        if (view.get(target.get().id()).orElseThrow().lastUpdate().equals(call.now())) {
            sends.allowAccusation(send, target.get().id());
        } else {
            sends.demandAccusation(send, target.get().id(), Clause.T6);
        }
    }

    /** @param relayed whether the call handles a message */
    void judgeNumbers(Call call, boolean relayed) {
        for (Ping ping : call.actions().messages(Ping.class)) {
            if (lastSeq.isPresent() && ping.seq() <= lastSeq.getAsLong()) {
                String expected = "a Ping with a seq above " + lastSeq.getAsLong();
                if (relayed || lastRelayed) {
                    // Two open Pings may share a seq now, so nobody can tell what an Ack answers.
                    findings.diverge(Clause.P2_RELAYED, expected, Wording.nameOf(ping));
                } else {
                    findings.add(Clause.P2, expected, Wording.nameOf(ping));
                }
            }
            lastSeq = OptionalLong.of(ping.seq());
            lastRelayed = relayed;
        }
    }
}
