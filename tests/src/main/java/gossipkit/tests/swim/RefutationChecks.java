package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demand;
import static gossipkit.tests.swim.harness.Demands.demandEqual;
import static gossipkit.tests.swim.harness.Demands.demandPresent;

import gossipkit.sim.ScheduleSearch;
import gossipkit.sim.SimulationSettings;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.Member;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Claim;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.ExpectedView;
import gossipkit.tests.swim.harness.Input;
import gossipkit.tests.swim.harness.Input.Kind;
import gossipkit.tests.swim.harness.Invariants;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Storm;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Task 6: claims are ordered, and a member outbids what is wrongly claimed about itself. */
@Checks("refutation")
public class RefutationChecks {

    private static final long HUGE = Long.MAX_VALUE / 2;
    private static final long SAFELY_BELOW_HUGE = HUGE - (1L << 33);

    /** Nobody who is suspected dies: what ends a suspicion is a later task. */
    private static final GossipConfig PATIENT = GossipConfig.defaults().withSuspicionMultiplier(1000);

    @Property(tries = 10)
    @Check(rules = "S1")
    void suspicionOfOneselfIsRefuted(@ForAll @IntRange(max = 5) int claimed) {
        SoloMember member = SoloMember.start();
        Actions actions =
                member.receive(Peer.number(2), Peer.gossip(member.self().suspect(claimed)));
        List<MemberUpdate> refutations = actions.sends(Gossip.class).stream()
                .flatMap(send -> send.message().updates().stream())
                .filter(claim -> claim.id().equals(member.self().id()) && claim.state() == MemberState.ALIVE)
                .toList();
        boolean raised = refutations.stream().anyMatch(claim -> claim.incarnation() > claimed);
        demand("S1", raised, "a Gossip with node1 ALIVE above incarnation " + claimed, actions);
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

        GossipMessage message(SoloMember member, Peer from, MemberUpdate... claims) {
            return switch (this) {
                case PING -> from.ping(3, claims);
                case PING_REQ -> from.pingReq(3, Peer.number(4), claims);
                case PING_REQ_FOR_SELF -> from.pingReq(3, member.self(), claims);
                case ACK -> from.ack(3, claims);
                case GOSSIP -> Peer.gossip(claims);
                case SYNC -> Peer.sync(claims);
                case SYNC_REQUEST -> from.syncRequest(claims);
            };
        }
    }

    @Property(tries = 60)
    @Check(rules = {"S1", "S2"})
    void everyAccusationIsOutbidWhereItCameFrom(
            @ForAll Carrier carrier,
            @ForAll("accusations") MemberState state,
            @ForAll @IntRange(max = 3) int own,
            @ForAll @IntRange(max = 4) int above,
            @ForAll boolean fromStranger,
            @ForAll @IntRange(min = 1, max = 4) int maxPiggyback) {
        SoloMember member = SoloMember.start(GossipConfig.defaults().withMaxPiggyback(maxPiggyback));
        member.learns(Peer.numbers(2, 5));
        bringToIncarnation(own, member);
        long claimed = own + above;
        Peer from = Peer.number(fromStranger ? 9 : 2);
        Actions actions =
                member.receive(from, carrier.message(member, from, member.self().claim(state, claimed)));
        Peer self = member.self();
        MemberUpdate refutation = new MemberUpdate(self.id(), MemberState.ALIVE, claimed + 1, self.address(), Map.of());
        demandEqual("S1", "what node1 holds of itself after the claim:", Optional.of(refutation), member.ownClaim());
        List<GossipMessage> answers = actions.to(from);
        demand(
                "S2",
                answers.size() == 1 && answers.get(0).updates().contains(refutation),
                "one message to " + from + " that carries " + Wording.of(refutation),
                answers.isEmpty() ? actions : Wording.list(answers, Wording::of));
    }

