package gossipkit.tests.swim.model;

import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.Member;
import gossipkit.tests.Referee;
import gossipkit.tests.swim.harness.Wording;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Part of the SWIM model: judges whom a tick pings (rule P1), and that sequence numbers increase (P2). */
final class PingJudge {

    private final ModelledView view;
    private final ProbeOrder order;
    private final ProbeJudge probes;
    private final Referee referee;
    private OptionalLong lastSeq = OptionalLong.empty();
    private boolean lastRelayed;

    PingJudge(ModelledView view, ProbeOrder order, ProbeJudge probes, Referee referee) {
        this.view = view;
        this.order = order;
        this.probes = probes;
        this.referee = referee;
    }

    /** @param candidates the others that were ALIVE or SUSPECT when the tick began */
    void judgeTick(List<Member> candidates, SentMessages sends, Call call) {
        List<Send> pings = sends.take(Ping.class);
        if (pings.isEmpty() && view.clusterSize() == 1) {
            return;
        }
        if (pings.size() != 1 || !(pings.get(0).message() instanceof Ping ping && view.isSelf(ping.from()))) {
            (pings.size() == 1 ? Clause.P1_PING_FROM_ITSELF : Clause.P1_ONE_PING_PER_TICK)
                    .stop(
                            referee,
                            candidates.isEmpty()
                                    ? "no Ping, since no other member is ALIVE or SUSPECT"
                                    : "one Ping from " + view.self().id() + " to one of "
                                            + Wording.list(
                                                    candidates,
                                                    member ->
                                                            Wording.receiver(member.address()) + " " + member.state()),
                            pings.isEmpty() ? "no Ping from tick()" : Wording.withSenders(pings));
            return;
        }
        Send send = pings.get(0);
        Optional<Member> target = candidates.stream()
                .filter(member -> member.address().equals(send.to()))
                .findFirst();
        if (target.isEmpty()) {
            (view.at(send.to()).isPresent() ? Clause.G5_PING_ONLY_ACTIVE_OTHERS : Clause.P1_CURRENT_ADDRESS)
                    .stop(
                            referee,
                            "a Ping only to another member that is ALIVE or SUSPECT, at the address in the view",
                            Wording.nameOf(ping) + " to " + view.describe(send.to()));
            return;
        }
        order.pinged(target.get().id(), referee);
        probes.pinged(ping.seq(), target.get(), call);
        // A Ping may lack a suspicion of the same instant.
        if (view.get(target.get().id()).orElseThrow().lastUpdate().equals(call.now())) {
            sends.allowAccusation(send, target.get().id());
        } else {
            sends.demandAccusation(send, target.get().id(), Clause.T6_PING_CARRIES_SUSPICION);
        }
    }

    /** @param relayed whether the call handles a message, so that any Ping in it counts as relayed for a PingReq */
    void judgeSeqs(Call call, boolean relayed) {
        for (Ping ping : call.actions().messages(Ping.class)) {
            if (lastSeq.isPresent() && ping.seq() <= lastSeq.getAsLong()) {
                String expected = "a Ping with a seq above " + lastSeq.getAsLong() + ", the seq of the "
                        + (lastRelayed ? "relayed Ping" : "Ping") + " before it";
                if (relayed || lastRelayed) {
                    // Two open Pings may share a seq now, so nobody can tell what an Ack answers.
                    Clause.P2_RELAYED_PING.stop(referee, expected, Wording.nameOf(ping));
                } else {
                    Clause.P2_INCREASING.note(referee, expected, Wording.nameOf(ping));
                }
            }
            lastSeq = OptionalLong.of(ping.seq());
            lastRelayed = relayed;
        }
    }
}
