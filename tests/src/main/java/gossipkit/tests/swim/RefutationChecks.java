package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demand;
import static gossipkit.tests.swim.harness.Demands.demandNoSymptom;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.sim.ScheduleSearch;
import gossipkit.sim.SimulationSettings;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Claim;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.Invariants;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Storm;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import gossipkit.tests.swim.history.Scene;
import gossipkit.tests.swim.model.Symptom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/** Task 6: claims are ordered, and a member outbids what is wrongly claimed about itself. */
@Checks(value = "refutation", builtIn = true)
public class RefutationChecks {

    private static final int TASK = 6;

    /** The highest incarnation that M5 lets through. */
    private static final long INCARNATION_MAX = Long.MAX_VALUE / 2;

    /** Nobody who is suspected dies: what ends a suspicion is a later task. */
    private static final GossipConfig PATIENT = GossipConfig.defaults().withSuspicionMultiplier(1000);

    @Property(tries = 10)
    @Check(rules = {"S1", "S2"})
    void suspicionOfOneselfIsRefuted(@ForAll @IntRange(max = 5) int claimed) {
        demandNoRefutationAtTheSameIncarnation();
        Scene.demandExplained(
                () -> demandRefutation(claimed),
                () -> Scene.start()
                        .learns(Peer.numbers(2, 5))
                        .receive(Peer.number(2), Peer.gossip(Peer.number(1).suspect(claimed))));
    }

    /** A member that only counts up cannot outbid a claim above its own incarnation. That costs S1 in other checks. */
    private static void demandRefutation(int claimed) {
        if (refutes(SoloMember.start().among(Peer.numbers(2, 5)), claimed)) {
            return;
        }
        SoloMember member = SoloMember.start().among(Peer.numbers(2, 5));
        for (int incarnation = 0; incarnation <= claimed; incarnation++) {
            boolean told = refutes(member, incarnation);
            demand(
                    member.incarnation() > incarnation ? "S2" : "S1.is-refuted",
                    told,
                    "a message with node1 ALIVE above incarnation " + incarnation,
                    "none, neither at once nor in the next tick");
        }
    }

    /** A refutation that waits for the next tick counts here. It costs S2 in other checks. */
    private static boolean refutes(SoloMember member, int claimed) {
        Predicate<Actions> outbids = actions -> actions.claimsAbout(member.self()).stream()
                .anyMatch(claim -> claim.state() == MemberState.ALIVE && claim.incarnation() > claimed);
        return outbids.test(
                        member.receive(Peer.number(2), Peer.gossip(member.self().suspect(claimed))))
                || outbids.test(member.answeredTick());
    }

    /** Classic mistake B. A member that announces nothing at once may still answer in its next tick. */
    private static void demandNoRefutationAtTheSameIncarnation() {
        SoloMember member = SoloMember.start().among(Peer.numbers(2, 5));
        Actions answer =
                member.receive(Peer.number(2), Peer.gossip(member.self().suspect(0)));
        if (answer.sends().isEmpty() && member.incarnation() == 0) {
            answer = member.tick();
        }
        List<MemberUpdate> refutations = answer.claimsAbout(member.self()).stream()
                .filter(claim -> claim.state() == MemberState.ALIVE)
                .toList();
        demandNoSymptom(
                "S1.one-above-the-claim",
                !refutations.isEmpty() && refutations.stream().allMatch(claim -> claim.incarnation() == 0),
                "node1 ALIVE above incarnation 0, since node1 SUSPECT@0 wins over node1 ALIVE@0",
                "node1 ALIVE@0 in the messages that it sends");
    }

    @Example
    @Check(rules = "S1")
    void everyRefutationHasAHigherIncarnation() {
        Accusations.demandHigherIncarnations();
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = "S1")
    void noHistoryHasALosingRefutation(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandNo(Symptom.LOSING_REFUTATION, history);
    }

    /** The messages that can carry a rumour. */
    public enum Carrier {
        PING,
        PING_REQ,
        PING_REQ_FOR_SELF,
        ACK,
        GOSSIP,
        SYNC,
        SYNC_REQUEST;

        GossipMessage message(Peer self, Peer from, MemberUpdate... claims) {
            return switch (this) {
                case PING -> from.ping(3, claims);
                case PING_REQ -> from.pingReq(3, Peer.number(4), claims);
                case PING_REQ_FOR_SELF -> from.pingReq(3, self, claims);
                case ACK -> from.ack(3, claims);
                case GOSSIP -> Peer.gossip(claims);
                case SYNC -> Peer.sync(claims);
                case SYNC_REQUEST -> from.syncRequest(claims);
            };
        }
    }

