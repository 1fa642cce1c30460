package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demand;
import static gossipkit.tests.swim.harness.Demands.demandEqual;
import static gossipkit.tests.swim.harness.Demands.demandPresent;

import gossipkit.sim.ScheduleSearch;
import gossipkit.sim.SimulationSettings;
import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipConfig;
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
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Task 7: a suspicion that nobody refutes ends in death; the dead are remembered for a while. */
@Checks("dead_transition")
public class DeadTransitionChecks {

    private static final Duration MILLISECOND = Duration.ofMillis(1);

    /** A suspicion ends before the next tick, and only a Ping tells the suspect of it. */
    private static final GossipConfig HASTY = GossipConfig.defaults()
            .withProbeTimeout(Duration.ofMillis(100))
            .withSuspicionMultiplier(1)
            .withFanout(1);

    @Property(tries = 10)
    @Check(rules = "T3")
    void aSuspicionThatRunsOutIsDeath(@ForAll @IntRange(min = 3, max = 9) int other) {
        SoloMember member = SoloMember.start();
        Peer suspect = Peer.number(other);
        isSilentAndSuspected(member, suspect);
        member.advance(Active.suspicionTime(member, 1).multipliedBy(2));
        demandEqual("T3", "after the time to refute, " + suspect, Optional.of(MemberState.DEAD), member.state(suspect));
    }

    /** Pinged for a period and accused by others too: a suspect by either rule, whichever of them a member obeys. */
    private static Actions isSilentAndSuspected(SoloMember member, Peer suspect) {
        return member.learns(List.of(suspect))
                .and(member.tick())
                .and(member.nextTick())
                .and(member.receive(Peer.number(2), Peer.gossip(suspect.suspect(0))));
    }

    /**
     * How long a member suspects one of so many others: as long as it does, be it shorter than it should. Call this
     * before the member of the check starts: a failure shows the run that began last.
     */
    private static Duration patience(GossipConfig config, int others) {
        SoloMember member = SoloMember.start(config);
        member.learns(Peer.numbers(2, others + 1));
        Peer suspect = Peer.number(2);
        member.receive(Peer.number(9), Peer.gossip(suspect.suspect(0)));
        Duration max = Active.suspicionTime(member, others);
        while (member.state(suspect).equals(Optional.of(MemberState.SUSPECT))
                && member.now().compareTo(max) < 0) {
            member.advance(config.probeTimeout());
        }
        return member.now();
    }

