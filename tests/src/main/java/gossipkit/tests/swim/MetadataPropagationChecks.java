package gossipkit.tests.swim;

import static gossipkit.tests.CarelessCaller.copyOf;
import static gossipkit.tests.CarelessCaller.tryToEmpty;
import static gossipkit.tests.swim.harness.Demands.demandEqual;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.Member;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import gossipkit.tests.swim.history.Scene;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;

/** Task 8: what a member says about itself reaches the others, often enough and no more often. */
@Checks(value = "metadata_propagation", builtIn = true)
public class MetadataPropagationChecks {

    private static final int TASK = 8;

    @Property(tries = 10)
    @Check(rules = "K1")
    void metadataReachesAnotherMember(@ForAll @AlphaChars @StringLength(min = 1, max = 3) String value) {
        Scene.demandExplained(
                () -> demandArrival(value),
                () -> Scene.start().learns(Peer.numbers(2, 2)).updateMetadata("role", value));
    }

    private static void demandArrival(String value) {
        SoloMember member = SoloMember.start().among(Peer.numbers(2, 2));
        Actions actions = member.updateMetadata("role", value);
        demandEqual(
                "K1.is-announced",
                "the receivers of Gossip from updateMetadata",
                List.of("node2"),
                actions.receivers(Gossip.class));
        // Begun last, so that a failure shows what node2 does with the news.
        SoloMember other = SoloMember.start(Peer.number(2), GossipConfig.defaults());
        actions.messages(Gossip.class).forEach(gossip -> other.receive(member.self(), gossip));
        demandEqual(
                "K1.reaches-the-receiver",
                "metadata(node1) at node2, after that Gossip",
                Optional.of(Map.of("role", value)),
                other.metadata(member.self()));
    }

    @Property(tries = 10)
    @Check(rules = "K1", direct = true)
    void eachUpdateIsStoredAndRaisesTheIncarnation(
            @ForAll @Size(min = 1, max = 6) List<@IntRange(max = 3) Integer> updates) {
        Scene scene = Scene.start().learns(Peer.numbers(2, 4));
        // Two keys with two values each, so that one replaces the other, or comes again.
        updates.forEach(
                update -> scene.pass(Duration.ofMillis(1)).updateMetadata("key" + update / 2, "value" + update % 2));

        int last = updates.get(updates.size() - 1);
        scene.expect(() -> assertThat(scene.held(scene.self()).metadata())
                .as("the metadata of node1")
                .containsEntry("key" + last / 2, "value" + last % 2));
        scene.expect(() -> assertThat(scene.held(scene.self()).incarnation())
                .as("the incarnation of node1 after the updates")
                .isEqualTo(updates.size()));
    }

    @Property(tries = 6)
    @Check(rules = "G2")
    void anUpdateIsSentAsOftenAsTheClusterIsLarge(
            @ForAll @IntRange(min = 2, max = 12) int others, @ForAll boolean pinged) {
        Scene scene = Scene.start().learns(Peer.numbers(2, others + 1)).drain().updateMetadata("role", "leader");
        if (pinged) {
            scene.receive(Peer.number(2), Peer.number(2).ping(1));
        }
        scene.drain();

        scene.expect(() -> assertThat(scene.actions().transmissionsAbout(scene.self()))
                .as("messages with the update")
                .hasSizeGreaterThanOrEqualTo(Active.SENDS_PER_SIZE_FACTOR * Active.sizeFactor(others)));
    }

    @Property(tries = 4)
    @Check(rules = "G2")
    void whatDoesNotFitStaysQueued(
            @ForAll @IntRange(min = 1, max = 3) int maxPiggyback, @ForAll @IntRange(min = 4, max = 12) int others) {
        Scene scene = Scene.start(GossipConfig.defaults().withMaxPiggyback(maxPiggyback))
                .learns(Peer.numbers(2, others + 1))
                .drain();

        for (Peer peer : Peer.numbers(2, others + 1)) {
            scene.expect(() -> assertThat(scene.actions().transmissionsAbout(peer))
                    .as("the updates sent about %s", peer)
                    .isNotEmpty());
        }
    }

    @Property(tries = 15)
    @Check(rules = "M2")
    void aNewerClaimBringsItsAddressAndMetadata(@ForAll @IntRange(min = 1, max = 5) int incarnation) {
        Peer moved = Peer.number(3).moved();
        Scene scene = Scene.start()
                .learns(Peer.numbers(2, 3))
                .hears(moved.alive(incarnation))
                .answeredTicks(4);

        scene.expect(() -> assertThat(scene.held(moved))
                .as("the claim held about %s", moved)
                .isEqualTo(moved.alive(incarnation)));
    }