    @Property(tries = 30)
    @Check(
            rules = {"S1", "S2"},
            direct = true)
    void everyAccusationIsOutbidWhereItCameFrom(
            @ForAll Carrier carrier,
            @ForAll("accusations") MemberState state,
            @ForAll @IntRange(max = 3) int own,
            @ForAll @IntRange(max = 4) int above,
            @ForAll boolean fromStranger,
            @ForAll @IntRange(min = 1, max = 4) int maxPiggyback) {
        Scene scene = Scene.start(GossipConfig.defaults().withMaxPiggyback(maxPiggyback))
                .learns(Peer.numbers(2, 5));
        Peer self = scene.self();
        if (own > 0) {
            scene.hears(self.suspect(own - 1L));
        }
        Peer from = Peer.number(fromStranger ? 9 : 2);
        Actions answer = scene.receive(from, carrier.message(self, from, self.claim(state, (long) own + above)));

        scene.expect(
                "S1",
                () -> assertThat(scene.held(scene.self()).incarnation())
                        .as("the incarnation of node1 after the accusation")
                        .isGreaterThan((long) own + above));
        scene.expect(
                "S2",
                () -> assertThat(answer.to(from))
                        .as("the messages to %s, which brought the accusation,", from)
                        .isNotEmpty());
    }

    @Provide
    Arbitrary<MemberState> accusations() {
        return Arbitraries.of(MemberState.SUSPECT, MemberState.DEAD, MemberState.LEFT);
    }

    @Property(tries = 20)
    @Check(rules = "S3")
    void staleAccusationsAreIgnored(@ForAll MemberState state, @ForAll @IntRange(min = 1, max = 3) int behind) {
        Scene scene = Scene.start().learns(Peer.numbers(2, 5));
        scene.hears(scene.self().suspect(4)).hears(scene.self().claim(state, 5L - behind));

        scene.expect(() -> assertThat(scene.held(scene.self()).incarnation())
                .as("the incarnation of node1 after a stale accusation")
                .isEqualTo(5));
    }

    /** What may be said of a member by one who remembers an earlier life of it. */
    public enum EarlierLife {
        NEWER,
        OTHER_METADATA,
        OTHER_ADDRESS,
        NEWER_WITH_OTHER_METADATA
    }

    @Property(tries = 20)
    @Check(rules = "S4")
    void anEarlierLifeIsOutbid(@ForAll EarlierLife life, @ForAll @IntRange(min = 1, max = 3) int above) {
        Scene scene = Scene.start().learns(Peer.numbers(2, 5));
        Peer self = scene.self();
        boolean newer = life == EarlierLife.NEWER || life == EarlierLife.NEWER_WITH_OTHER_METADATA;
        boolean changed = life == EarlierLife.OTHER_METADATA || life == EarlierLife.NEWER_WITH_OTHER_METADATA;
        scene.hears(self.alive(0))
                .hears(new MemberUpdate(
                        self.id(),
                        MemberState.ALIVE,
                        newer ? above : 0,
                        (life == EarlierLife.OTHER_ADDRESS ? self.moved() : self).address(),
                        changed ? Map.of("role", "follower") : Map.of()));

        scene.expect(() -> assertThat(scene.held(scene.self()).incarnation())
                .as("the incarnation of node1 after a claim from an earlier life")
                .isGreaterThan(newer ? above : 0));
    }

    @Property(tries = 30)
    @Check(rules = {"M1", "M2"})
    void theGreatestClaimWinsAndReplacesEverything(@ForAll(supplier = Claim.Sequences.class) List<Claim> claims) {
        Scene scene = Scene.start();
        claims.forEach(claim -> scene.pass(Duration.ofMillis(1)).hears(claim.update()));

        Map<Peer, MemberUpdate> greatest = new LinkedHashMap<>();
        claims.forEach(claim ->
                greatest.merge(claim.peer(), claim.update(), (held, next) -> next.supersedes(held) ? next : held));
        scene.expect("M1", () -> assertThat(scene.view()).as("the view").containsAll(greatest.values()));
    }

    @Property(tries = 8)
    @Check(rules = "M5", direct = true)
    void incarnationsThatCouldNotBeOutbidAreIgnored(
            @ForAll MemberState state, @ForAll("unbeatable") long incarnation, @ForAll boolean known) {
        Scene scene = Scene.start().learns(Peer.numbers(known ? 2 : 3, 3));
        for (Peer peer : List.of(Peer.number(2), scene.self())) {
            scene.hears(new MemberUpdate(peer.id(), state, incarnation, peer.address(), Map.of()));
        }
        scene.expect(() -> assertThat(scene.view().stream().map(MemberUpdate::incarnation))
                .as("the incarnations in the view")
                .containsOnly(0L));

        // The lower claims come first, so that M5 is not blamed for a bug that every large incarnation shows.
        for (long valid : List.of(INCARNATION_MAX / 2, INCARNATION_MAX)) {
            scene.hears(Peer.number(3).alive(valid)).hears(scene.self().suspect(valid));
        }
    }

    @Provide
    Arbitrary<Long> unbeatable() {
        return Arbitraries.longs().between(INCARNATION_MAX + 1, Long.MAX_VALUE);
    }

