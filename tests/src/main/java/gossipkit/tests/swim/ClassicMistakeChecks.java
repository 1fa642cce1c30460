package gossipkit.tests.swim;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.DEAD;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.SoloMember;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/**
 * One property for each classic mistake from A to E. A {@link SoloMember} runs the code under test as node1. The
 * property plays its peers, and time passes only when the property says so.
 *
 * <p>Code that does nothing passes B, C and E, since it makes none of these mistakes. Other checks fail it.
 */
@Checks(builtIn = true)
public class ClassicMistakeChecks {

    private static final GossipConfig DEFAULTS = GossipConfig.defaults();

    /** Mistake A: no indirect probe. */
    @Property(tries = 20)
    @Check(task = "indirect_probe", rules = "P4.relays-are-asked")
    void aSilentMemberIsProbedThroughOthers(
            @ForAll @IntRange(min = 2, max = 5) int relays, @ForAll @IntRange(min = 3, max = 30) int members) {
        SoloMember member =
                SoloMember.start(DEFAULTS.withIndirectProbes(relays)).among(Peer.numbers(2, members));
        Peer silent = Pinged.in(member.tick(), "P1.one-ping-per-tick").target();

        Actions atTimeout = member.advance(DEFAULTS.probeTimeout());

        assertThat(atTimeout.count(PingReq.class))
                .as("the number of PingReqs for %s", silent)
                .isPositive();
    }

    /** Mistake B: no incarnation bump. */
    @Property(tries = 20)
    @Check(task = "refutation", rules = "S1.one-above-the-claim")
    void aRefutationOutbidsTheSuspicion(
            @ForAll @IntRange(max = 1000) int suspectedAt, @ForAll @IntRange(min = 2, max = 30) int members) {
        SoloMember member = SoloMember.start().among(Peer.numbers(2, members));

        Actions answer =
                member.receive(Peer.number(2), Peer.gossip(member.self().suspect(suspectedAt)));

        assertThat(answer.claimsAbout(member.self()))
                .allSatisfy(claim -> assertThat(claim.incarnation())
                        .as("the incarnation that node1 announces")
                        .isGreaterThan(suspectedAt));
    }

    /** Mistake C: no SUSPECT state. */
    @Property(tries = 20)
    @Check(task = "suspicion_timeout", rules = "T1")
    void nobodyGoesFromAliveStraightToDead(
            @ForAll @IntRange(min = 1, max = 5) int silentPeriods, @ForAll @IntRange(min = 2, max = 30) int members) {
        SoloMember member =
                SoloMember.start(DEFAULTS.withSuspicionMultiplier(100)).among(Peer.numbers(2, members));
        member.tick();

        for (int period = 0; period < silentPeriods; period++) {
            assertThat(member.nextTick().changes())
                    .filteredOn(change -> change.oldState().equals(Optional.of(ALIVE)))
                    .allSatisfy(change -> assertThat(change.newState())
                            .as("the state of %s after ALIVE", change.member())
                            .isNotEqualTo(DEAD));
        }
    }

    /** Mistake D: unbounded fanout. */
    @Property(tries = 30)
    @Check(task = "fanout_limit", rules = "G3.at-most-fanout")
    void aTickStaysWithinTheFanout(
            @ForAll @IntRange(min = 1, max = 5) int fanout, @ForAll @IntRange(min = 2, max = 60) int members) {
        SoloMember member = SoloMember.start(DEFAULTS.withFanout(fanout)).among(Peer.numbers(2, members));

        assertThat(member.tick().sends()).as("messages in a tick").hasSizeLessThanOrEqualTo(fanout);
    }

    /** Mistake E: unbounded piggyback. Each new member is one update to pass on. */
    @Property(tries = 30)
    @Check(task = "fanout_limit", rules = "G1.max-piggyback")
    void aMessageStaysWithinMaxPiggyback(
            @ForAll @IntRange(min = 1, max = 10) int maxPiggyback, @ForAll @IntRange(min = 2, max = 60) int members) {
        SoloMember member =
                SoloMember.start(DEFAULTS.withMaxPiggyback(maxPiggyback)).among(Peer.numbers(2, members));

        assertThat(member.tick().messages(GossipMessage.class))
                .allSatisfy(message -> assertThat(message.updates())
                        .as("updates in a message")
                        .hasSizeLessThanOrEqualTo(maxPiggyback));
    }
}
