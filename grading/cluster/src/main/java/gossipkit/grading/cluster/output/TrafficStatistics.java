package gossipkit.grading.cluster.output;

import gossipkit.grading.cluster.metrics.Round;
import gossipkit.grading.cluster.metrics.Traffic;
import gossipkit.grading.cluster.output.Statistic.Unit;
import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.grading.remote.wire.Codec;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.net.Address;
import gossipkit.sim.Simulation;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** What was sent and lost. */
final class TrafficStatistics {

    private final ClusterRun run;
    private final Theory theory;
    private final Traffic traffic;
    private final double memberRounds;

    TrafficStatistics(ClusterRun run, Theory theory) {
        this.run = run;
        this.theory = theory;
        traffic = run.counts().traffic();
        memberRounds = run.counts().rounds().stream().mapToLong(Round::up).sum();
    }

    List<Statistic> messages() {
        Traffic.Sum all = traffic.all();
        double each = memberRounds == 0 ? 0 : all.messages() / memberRounds;
        List<Statistic> statistics = new ArrayList<>();
        statistics.add(Statistic.of("messages", "messages sent", Unit.MESSAGES, all.messages())
                .atLeast(memberRounds * theory.messages(), "if there were no news"));
        statistics.add(Statistic.of("messages.each", "  per member and round", Unit.MESSAGES_EACH, each)
                .atLeast(theory.messages(), "Ping and Ack, and relays after a loss, in a round without news"));
        traffic.sent().forEach((kind, sum) -> statistics.add(ofKind(kind, sum)));
        statistics.add(Statistic.of("lost", "messages lost", Unit.MESSAGES, traffic.lostInAll()));
        traffic.lost().forEach((why, lost) -> statistics.add(Statistic.lost("  " + why, why, lost, run)));
        return statistics;
    }

    List<Statistic> bytes() {
        List<Statistic> statistics = new ArrayList<>();
        statistics.add(
                Statistic.of("bytes", "bytes sent", Unit.BYTES, traffic.all().bytes()));
        traffic.sent().forEach((kind, sum) -> statistics.add(largest(kind, sum)));
        return statistics;
    }

    private Statistic ofKind(String kind, Traffic.Sum sum) {
        Statistic statistic = Statistic.sent(kind, sum);
        return switch (kind) {
            case "Ping" -> statistic.about(memberRounds * theory.pings(), "one probe per member and round");
            case "Ack" -> statistic.about(memberRounds * theory.acks(), "one per Ping that arrives");
            case "PingReq" ->
                statistic.about(memberRounds * theory.requests(), "only after a loss, as long as nobody is down");
            case "Gossip" -> statistic.atLeast(0, "only while there is news");
            case "SyncRequest" -> statistic.atLeast(run.members().size() - 1.0, "one per join");
            default ->
                statistic.about(
                        traffic.count("SyncRequest")
                                * (1 - run.scenario().settings().loss()),
                        "one per SyncRequest that arrives");
        };
    }

    /** A Sync and its request carry all that a member knows. */
    private Statistic largest(String kind, Traffic.Sum sum) {
        Statistic largest =
                Statistic.of("bytes.largest." + Statistic.id(kind), "  largest " + kind, Unit.BYTES, sum.largest());
        int claims = Simulation.configOf(run.scenario().settings()).maxPiggyback();
        double bytesMax = bytesWith(0) + claims * (bytesWith(1) - bytesWith(0));
        return kind.startsWith("Sync")
                ? largest
                : largest.atMost(bytesMax, "at most " + claims + " claims in a message");
    }

    /** The size of a PingReq, the longest head of all, with so many claims. */
    private double bytesWith(int claims) {
        MemberId last = new MemberId(run.members().get(run.members().size() - 1));
        MemberUpdate claim = new MemberUpdate(last, MemberState.DEAD, 1, new Address("10.255.255.255", 7946), Map.of());
        GossipMessage message = new GossipMessage.PingReq(1, last, last, Collections.nCopies(claims, claim));
        Encoder encoder = new Encoder(Integer.MAX_VALUE);
        int start = encoder.position();
        Codec.of(GossipMessage.class).write(encoder, message);
        return encoder.position() - start;
    }
}