    @Property(tries = 18)
    @Check(rules = {"T3", "M4"})
    void deathComesWhenTheTimerFires(
            @ForAll @IntRange(min = 1, max = 9) int others, @ForAll boolean heardAgain, @ForAll boolean oftenRenewed) {
        Duration time = patience(GossipConfig.defaults(), others);
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, others + 1));
        Peer suspect = Peer.number(2);
        long incarnation = oftenRenewed ? Claim.BEYOND_INT : 0;
        Actions suspected = member.receive(Peer.number(9), Peer.gossip(suspect.suspect(incarnation)));
        demandChanges(List.of(change(suspect, MemberState.ALIVE, MemberState.SUSPECT)), suspected);
        SuspicionTimeoutChecks.pass(member, time.dividedBy(2), heardAgain);
        if (heardAgain) {
            member.receive(Peer.number(8), Peer.gossip(suspect.suspect(incarnation)));
        }
        SuspicionTimeoutChecks.pass(member, time.minus(time.dividedBy(2)).minus(MILLISECOND), heardAgain);
        demandEqual(
                "T3",
                "just before the suspicion's timer fires, " + suspect,
                Optional.of(MemberState.SUSPECT),
                member.state(suspect));
        Actions death = member.advance(MILLISECOND);
        demandEqual(
                "T3",
                "when the suspicion's timer has fired, " + suspect,
                Optional.of(MemberState.DEAD),
                member.state(suspect));
        demandChanges(List.of(change(suspect, MemberState.SUSPECT, MemberState.DEAD)), death);
        // Where nobody has answered, the others may die before the news has its turn.
        if (others > 1 && !heardAgain) {
            demandPassedOn(suspect.dead(incarnation), member);
        }
    }

    /** A message need not be full, so the claim may wait behind all other news. */
    private static void demandPassedOn(MemberUpdate claim, SoloMember member) {
        Actions ticks = member.quieten();
        demand(
                "M4",
                ticks.sends().stream().anyMatch(send -> send.message().updates().contains(claim)),
                Wording.of(claim) + " in a message of the next ticks",
                ticks);
    }

    @Property(tries = 20)
    @Check(rules = "T3")
    void aTimerBelongsToOneSuspicion(@ForAll boolean refuted, @ForAll boolean suspectedAgain) {
        Duration time = patience(GossipConfig.defaults(), 4);
        SoloMember member = SoloMember.start();
        member.learns(Peer.numbers(2, 5));
        Peer suspect = Peer.number(5);
        Duration third = time.dividedBy(3);
        member.receive(Peer.number(2), Peer.gossip(suspect.suspect(0)));
        member.advance(third);
        if (refuted) {
            member.receive(Peer.number(2), Peer.gossip(suspect.alive(1)));
        }
        member.advance(third);
        if (suspectedAgain) {
            member.receive(Peer.number(2), Peer.gossip(suspect.suspect(1)));
        }
        member.advance(time.minus(third.multipliedBy(2)));
        MemberState expected = suspectedAgain ? MemberState.SUSPECT : refuted ? MemberState.ALIVE : MemberState.DEAD;
        demandEqual(
                "T3",
                "when the first suspicion's timer has fired, " + suspect,
                Optional.of(expected),
                member.state(suspect));
        member.advance(third.multipliedBy(2));
        MemberState last = suspectedAgain ? MemberState.DEAD : expected;
        demandEqual(
                "T3",
                "when a second suspicion's timer would have fired, " + suspect,
                Optional.of(last),
                member.state(suspect));
    }

    @Property(tries = 15)
    @Check(rules = "T5")
    void unknownAndRepeatedTimersDoNothing(@ForAll String unknown) {
        SoloMember member = SoloMember.start();
        Peer suspect = Peer.number(4);
        Actions before = isSilentAndSuspected(member, suspect);
        if (!before.timerNames().contains(unknown)) {
            demandQuiet(member, unknown);
        }
        before = before.and(member.advance(Active.suspicionTime(member, 1).multipliedBy(2)));
        demandEqual(
                "T3",
                "when the suspicion's timer has fired, " + suspect,
                Optional.of(MemberState.DEAD),
                member.state(suspect));
        before.timerNames().forEach(name -> demandQuiet(member, name));
    }

    private static void demandQuiet(SoloMember member, String name) {
        List<Member> before = member.allMembers();
        Actions actions = member.fire(name);
        demand(
                "T5",
                actions.sends().isEmpty() && actions.changes().isEmpty(),
                "no message and no change for the timer \"" + name + "\", which is unknown or has fired before",
                actions);
        demandEqual("T5", "members after that timer, as before", before, member.allMembers());
    }

    @Property(tries = 40)
    @Check(rules = "M4")
    void everyChangeIsReportedOnce(@ForAll(supplier = Claim.Sequences.class) List<Claim> claims) {
        SoloMember member = SoloMember.start();
        Peer first = Peer.number(8);
        Actions inOneMessage = member.receive(
                Peer.number(9), Peer.gossip(first.alive(0), first.suspect(0), first.suspect(1), first.dead(1)));
        demandChanges(
                List.of(
                        new MembershipChange(first.id(), Optional.empty(), MemberState.ALIVE),
                        change(first, MemberState.ALIVE, MemberState.SUSPECT),
                        change(first, MemberState.SUSPECT, MemberState.DEAD)),
                inOneMessage);
        for (Claim claim : claims) {
            Optional<MemberState> before = member.state(claim.peer());
            Actions actions = member.receive(Peer.number(9), Peer.gossip(claim.update()));
            demandChanges(changes(claim.peer(), before, member.state(claim.peer())), actions);
        }
    }

    /** What has to be reported when the belief of a peer was that and now is this; whether rightly, is not asked. */
    private static List<MembershipChange> changes(
            Peer peer, Optional<MemberState> before, Optional<MemberState> after) {
        return after.filter(state -> before.isPresent() || Active.is(state))
                .filter(state -> !before.equals(after))
                .map(state -> List.of(new MembershipChange(peer.id(), before, state)))
                .orElse(List.of());
    }

    @Property(tries = 20)
    @Check(rules = "M4")
    void theDeathOfAStrangerIsRememberedInSilence(@ForAll boolean left, @ForAll @IntRange(max = 3) int incarnation) {
        SoloMember member = SoloMember.start().settledAmong(Peer.numbers(2, 4));
        Peer stranger = Peer.number(9);
        Actions heard = member.receive(
                Peer.number(2), Peer.gossip(stranger.claim(left ? MemberState.LEFT : MemberState.DEAD, incarnation)));
        MemberUpdate death = demandPresent("M4", "node1 to remember " + stranger, member.belief(stranger))
                .toUpdate();
        demandChanges(List.of(), heard);
        Peer other = Peer.number(2);
        Actions later = member.answeredTicks(4)
                .and(member.receive(other, other.ping(1)))
                .and(member.receive(other, other.syncRequest()));
        demand(
                "M4",
                later.claimsAbout(stranger).isEmpty(),
                "no claim about " + stranger + " in messages to others",
                later);
        Actions told = member.receive(stranger, stranger.syncRequest());
        demand(
                "M4",
                told.claimsAbout(stranger).contains(death),
                Wording.of(death) + " in the answer to " + stranger + " itself",
                told);
        Actions back = member.receive(other, Peer.gossip(stranger.alive(incarnation + 1)));
        demandChanges(List.of(change(stranger, death.state(), MemberState.ALIVE)), back);
        Actions news = member.answeredTick();
        demand(
                "M4",
                !news.claimsAbout(stranger).isEmpty(),
                "the return of " + stranger + " in a message of the next tick",
                news);
    }

    @Property(tries = 30)
    @Check(rules = "M4")
    void whatWinsIsPassedOn(@ForAll MemberState state, @ForAll @IntRange(min = 1, max = 4) int incarnation) {
        SoloMember member = SoloMember.start().settledAmong(Peer.numbers(2, 4));
        Peer silent = Pinged.in(member.nextTick(), "P1").target();
        Actions later = member.answeredTicks(4);
        boolean told = Peer.numbers(2, 4).stream()
                .filter(peer -> !peer.equals(silent))
                .flatMap(peer -> later.to(peer).stream())
                .anyMatch(message -> message.updates().contains(silent.suspect(0)));
        demand("M4", told, "its own suspicion of the silent " + silent + " to be passed on to others", later);
        member.receive(Peer.number(2), Peer.gossip(Peer.number(4).claim(state, incarnation)));
        MemberUpdate claim = demandPresent("M4", "node1 to remember node4", member.belief(Peer.number(4)))
                .toUpdate();
        demandPassedOn(claim, member);
    }

    @Property(tries = 10)
    @Check(rules = "M6")
    void tombstonesAreKeptForTheirTimeAndThenForgotten(
            @ForAll @IntRange(min = 1, max = 8) int periods, @ForAll boolean left) {
        GossipConfig config = GossipConfig.defaults().withDeadRetention(Duration.ofSeconds(periods));
        SoloMember member = SoloMember.start(config).settledAmong(Peer.numbers(2, 5));
        Peer dead = Peer.number(5);
        member.receive(Peer.number(2), Peer.gossip(dead.claim(left ? MemberState.LEFT : MemberState.DEAD, 2)));
        member.answeredTicks(periods);
        Actions stale = member.receive(Peer.number(2), Peer.gossip(dead.alive(1)));
        demand(
                "M6",
                stale.changes().isEmpty(),
                "no change of " + dead + ", since the claim is older than its end",
                stale);
        demand(
                "M6",
                member.state(dead).filter(state -> !Active.is(state)).isPresent(),
                "node1 to remember at exactly deadRetention that " + dead + " is gone",
                member.state(dead));
        Actions forgetting = member.answeredTick();
        demandEqual(
                "M6", "once deadRetention is over, what node1 holds of " + dead, Optional.empty(), member.state(dead));
        demandChanges(List.of(), forgetting);
        Actions anew = member.receive(Peer.number(2), Peer.gossip(dead.alive(0)));
        demandChanges(List.of(new MembershipChange(dead.id(), Optional.empty(), MemberState.ALIVE)), anew);
    }

    @Property(tries = 10)
    @Check(rules = "M6")
    void nothingIsSaidOfTheForgotten(@ForAll @Size(min = 6, max = 12) List<Boolean> left) {
        GossipConfig config =
                GossipConfig.defaults().withDeadRetention(Duration.ofSeconds(2)).withMaxPiggyback(1);
        SoloMember member = SoloMember.start(config).settledAmong(Peer.numbers(2, 15));
        List<Peer> dead = Peer.numbers(4, 3 + left.size());
        MemberUpdate[] deaths = dead.stream()
                .map(peer -> peer.claim(left.get(dead.indexOf(peer)) ? MemberState.LEFT : MemberState.DEAD, 1))
                .toArray(MemberUpdate[]::new);
        member.receive(Peer.number(2), Peer.gossip(deaths));
        Actions news =
                member.answeredTicks(2).and(member.advance(member.config().probeInterval()));
        demand("M4", news.carryNews(), "the news of the dead and the departed in some message", news);
        Actions later = member.answeredTicks(4);
        List<Peer> mentioned =
                dead.stream().filter(peer -> !later.claimsAbout(peer).isEmpty()).toList();
        demand("M6", mentioned.isEmpty(), "no claim about members that are forgotten", mentioned);
    }

    private static MembershipChange change(Peer peer, MemberState before, MemberState after) {
        return new MembershipChange(peer.id(), Optional.of(before), after);
    }

    private static void demandChanges(List<MembershipChange> expected, Actions actions) {
        List<String> wanted = expected.stream().map(Wording::of).sorted().toList();
        List<String> reported =
                actions.changes().stream().map(Wording::of).sorted().toList();
        demandEqual("M4", "reported changes", wanted, reported);
    }

    @Property(tries = 8)
    @Check(rules = "T3")
    void everybodyKnowsWhoHasCrashed(
            @ForAll @IntRange(min = 2, max = 6) int members, @ForAll @IntRange(max = 1000) int seed) {
        Cluster cluster = new Cluster(Cluster.talkative(members, seed));
        cluster.introduceAll().runForSeconds(3).act(running -> running.crash(1));
        Duration refutation = Duration.ofMillis(500L * 5 * Active.sizeFactor(members - 1));
        cluster.runForSeconds(2L * members + 2).runFor(refutation);
        for (int viewer = 2; viewer <= members; viewer++) {
            cluster.demandState("T3", viewer, 1, MemberState.DEAD);
            cluster.demandState("T3", viewer, members, MemberState.ALIVE);
        }
    }

    /**
     * The purpose of the protocol, and so a classic mistake. It asks nothing about when a death comes. With {@code
     * hasty}, a suspect has no time to refute, so only its Acks keep a member alive.
     */
    @Property(tries = 4)
    @Check(rules = "T3")
    void withoutLossOnlyTheCrashedAreDead(@ForAll boolean pair, @ForAll boolean hasty) {
        int members = pair ? 2 : 4;
        GossipConfig config = hasty ? HASTY : GossipConfig.defaults();
        Cluster cluster = new Cluster(Cluster.calm(members, 0).withConfig(config), Invariants.noDeathBut(members));
        cluster.introduceAll().demandAllAlive("T3");
        cluster.runForSeconds(10).act(running -> running.crash(members)).runForSeconds(40);
        for (int viewer = 1; viewer < members; viewer++) {
            Optional<MemberState> held = cluster.belief(viewer, members).map(Member::state);
            cluster.demandOf(
                    members,
                    "T3",
                    held.filter(Active::is).isEmpty(),
                    "node" + viewer + " to hold node" + members + " DEAD, 40 s after its crash",
                    held);
        }
    }

    /** One of three has crashed, and is said to be suspect: the timers race with the probes. */
    @Example
    @Check(rules = "T3")
    void noOrderMakesASuspicionLongerOrShorter() {
        GossipConfig config =
                GossipConfig.defaults().withProbeTimeout(Duration.ofMillis(100)).withSuspicionMultiplier(2);
        SimulationSettings settings = Cluster.talkative(3, 0).withConfig(config);
        new ScheduleSearch(Cluster.SEARCHED_EVENTS, 0).explore(schedule -> {
            Cluster cluster = new Cluster(schedule, settings, Invariants.timelyDeaths(config));
            cluster.introduceAll().act(running -> {
                running.crash(3);
                running.deliver(2, 1, Peer.gossip(Peer.number(3).suspect(0)));
            });
            cluster.runForSeconds(1);
            Optional<MemberState> held = cluster.belief(1, 3).map(Member::state);
            cluster.demandOf(
                    3, "T3", !held.equals(Optional.of(MemberState.SUSPECT)), "node1 to suspect node3 no more", held);
            demand(
                    "T3",
                    !cluster.changesTo(MemberState.SUSPECT).isEmpty(),
                    "a report that node3 is SUSPECT, before it is DEAD",
                    "no such report");
        });
    }

    /** Two members alone: a lost message makes a suspect, and the next Ping lets it refute, perhaps too late. */
    @Example
    @Check(rules = "T3")
    void noOrderEndsANewSuspicionByAnOldTimer() {
        GossipConfig config = GossipConfig.defaults().withSuspicionMultiplier(1);
        SimulationSettings settings = Cluster.talkative(2, 0).withConfig(config);
        AtomicInteger suspected = new AtomicInteger();
        new ScheduleSearch(Cluster.SEARCHED_EVENTS, 2).explore(schedule -> {
            Cluster cluster = new Cluster(schedule, settings, Invariants.timelyDeaths(config));
            cluster.introduceAll().runForSeconds(3);
            suspected.addAndGet(cluster.changesTo(MemberState.SUSPECT).size());
        });
        demand("T3", suspected.get() > 0, "a suspicion, since a Ping was lost", "nobody suspected");
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"M4", "M6", "T3", "T5"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(7, history);
    }
}
