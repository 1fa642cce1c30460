package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demand;
import static gossipkit.tests.swim.harness.Demands.demandEqual;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.net.Address;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Check;
import gossipkit.tests.CheckStep;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Claim;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import gossipkit.tests.swim.history.Scene;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.UniqueElements;

/** Task 1: a member is born, asks for the view of others, and tells its own. */
@Checks(value = "bootstrap", builtIn = true)
public class BootstrapChecks {

    private static final int TASK = 1;

    /** Enough for a question and its answer. */
    private static final Duration JOIN = Duration.ofMillis(50);

    /** No tick comes while the members join: what a tick does is a later task. */
    private static final GossipConfig WITHOUT_TICKS = GossipConfig.defaults().withProbeInterval(Duration.ofDays(1000));

    @Property(tries = 10)
    @Check(rules = "J1", direct = true)
    void seedsAreAskedForTheirViews(
            @ForAll @Size(min = 1, max = 4) @UniqueElements List<@IntRange(min = 2, max = 9) Integer> seeds) {
        SoloMember member = SoloMember.start();
        Actions actions = member.bootstrap(addresses(seeds));
        List<String> expected =
                seeds.stream().map(seed -> "node" + seed).sorted().toList();
        demandEqual("J1.each-seed-once", "SyncRequests to", expected, actions.receivers(SyncRequest.class));
    }

    @Property(tries = 20)
    @Check(rules = "J1", direct = true)
    void eachSeedGetsOneRequestWithTheOwnClaim(@ForAll @Size(max = 6) List<@IntRange(min = 1, max = 5) Integer> seeds) {
        Scene scene = Scene.start().learns(Peer.numbers(2, 3)).bootstrap(addresses(seeds));

        List<String> others = seeds.stream()
                .filter(seed -> seed != 1)
                .distinct()
                .sorted()
                .map(seed -> "node" + seed)
                .toList();
        scene.expect(() -> assertThat(scene.actions().receivers(SyncRequest.class))
                .as("the receivers of a SyncRequest")
                .isEqualTo(others));
        for (SyncRequest request : scene.actions().messages(SyncRequest.class)) {
            scene.expect(() -> assertThat(request.updates())
                    .as("the updates in a SyncRequest")
                    .containsExactly(scene.self().alive(0)));
        }
    }

    @Example
    @Check(rules = "V2")
    void isBornKnowingOnlyItself() {
        Scene scene = Scene.start();

        scene.expect(() -> assertThat(scene.view())
                .as("the view of a new member")
                .containsExactly(scene.self().alive(0)));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void viewsAgreeWithEachOther(@ForAll(supplier = Claim.Sequences.class) List<Claim> claims) {
        // By id, node10 comes before node2, and the member itself after both.
        SoloMember member = SoloMember.start(Peer.number(7), GossipConfig.defaults());
        Scene scene = Scene.start(member);
        scene.learns(List.of(Peer.number(10)));
        claims.forEach(claim -> scene.hears(claim.update()).ask(claim.peer()));
        scene.ask(scene.self()).ask(Peer.number(9));

        List<Member> alive = member.allMembers().stream()
                .filter(one -> one.state() == MemberState.ALIVE)
                .toList();
        scene.expect(
                () -> assertThat(member.aliveMembers()).as("aliveMembers()").isEqualTo(alive));
    }

    @Property(tries = 20)
    @Check(rules = {"J2", "G1"})
    void syncRequestIsAnsweredWithTheWholeView(
            @ForAll(supplier = Claim.Sequences.class) List<Claim> claims, @ForAll boolean crowded) {
        SoloMember member = SoloMember.start();
        Peer asker = crowded ? new Peer(Peer.number(10).id(), Peer.number(9).address()) : Peer.number(9);
        if (crowded) {
            member.learns(Peer.numbers(10, 29));
        }
        Set<MemberId> deadStrangers = new HashSet<>();
        for (Claim claim : claims) {
            Optional<MemberState> before = member.state(claim.peer());
            // Whether somebody comes back from the dead is asked elsewhere.
            if (before.isEmpty() || Active.is(before.get())) {
                member.receive(asker, Peer.gossip(claim.update()));
            }
            Optional<MemberState> gone = member.state(claim.peer()).filter(state -> !Active.is(state));
            if (before.isEmpty() && !Active.is(claim.state()) && gone.isPresent()) {
                if (gone.get() != claim.state()) {
                    // The merge confuses DEAD and LEFT. Other checks report that, and the Sync is not to blame.
                    return;
                }
                deadStrangers.add(claim.peer().id());
            }
        }
        Actions actions = member.receive(asker, asker.syncRequest());
        CheckStep.lastCall().judge(() -> {
            demandEqual("J2", "the receivers of a Sync", List.of("node9"), actions.receivers(Sync.class));
            List<MemberUpdate> view =
                    member.allMembers().stream().map(Member::toUpdate).toList();
            demandWholeView(actions.messages(Sync.class).get(0), view, deadStrangers);
        });
    }

    /** The model would not do here: this asks only that the Sync agrees with the view, even with a wrong one. */
    private static void demandWholeView(Sync sync, List<MemberUpdate> view, Set<MemberId> deadStrangers) {
        Set<MemberId> told = new HashSet<>();
        for (MemberUpdate claim : sync.updates()) {
            String found = Wording.of(claim) + " in the Sync";
            demand(
                    "M4.dead-stranger-is-not-passed-on",
                    !deadStrangers.contains(claim.id()),
                    "no " + claim.id() + " in the Sync, since the first claim about it was " + claim.state(),
                    found);
            demand(
                    "G1.one-update-per-member",
                    told.add(claim.id()),
                    "at most one update about " + claim.id() + " in a message",
                    sync);
            demand(
                    "G1.current-claim",
                    view.contains(claim),
                    "only claims that are in allMembers()",
                    Wording.withAddress(claim) + " in the Sync");
        }
        for (MemberUpdate claim : view) {
            demand(
                    claim.id().equals(Peer.number(1).id()) ? "G1.sync-has-own-claim" : "G1.sync-has-whole-view",
                    sync.updates().contains(claim) || deadStrangers.contains(claim.id()),
                    Wording.of(claim) + " in the Sync",
                    "a Sync without it: " + Wording.of(sync));
        }
    }

    private static List<Address> addresses(List<Integer> numbers) {
        return numbers.stream().map(number -> Peer.number(number).address()).toList();
    }

    @Property(tries = 5)
    @Check(rules = {"J1", "J2"})
    void twoMembersFindEachOther(@ForAll @IntRange(max = 1000) int seed) {
        Cluster cluster = new Cluster(Cluster.calm(2, seed).withConfig(WITHOUT_TICKS));
        cluster.act(running -> running.join(2, 1)).runFor(JOIN).demandAllAlive("J2.members-find-each-other");
    }

    @Property(tries = 8)
    @Check(rules = {"J2", "V1"})
    void aChainOfJoinsBecomesOneCluster(
            @ForAll @IntRange(min = 3, max = 5) int members, @ForAll @IntRange(max = 1000) int seed) {
        Cluster cluster = new Cluster(Cluster.calm(members, seed).withConfig(WITHOUT_TICKS));
        for (int node = 2; node <= members; node++) {
            int newcomer = node;
            cluster.act(running -> running.join(newcomer, newcomer - 1)).runFor(JOIN);
        }
        for (int node = 1; node < members; node++) {
            int asker = node;
            cluster.act(running -> running.join(asker, members));
        }
        cluster.runFor(JOIN).demandAllAlive("J2.members-find-each-other");
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"V1", "V2", "G1", "J1", "J2"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(TASK, history);
    }
}