    /** By a suspicion that it refutes. */
    private static void bringToIncarnation(long incarnation, SoloMember member) {
        if (incarnation > 0) {
            member.receive(Peer.number(5), Peer.gossip(member.self().suspect(incarnation - 1)));
        }
        demandEqual("S1", "incarnation of node1 after it has refuted a suspicion:", incarnation, member.incarnation());
    }

    @Provide
    Arbitrary<MemberState> accusations() {
        return Arbitraries.of(MemberState.SUSPECT, MemberState.DEAD, MemberState.LEFT);
    }

    @Property(tries = 20)
    @Check(rules = "S1")
    void severalAccusationsGetOneAnswer(
            @ForAll @Size(min = 1, max = 5) List<@IntRange(max = 6) Integer> claimed,
            @ForAll @IntRange(max = 3) int own) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 5));
        bringToIncarnation(own, member);
        MemberUpdate[] rumours =
                claimed.stream().map(one -> member.self().suspect(one)).toArray(MemberUpdate[]::new);
        member.receive(Peer.number(2), Peer.gossip(rumours));
        int highest = Collections.max(claimed);
        demandEqual(
                "S1",
                "incarnation of node1 after claims at " + claimed + ":",
                highest >= own ? highest + 1L : own,
                member.incarnation());
    }

    @Property(tries = 20)
    @Check(rules = "S3")
    void staleAccusationsAreIgnored(@ForAll MemberState state, @ForAll @IntRange(min = 1, max = 3) int behind) {
        SoloMember member = SoloMember.start().settledAmong(Peer.numbers(2, 5));
        member.receive(Peer.number(2), Peer.gossip(member.self().suspect(4)));
        member.quieten();
        demandEqual("S1", "incarnation of node1 after a suspicion at 4:", 5L, member.incarnation());
        Actions stale = member.receive(Peer.number(2), Peer.gossip(member.self().claim(state, 5 - behind)));
        demand(
                "S3",
                stale.sends().isEmpty(),
                "no message, since the claim is at " + (5 - behind) + " and node1 at 5",
                stale);
        demandEqual("S3", "incarnation of node1 after an older claim:", 5L, member.incarnation());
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
        SoloMember member = SoloMember.start().settledAmong(Peer.numbers(2, 5));
        bringToIncarnation(1, member);
        member.quieten();
        MemberUpdate own = demandPresent("S6", "node1 in its own view", member.ownClaim());
        Actions same = member.receive(Peer.number(2), Peer.gossip(own));
        demand("S4", same.sends().isEmpty(), "no message, since the claim equals its own", same);
        boolean newer = life == EarlierLife.NEWER || life == EarlierLife.NEWER_WITH_OTHER_METADATA;
        boolean changed = life == EarlierLife.OTHER_METADATA || life == EarlierLife.NEWER_WITH_OTHER_METADATA;
        long claimed = member.incarnation() + (newer ? above : 0);
        MemberUpdate rumour = new MemberUpdate(
                own.id(),
                MemberState.ALIVE,
                claimed,
                life == EarlierLife.OTHER_ADDRESS ? Peer.number(99).address() : own.address(),
                changed ? Map.of("role", "follower") : own.metadata());
        Actions actions = member.receive(Peer.number(2), Peer.gossip(rumour));
        MemberUpdate expected =
                new MemberUpdate(own.id(), MemberState.ALIVE, claimed + 1, own.address(), own.metadata());
        demandEqual(
                "S4",
                "what node1 holds of itself after " + Wording.of(rumour) + " was claimed:",
                Optional.of(expected),
                member.ownClaim());
        demand(
                "S4",
                actions.claimsAbout(member.self()).contains(expected),
                Wording.of(expected) + " in a message",
                actions);
    }

    @Property(tries = 40)
    @Check(rules = {"S5", "S6"})
    void theIncarnationMovesOnlyForAReason(@ForAll("inputs") List<Input> script) {
        SoloMember member = SoloMember.start(PATIENT);
        member.learns(Peer.numbers(2, 5));
        long expected = 0;
        for (Input input : script) {
            input.play(member);
            if (input.kind() == Kind.RUMOUR && input.number() >= expected) {
                expected = input.number() + 1L;
            }
            demandEqual("S5", "incarnation of node1 after " + input + ":", expected, member.incarnation());
            demandEqual(
                    "S6", "after " + input + ", node1", Optional.of(MemberState.ALIVE), member.state(member.self()));
        }
    }

    @Provide
    Arbitrary<List<Input>> inputs() {
        return Input.scripts(6);
    }

    @Property(tries = 60)
    @Check(rules = {"M1", "M2"})
    void theGreatestClaimWinsAndReplacesEverything(@ForAll(supplier = Claim.Sequences.class) List<Claim> claims) {
        SoloMember member = SoloMember.start();
        ExpectedView expected = new ExpectedView();
        for (Claim claim : withDenials(claims)) {
            member.advance(Duration.ofMillis(1));
            boolean wins = expected.accepts(claim.update());
            Optional<Member> before = member.belief(claim.peer());
            expected.merge(claim.update());
            member.receive(Peer.number(9), Peer.gossip(claim.update()));
            demandEqual(
                    "M1",
                    "the others after the claim " + Wording.of(claim.update()) + ":",
                    Wording.list(expected.claims(), Wording::of),
                    Wording.list(othersOf(member), Wording::of));
            demandEqual("M2", "the others, with address and metadata:", expected.claims(), othersOf(member));
            demandEqual(
                    "M2",
                    "lastUpdate of " + claim.peer(),
                    wins ? Optional.of(member.clock()) : before.map(Member::lastUpdate),
                    member.belief(claim.peer()).map(Member::lastUpdate));
        }
    }

    /** Then ALIVE at the incarnation of each suspicion: by chance alone, some seeds never have the two meet. */
    private static List<Claim> withDenials(List<Claim> claims) {
        Stream<Claim> denials = claims.stream()
                .filter(claim -> claim.state() == MemberState.SUSPECT)
                .map(claim -> new Claim(claim.about(), MemberState.ALIVE, claim.incarnation()));
        return Stream.concat(claims.stream(), denials).toList();
    }

    @Property(tries = 30)
    @Check(rules = "M1")
    void orderAndRepetitionDoNotMatter(
            @ForAll(supplier = Claim.Sequences.class) List<Claim> claims, @ForAll @IntRange(max = 1000) int shuffle) {
        SoloMember inTurn = SoloMember.start();
        claims.forEach(claim -> inTurn.receive(Peer.number(9), Peer.gossip(claim.update())));
        List<Claim> doubled = new ArrayList<>(claims);
        doubled.addAll(claims);
        Collections.shuffle(doubled, new Random(shuffle));
        SoloMember atOnce = SoloMember.start();
        atOnce.receive(
                Peer.number(9), Peer.sync(doubled.stream().map(Claim::update).toArray(MemberUpdate[]::new)));
        demand("M1", !othersOf(inTurn).isEmpty(), "others in the view", "nobody");
        demandEqual(
                "M1",
                "the others, whatever the order of the claims:",
                Wording.list(othersOf(inTurn), Wording::of),
                Wording.list(othersOf(atOnce), Wording::of));
    }

    @Property(tries = 30)
    @Check(rules = "M3")
    void aLosingClaimLeavesNoTrace(@ForAll MemberState loser, @ForAll @IntRange(max = 2) int incarnation) {
        SoloMember member = SoloMember.start().settledAmong(Peer.numbers(2, 5));
        Peer peer = Peer.number(5);
        MemberUpdate winner = peer.alive(3);
        Actions news = member.receive(Peer.number(2), Peer.gossip(winner)).and(member.answeredTick());
        demand(
                "M1",
                news.claimsAbout(peer).contains(winner),
                Wording.of(winner) + " in a message of the next tick",
                news);
        member.quieten();
        Actions actions = member.receive(Peer.number(2), Peer.gossip(peer.claim(loser, incarnation)));
        demand(
                "M3",
                actions.sends().isEmpty() && actions.changes().isEmpty(),
                "no message and no change, since the claim is older",
                actions);
        List<MemberUpdate> later = member.answeredTicks(3).claimsAbout(peer);
        demand(
                "M3",
                later.stream().allMatch(winner::equals),
                "no claim about " + peer + " in later messages but " + Wording.of(winner),
                later);
        demandEqual(
                "M3",
                "what node1 holds of " + peer + " after an older claim:",
                Optional.of(winner),
                member.belief(peer).map(Member::toUpdate));
        member.receive(Peer.number(2), Peer.gossip(peer.left(3)));
        Actions gone = member.receive(Peer.number(2), Peer.gossip(peer.claim(loser, 3)));
        demand(
                "M3",
                gone.sends().isEmpty() && gone.changes().isEmpty(),
                "no message and no change, since " + peer + " has LEFT at that incarnation",
                gone);
    }

    @Property(tries = 20)
    @Check(rules = "M5")
    void incarnationsThatCouldNotBeOutbidAreIgnored(
            @ForAll MemberState state, @ForAll("unbeatable") long incarnation, @ForAll boolean known) {
        SoloMember member = SoloMember.start();
        Peer peer = Peer.number(2);
        if (known) {
            member.learns(List.of(peer));
        }
        List<Member> before = member.allMembers();
        Actions actions = member.receive(
                Peer.number(3),
                Peer.gossip(peer.claim(state, incarnation), member.self().claim(state, incarnation)));
        demand(
                "M5",
                actions.sends().isEmpty() && actions.changes().isEmpty(),
                "no message and no change for an incarnation above the bound",
                actions);
        demandEqual("M5", "members after claims above the bound, as before", before, member.allMembers());
        member.receive(
                Peer.number(3),
                Peer.gossip(peer.alive(SAFELY_BELOW_HUGE), member.self().suspect(SAFELY_BELOW_HUGE)));
        demandEqual("M1", "after a claim below the bound, " + peer, Optional.of(MemberState.ALIVE), member.state(peer));
        demandEqual(
                "S1",
                "incarnation of node1 after a suspicion below the bound:",
                SAFELY_BELOW_HUGE + 1,
                member.incarnation());
    }

    @Provide
    Arbitrary<Long> unbeatable() {
        return Arbitraries.longs().between(HUGE + 1, Long.MAX_VALUE);
    }

    @Property(tries = 12)
    @Check(rules = "L3")
    void whoeverLeftOrDiedComesBack(@ForAll("gone") MemberState gone, @ForAll @IntRange(min = 1, max = 5) int later) {
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 4));
        Peer peer = Peer.number(4);
        member.receive(Peer.number(2), Peer.gossip(peer.claim(gone, 3)));
        demandEqual("M1", "before it comes back, " + peer, Optional.of(gone), member.state(peer));
        member.receive(Peer.number(2), Peer.gossip(peer.alive(3 + later)));
        demandEqual("L3", "after a claim that it is back, " + peer, Optional.of(MemberState.ALIVE), member.state(peer));
        Actions ticks = member.answeredTicks(5);
        demand("P1", !ticks.to(peer).isEmpty(), "a Ping to " + peer + " in two passes", ticks);
    }

    @Provide
    Arbitrary<MemberState> gone() {
        return Arbitraries.of(MemberState.DEAD, MemberState.LEFT);
    }

    private static List<MemberUpdate> othersOf(SoloMember member) {
        return member.allMembers().stream()
                .map(Member::toUpdate)
                .filter(claim -> !claim.id().equals(member.self().id()))
                .toList();
    }

    @Property(tries = 6)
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
            tell(cluster, viewer, Peer.number(members).dead(0));
        }
        cluster.runForSeconds(4);
        demand(
                "S1",
                !cluster.changesTo(MemberState.SUSPECT).isEmpty()
                        || !cluster.changesTo(MemberState.DEAD).isEmpty(),
                "a report that the stalled node" + members + " is SUSPECT or DEAD",
                "no such report");
        cluster.runForSeconds(2L * members + 6).demandAllAlive("S1");
    }

    private static SimulationSettings patient(int members, long seed) {
        return Cluster.talkative(members, seed).withConfig(PATIENT.withFanout(members));
    }

    /** Another member delivers that claim. */
    private static void tell(Cluster cluster, int viewer, MemberUpdate claim) {
        cluster.act(running -> running.deliver(viewer == 1 ? 2 : 1, viewer, Peer.gossip(claim)));
    }

    @Property(tries = 6)
    @Check(rules = {"S4", "L3"})
    void whoeverRestartsIsOneOfTheClusterAgain(
            @ForAll @IntRange(min = 4, max = 6) int members,
            @ForAll @IntRange(max = 1000) int seed,
            @ForAll @IntRange(max = 40) int secondsDown) {
        Cluster cluster = new Cluster(patient(members, seed), Invariants.ownedIncarnations());
        tell(
                cluster.introduceAll().runForSeconds(2),
                members,
                Peer.number(members).suspect(0));
        cluster.runForSeconds(4).act(running -> running.crash(members)).runForSeconds(secondsDown);
        cluster.act(running -> {
            running.restart(members);
            running.join(members, 1);
        });
        cluster.runForSeconds(6);
        for (int viewer = 1; viewer <= members; viewer++) {
            cluster.demandState("L3", viewer, members, MemberState.ALIVE);
            Optional<Member> held = cluster.belief(viewer, members);
            cluster.demandOf(
                    members,
                    "S4",
                    held.filter(member -> member.incarnation() >= 2).isPresent(),
                    "node" + viewer + " to hold node" + members + " above incarnation 1, which its earlier life had",
                    held);
        }
    }

    /** Luck plays no part: nobody is declared dead, and after the storm everybody tells everybody (J1, J2). */
    @Property(tries = 6)
    @Check(rules = {"M1", "S5", "S6"})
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
        demand("M1", cluster.belief(1, 1).isPresent(), "node1 in its own view", "nothing");
    }

    private static void demandAgreed(Cluster cluster, int viewer, int about) {
        if (cluster.isMember(about)) {
            cluster.demandState("M1", viewer, about, MemberState.ALIVE);
        } else {
            Optional<MemberState> held = cluster.belief(viewer, about).map(Member::state);
            boolean alive = held.equals(Optional.of(MemberState.ALIVE));
            cluster.demandOf(
                    about,
                    "M1",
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
        new ScheduleSearch(Cluster.SEARCHED_EVENTS, 0).explore(schedule -> {
            Cluster cluster = new Cluster(
                    schedule,
                    settings,
                    Invariants.onlyGreaterClaimsWin(),
                    Invariants.ownedIncarnations(),
                    Invariants.noSelfDoubt());
            cluster.introduceAll().act(running -> {
                for (int node = 1; node <= 3; node++) {
                    running.deliver(
                            node == 1 ? 2 : 1, node, Peer.gossip(Peer.number(3).suspect(0)));
                }
            });
            cluster.runForSeconds(1);
            for (int viewer = 1; viewer <= 3; viewer++) {
                Optional<Member> held = cluster.belief(viewer, 3);
                cluster.demandOf(
                        3,
                        "S1",
                        held.filter(member -> member.incarnation() >= 1).isPresent(),
                        "node" + viewer + " to hold node3 at incarnation 1 or higher",
                        held.map(Wording::of).orElse("nothing"));
            }
        });
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"M1", "M2", "M3", "M5", "S1", "S2", "S3", "S4", "S5", "S6", "L3"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(6, history);
    }
}
