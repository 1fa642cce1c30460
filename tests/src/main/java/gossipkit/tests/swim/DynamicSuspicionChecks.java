package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Demands.demandEqual;

import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberState;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.AdvancedMember;
import gossipkit.tests.swim.harness.ExpectedSuspicion;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import java.time.Duration;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Task B3: a suspicion that nobody shares lasts long, and each member that shares it makes it shorter. */
@Checks(value = "dynamic_suspicion", builtIn = true)
public class DynamicSuspicionChecks {

    private static final Duration MILLISECOND = Duration.ofMillis(1);
    private static final int PROBES_MAX = 60;
    private static final Peer SUSPECT = Peer.number(2);
    private static final Peer FIRST = Peer.number(3);
    /** The number of the first peer that confirms what {@link #FIRST} said. */
    private static final int FIRST_CONFIRMATION = 4;

    @Property(tries = 15)
    @Check(rules = {"C1", "C2"})
    void anUnconfirmedSuspicionLastsSixTimesAsLong(
            @ForAll @IntRange(min = 2, max = 40) int others, @ForAll @IntRange(min = 3, max = 9) int multiplier) {
        SoloMember member = among(others, multiplier);
        hears(member, FIRST, 0);
        Duration min = Active.suspicionTime(member, others);
        demandDeath("C2", member, Duration.ZERO, min.multipliedBy(6));
    }

    @Property(tries = 40)
    @Check(rules = {"C3", "C4"})
    void eachConfirmationMakesItShorter(
            @ForAll @IntRange(min = 3, max = 14) int others,
            @ForAll @IntRange(min = 3, max = 12) int multiplier,
            @ForAll @IntRange(min = 1, max = 12) int voices,
            @ForAll @IntRange(max = 150) int gapMillis) {
        SoloMember member = among(others, multiplier);
        Duration start = member.now();
        int confirmations = Math.min(voices, others - 2);
        hears(member, FIRST, 0);
        for (int voice = 0; voice < confirmations; voice++) {
            member.advance(Duration.ofMillis(gapMillis));
            hears(member, Peer.number(FIRST_CONFIRMATION + voice), 0);
        }
        demandDeath("C3", member, start, expected(member, others).after(confirmations));
    }

    @Property(tries = 12)
    @Check(rules = "C2")
    void withNobodyToConfirmItIsShort(@ForAll @IntRange(min = 1, max = 10) int others, @ForAll boolean confirmed) {
        int multiplier = others == 1 ? 5 : 1 + others % 2;
        SoloMember member = among(others, multiplier);
        hears(member, FIRST, 0);
        if (confirmed) {
            hears(member, Peer.number(FIRST_CONFIRMATION), 0);
        }
        demandDeath("C2", member, Duration.ZERO, Active.suspicionTime(member, others));
    }

    @Property(tries = 15)
    @Check(rules = "C4")
    void oneAddressCountsOnce(
            @ForAll @IntRange(min = 1, max = 5) int repeats, @ForAll @IntRange(max = 2) int confirmations) {
        int others = 12;
        SoloMember member = among(others, 8);
        for (int repeat = 0; repeat <= repeats; repeat++) {
            hearsConfirmed(member, confirmations, 0);
        }
        demandDeath("C4", member, Duration.ZERO, expected(member, others).after(confirmations));
    }

    @Property(tries = 10)
    @Check(rules = "C4")
    void onlyTheSameSuspicionCounts(@ForAll @IntRange(min = 1, max = 6) int voices) {
        int others = 12;
        SoloMember member = among(others, 8);
        hears(member, FIRST, 3);
        for (int voice = 0; voice < voices; voice++) {
            Peer peer = Peer.number(FIRST_CONFIRMATION + voice);
            member.receive(peer, Peer.gossip(voice % 2 == 0 ? SUSPECT.suspect(2) : SUSPECT.alive(3)));
        }
        demandDeath("C4", member, Duration.ZERO, expected(member, others).after(0));
    }

    @Example
    @Check(rules = {"C3", "C4"})
    void anotherVoiceConfirmsOnesOwn() {
        SoloMember member = among(6, 8);
        Peer target = failedProbe(member);
        Duration start = member.now();
        member.receive(target.another(), Peer.gossip(target.suspect(0)));
        demandDeath("C4", member, target, start, expected(member, 6).after(1));
    }

    @Example
    @Check(rules = "C4")
    void onesOwnFailedProbesConfirmOnce() {
        int others = 3;
        SoloMember member = among(others, 60);
        hears(member, FIRST, 0);
        int failures = 0;
        for (int probe = 0; probe < PROBES_MAX && failures < 3; probe++) {
            Pinged ping = Pinged.in(member.nextTick(), "C4");
            if (ping.target().equals(SUSPECT)) {
                failures++;
            } else {
                member.receive(ping.target(), ping.ack());
            }
        }
        member.nextTick();
        demandDeath("C4", member, Duration.ZERO, expected(member, others).after(1));
    }