    @Example
    @Check(rules = "R2")
    void whatIsHandedOutIsNobodyElses() {
        Peer other = Peer.number(2);
        demandHandedOver("allMembers()", MembershipProtocol::allMembers);
        demandHandedOver("aliveMembers()", MembershipProtocol::aliveMembers);
        demandHandedOver(
                "metadata(node1)",
                protocol -> protocol.metadata(Peer.number(1).id()).orElse(Map.of()));
        demandHandedOver(
                "metadata(node2)", protocol -> protocol.metadata(other.id()).orElse(Map.of()));
        demandHandedOver("bootstrap", protocol -> protocol.bootstrap(List.of(other.address())));
        demandHandedOver("tick()", MembershipProtocol::tick);
        demandHandedOver("handleMessage", protocol -> protocol.handleMessage(other.address(), other.ping(1)));
        demandHandedOver("handleTimer", protocol -> protocol.handleTimer("unknown"));
        demandHandedOver("updateMetadata", protocol -> protocol.updateMetadata("role", "follower"));
    }

    /** @param call returns a list or a map */
    private static void demandHandedOver(String name, Function<MembershipProtocol, Object> call) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 4), 1);
        member.updateMetadata("role", "leader");
        demandEqual(
                "M1.new-member-is-stored",
                "members in allMembers()",
                4,
                member.allMembers().size());
        Object kept = member.ask(name, call);
        Object then = copyOf(kept);
        member.updateMetadata("zone", "a");
        member.receive(
                Peer.number(2),
                Peer.gossip(Peer.number(2).alive(2), Peer.number(7).alive(0)));
        Object next = member.ask(name, call);
        demandEqual("R2.result-stays", "the result of " + name + ", read again after later calls", then, copyOf(kept));
        List<Object> before = queries(member);
        tryToEmpty(next);
        tryToEmpty(kept);
        demandEqual(
                "R2.caller-cannot-change",
                "the same answers to all queries, after clear() on the result of " + name,
                before,
                queries(member));
    }

    private static List<Object> queries(SoloMember member) {
        return List.of(
                member.allMembers(),
                member.aliveMembers(),
                copyOf(member.metadata(member.self()).orElse(Map.of())),
                copyOf(member.metadata(Peer.number(2)).orElse(Map.of())));
    }

    /**
     * Each of the informed sends 15 copies to random ones of 15 others, before the cluster is quiet. Given u
     * members are missed by all copies of the other 16 - u with probability ((15 - u) / 15)^(15 x (16 - u)) at most,
     * and there are (15 choose u) ways to choose them. Summed over u from 2 to 12 that is 9.4e-12; at u = 1 it is
     * 3e-6.
     */
    @Property(tries = 1)
    @Check(
            rules = {"G2", "K1"},
            falseAlarm = 9.4e-12)
    void metadataSpreadsThroughTheCluster(@ForAll @IntRange(max = 1000) int seed) {
        int members = 16;
        Cluster cluster = new Cluster(Cluster.calm(members, seed));
        cluster.introduceAll().drainNews().act(running -> running.updateMetadata(1, "role", "leader"));
        cluster.drainNews();
        long informed = IntStream.rangeClosed(1, members)
                .filter(viewer ->
                        cluster.belief(viewer, 1).map(Member::metadata).equals(Optional.of(Map.of("role", "leader"))))
                .count();
        cluster.demandOf(
                1,
                "G2.news-spreads",
                informed >= members - 1,
                "the new metadata of node1 at 15 of the 16 members or more",
                "at " + informed + " members");
    }

    @Property(tries = 3)
    @Check(rules = "G2")
    void theLastSendIsTheLast(@ForAll @IntRange(min = 3, max = 12) int joiners) {
        Scene scene = Scene.start().learns(Peer.numbers(2, 3)).drain();
        // Two messages announce it, and each tick has two more: the cluster grows just after the sixth and last.
        scene.updateMetadata("role", "leader")
                .answeredTicks(2)
                .learns(Peer.numbers(4, 3 + joiners))
                .drain();

        // G2 lets a member retire an update only when it is next in turn, so the larger cluster may set the limit.
        scene.expect(() -> assertThat(scene.actions().transmissionsAbout(scene.self()))
                .as("messages with the update")
                .hasSizeLessThanOrEqualTo(Active.SENDS_PER_SIZE_FACTOR * Active.sizeFactor(2 + joiners)));
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"G1", "G2", "K1", "R1"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(TASK, history);
    }
}