    @Property(tries = 2)
    @Check(rules = {"S1", "S2", "L3"})
    void whoeverStalledIsAliveAgain(
            @ForAll @IntRange(min = 4, max = 6) int members,
            @ForAll @IntRange(max = 1000) int seed,
            @ForAll boolean declaredDead) {
        Cluster cluster = new Cluster(patient(members, seed), Invariants.ownedIncarnations(), Invariants.noSelfDoubt());
        cluster.introduceAll()
                .runForSeconds(3)
                .act(running -> running.pause(members, Duration.ofSeconds(2L * members + 5)));
        cluster.runForSeconds(2L * members);
        for (int viewer = 1; viewer < members && declaredDead; viewer++) {
            cluster.tell(viewer, Peer.gossip(Peer.number(members).dead(0)));
        }
        cluster.runForSeconds(2L * members + 10).demandAllAlive("S1.paused-member-comes-back");
    }

    private static SimulationSettings patient(int members, long seed) {
        return Cluster.talkative(members, seed).withConfig(PATIENT.withFanout(members));
    }

    @Property(tries = 1)
    @Check(rules = {"S4", "L3"})
    void whoeverRestartsIsOneOfTheClusterAgain(
            @ForAll @IntRange(min = 4, max = 6) int members,
            @ForAll @IntRange(max = 1000) int seed,
            @ForAll @IntRange(max = 40) int secondsDown) {
        Cluster cluster = new Cluster(patient(members, seed), Invariants.ownedIncarnations());
        cluster.introduceAll().runForSeconds(2);
        cluster.tell(members, Peer.gossip(Peer.number(members).suspect(0)));
        Optional<Member> own = cluster.runForSeconds(4).belief(members, members);
        long before = own.map(Member::incarnation).orElse(0L);
        cluster.act(running -> running.crash(members)).runForSeconds(secondsDown);
        cluster.act(running -> {
            running.restart(members);
            running.join(members, 1);
        });
        cluster.runForSeconds(6);
        for (int viewer = 1; viewer <= members; viewer++) {
            cluster.demandState("L3.restarted-member-comes-back", viewer, members, MemberState.ALIVE);
            Optional<Member> held = cluster.belief(viewer, members);
            boolean raised = held.filter(member -> member.incarnation() >= 2).isPresent();
            // A member that has not refuted the suspicion has no earlier incarnation to outbid.
            String refutation = "node" + members + " to refute the claim SUSPECT@0 before its restart";
            cluster.demandOf(members, "S1.is-refuted", raised || before > 0, refutation, own);
            cluster.demandOf(
                    members,
                    "S4.restart-raises-incarnation",
                    raised,
                    "node" + viewer + " to hold node" + members + " above incarnation " + before
                            + ", which it had before its restart",
                    held);
        }
    }

    /** Luck plays no part: nobody is declared dead, and after the storm everybody tells everybody (J1, J2). */
    @Property(tries = 1)
    @Check(
            rules = {"M1", "S5", "S6"},
            direct = true)
    void aClusterAgreesAfterAStorm(@ForAll(supplier = Storm.Any.class) Storm storm) {
        Cluster cluster = new Cluster(storm.settings(), Invariants.ownedIncarnations(), Invariants.noSelfDoubt());
        storm.rage(cluster);
        storm.pass(cluster);
        cluster.runForSeconds(30);
        for (int viewer = 1; viewer <= storm.members(); viewer++) {
            for (int about = 1; about <= storm.members() && cluster.isMember(viewer); about++) {
                demandAgreed(cluster, viewer, about);
            }
        }
        demand("S6", cluster.belief(1, 1).isPresent(), "node1 in its own view", "nothing");
    }

    private static void demandAgreed(Cluster cluster, int viewer, int about) {
        if (cluster.isMember(about)) {
            cluster.demandState("M1.views-converge", viewer, about, MemberState.ALIVE);
        } else {
            Optional<MemberState> held = cluster.state(viewer, about);
            boolean alive = held.equals(Optional.of(MemberState.ALIVE));
            cluster.demandOf(
                    about,
                    "M1.views-converge",
                    !alive,
                    "node" + viewer + " not to hold node" + about + ", which has crashed, ALIVE any more",
                    held);
        }
    }

    /** A rumour reaches all three at once, so that refutations and suspicions race in every order. */
    @Example
    @Check(rules = {"M1", "S1", "S5", "S6"})
    void everyOrderEndsInTheRefutation() {
        SimulationSettings settings = patient(3, 0);
        new ScheduleSearch(Cluster.SHORT_SEARCH_EVENTS, 0).explore(schedule -> {
            Cluster cluster = new Cluster(
                    schedule,
                    settings,
                    Invariants.onlyGreaterClaimsWin(),
                    Invariants.ownedIncarnations(),
                    Invariants.noSelfDoubt());
            cluster.introduceAll();
            for (int node = 1; node <= 3; node++) {
                cluster.tell(node, Peer.gossip(Peer.number(3).suspect(0)));
            }
            cluster.runForSeconds(1);
            for (int viewer = 1; viewer <= 3; viewer++) {
                cluster.demandRenewed("S1.refutation-reaches-all", viewer, 3);
            }
        });
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"M1", "M2", "M3", "M5", "S1", "S2", "S3", "S4", "S5", "S6", "L3"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(TASK, history);
    }
}