    @Example
    @Check(rules = "C3")
    void aLateConfirmationEndsItAtOnce() {
        int others = 12;
        SoloMember member = among(others, 3);
        hears(member, FIRST, 0);
        member.advance(expected(member, others).after(0).minus(Duration.ofSeconds(1)));
        member.demandState("C3", "before the confirmation, " + SUSPECT, SUSPECT, MemberState.SUSPECT);
        hears(member, Peer.number(FIRST_CONFIRMATION), 0);
        member.advance(MILLISECOND);
        member.demandState("C3", "just after the confirmation, " + SUSPECT, SUSPECT, MemberState.DEAD);
    }

    @Property(tries = 10)
    @Check(rules = {"C2", "C3"})
    void aNewSuspicionBeginsAfresh(@ForAll @IntRange(max = 4) int confirmations, @ForAll boolean refuted) {
        int others = 12;
        SoloMember member = among(others, 8);
        hearsConfirmed(member, 4, 0);
        member.advance(Duration.ofSeconds(2));
        if (refuted) {
            member.receive(SUSPECT, Peer.gossip(SUSPECT.alive(1)));
        }
        Duration start = member.now();
        hearsConfirmed(member, confirmations, refuted ? 2 : 1);
        demandDeath("C3", member, start, expected(member, others).after(confirmations));
    }

    @Property(tries = 20)
    @Check(rules = "C1")
    void theTimeoutFollowsTheSize(
            @ForAll @IntRange(max = 60) int others,
            @ForAll @IntRange(max = 20) int suspects,
            @ForAll @IntRange(max = 20) int dead) {
        AdvancedMember member = AdvancedMember.start(AdvancedMember.untuned());
        int all = others + suspects + dead;
        for (int peer = 0; peer < all; peer++) {
            MemberState state = peer < others
                    ? MemberState.ALIVE
                    : peer < others + suspects ? MemberState.SUSPECT : MemberState.DEAD;
            member.solo().learns(List.of(Peer.number(2 + peer)));
            member.solo().receive(FIRST, Peer.gossip(Peer.number(2 + peer).claim(state, 1)));
        }
        Duration expected = Active.suspicionTime(member.solo(), others + suspects);
        demandEqual(
                "C1",
                "suspicionTimeout() after claims that " + others + " others are ALIVE, " + suspects + " SUSPECT and "
                        + dead + " DEAD:",
                expected,
                member.suspicionTimeout());
    }

    /** It knows node2 to the last. */
    private static SoloMember among(int others, int multiplier) {
        GossipConfig base = GossipConfig.defaults().withSuspicionMultiplier(multiplier);
        AdvancedMember member =
                AdvancedMember.start(AdvancedMember.untuned().withBase(base), 31L * others + multiplier);
        return member.solo().among(Peer.numbers(2, others + 1));
    }

    private static ExpectedSuspicion expected(SoloMember member, int others) {
        return ExpectedSuspicion.among(others, member.config());
    }

    private static void hears(SoloMember member, Peer from, long incarnation) {
        member.receive(from, Peer.gossip(SUSPECT.suspect(incarnation)));
    }

    /** The first voice, and then so many others. */
    private static void hearsConfirmed(SoloMember member, int confirmations, long incarnation) {
        hears(member, FIRST, incarnation);
        for (int voice = 0; voice < confirmations; voice++) {
            hears(member, Peer.number(FIRST_CONFIRMATION + voice), incarnation);
        }
    }

    /** Ticks once; the one that is pinged does not answer, and is suspected a period later. */
    private static Peer failedProbe(SoloMember member) {
        Peer target = Pinged.in(member.tick(), "C4").target();
        Pinged next = Pinged.in(member.nextTick(), "C4");
        if (!next.target().equals(target)) {
            member.receive(next.target(), next.ack());
        }
        member.demandState("C4", "after a failed probe, " + target, target, MemberState.SUSPECT);
        return target;
    }

    private static void demandDeath(String rule, SoloMember member, Duration start, Duration length) {
        demandDeath(rule, member, SUSPECT, start, length);
    }

    /** It is SUSPECT until then, and DEAD afterwards. */
    private static void demandDeath(String rule, SoloMember member, Peer suspect, Duration start, Duration length) {
        Duration rest = start.plus(length).minus(member.now());
        member.advance(rest.minus(MILLISECOND));
        String when = "the end of a suspicion that should last " + length.toMillis() + " ms, " + suspect;
        member.demandState(rule, "just before " + when, suspect, MemberState.SUSPECT);
        member.advance(MILLISECOND.multipliedBy(2));
        member.demandState(rule, "just after " + when, suspect, MemberState.DEAD);
    }
}
