package gossipkit.tests.swim;

import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.SymptomSearch;
import gossipkit.tests.swim.RefutationChecks.Carrier;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Looks for SWIM's classic mistake B, a refutation without a higher incarnation. Each instance is one way to send a
 * member accusations, which are claims about itself that it must refute.
 *
 * @param others the number of peers that the member knows
 * @param ahead how far each accusation is above the member's incarnation, as after a restart
 * @param before a call on the member before each accusation
 */
record Accusations(
        int others,
        Carrier carrier,
        MemberState state,
        int ahead,
        Function<SoloMember, Actions> before,
        Arrival arrival) {

    private static final Peer ACCUSER = Peer.number(2);

    private enum Arrival {
        ALONE,
        BEFORE_OTHER_NEWS,
        AFTER_OTHER_NEWS,
        WITH_OLD_ADDRESS,
        FROM_NEW_ADDRESS
    }

    /** The incarnations at which the member said that it is ALIVE: in the call, and in the period after it. */
    private record Answer(MemberUpdate accusation, List<Long> atOnce, List<Long> later) {

        boolean failsToRefute(List<Long> said) {
            return !said.isEmpty() && Collections.max(said) <= accusation.incarnation();
        }
    }

    static void demandHigherIncarnations() {
        Function<SoloMember, Actions> nothing = member -> Actions.NONE;
        Function<SoloMember, Actions> joins = member -> member.bootstrap(List.of(ACCUSER.address()));
        for (MemberState state : List.of(MemberState.SUSPECT, MemberState.DEAD, MemberState.LEFT, MemberState.ALIVE)) {
            for (Carrier carrier : Carrier.values()) {
                new Accusations(4, carrier, state, 0, nothing, Arrival.ALONE).judge(1, 2);
            }
            for (Arrival arrival : Arrival.values()) {
                new Accusations(4, Carrier.GOSSIP, state, 0, nothing, arrival).judge(1);
            }
            new Accusations(4, Carrier.SYNC, state, 1, joins, Arrival.ALONE).judge(1, 2);
            new Accusations(4, Carrier.GOSSIP, state, 1000, nothing, Arrival.ALONE).judge(1, 2);
        }
        List<Function<SoloMember, Actions>> earlierCalls = List.of(
                nothing,
                SoloMember::nextTick,
                member -> member.answeredTicks(12),
                member -> member.receive(Peer.number(3), Peer.gossip(ACCUSER.suspect(0))),
                member -> member.receive(Peer.number(3), Peer.gossip(ACCUSER.dead(0))),
                member -> member.updateMetadata("role", "leader"));
        for (int others : List.of(0, 1, 20)) {
            SymptomSearch.inEach(
                    earlierCalls,
                    past -> new Accusations(others, Carrier.PING, MemberState.SUSPECT, 0, past, Arrival.ALONE)
                            .judge(1, 2));
        }
        new Accusations(4, Carrier.GOSSIP, MemberState.SUSPECT, 0, nothing, Arrival.ALONE).judge(3, 4, 6, 17);
    }

    /**
     * Plays one run for each count of accusations. A member that ignores an accusation (another bug) may still send its
     * old claim. So an answer counts as a refutation only if it differs from the answer without the last accusation.
     */
    private void judge(int... counts) {
        for (int count : counts) {
            Answer answer = play(count, true);
            if (answer.failsToRefute(answer.atOnce()) || answer.failsToRefute(answer.later())) {
                Answer unaccused = play(count, false);
                boolean refutesLater = answer.atOnce().equals(unaccused.atOnce());
                List<Long> said = refutesLater ? answer.later() : answer.atOnce();
                if (answer.failsToRefute(said) && !answer.equals(unaccused)) {
                    // Plays the failing run again, because the report shows the last run.
                    play(count, true);
                    throw new RuleBroken(
                                    "S1.one-above-the-claim",
                                    "node1 ALIVE@" + (answer.accusation().incarnation() + 1) + " to refute "
                                            + Wording.of(answer.accusation()),
                                    "node1 ALIVE@" + Collections.max(said) + ", which does not win over that claim")
                            .asSymptom();
                }
            }
        }
    }

    private Answer play(int count, boolean withLastAccusation) {
        SoloMember member = SoloMember.start(GossipConfig.defaults().withSuspicionMultiplier(1000))
                .forTask(6);
        if (others > 0) {
            member.learns(Peer.numbers(2, others + 1));
        }
        for (int earlier = 1; earlier < count; earlier++) {
            deliver(member, nextAccusation(member));
        }
        MemberUpdate accusation = nextAccusation(member);
        List<Long> atOnce =
                announcedBy(member, withLastAccusation ? deliver(member, accusation) : deliver(member), accusation);
        if (atOnce.stream().anyMatch(said -> said > accusation.incarnation())) {
            return new Answer(accusation, atOnce, List.of());
        }
        Actions later = member.advance(member.config().probeInterval()).and(member.tick());
        return new Answer(accusation, atOnce, announcedBy(member, later, accusation));
    }

    /** Returns the next accusation. An ALIVE claim needs other metadata to be an accusation (rule S4). */
    private MemberUpdate nextAccusation(SoloMember member) {
        Actions.ifWritten(() -> before.apply(member));
        Peer self = arrival == Arrival.WITH_OLD_ADDRESS ? member.self().moved() : member.self();
        Map<String, String> metadata = state == MemberState.ALIVE
                ? Map.of("life", "earlier")
                : member.ownClaim().map(MemberUpdate::metadata).orElse(Map.of());
        return new MemberUpdate(self.id(), state, member.incarnation() + ahead, self.address(), metadata);
    }

    private Actions deliver(SoloMember member, MemberUpdate... claims) {
        List<MemberUpdate> all = new ArrayList<>(List.of(claims));
        if (arrival == Arrival.BEFORE_OTHER_NEWS || arrival == Arrival.AFTER_OTHER_NEWS) {
            all.add(
                    arrival == Arrival.AFTER_OTHER_NEWS ? 0 : all.size(),
                    Peer.number(3).alive(1));
        }
        Peer sender = arrival == Arrival.FROM_NEW_ADDRESS ? ACCUSER.moved() : ACCUSER;
        return member.receive(sender, carrier.message(member.self(), sender, all.toArray(MemberUpdate[]::new)));
    }

    private static List<Long> announcedBy(SoloMember member, Actions actions, MemberUpdate accusation) {
        return actions.transmissionsAbout(member.self()).stream()
                .filter(claim -> claim.state() == MemberState.ALIVE && !claim.equals(accusation))
                .map(MemberUpdate::incarnation)
                .toList();
    }
}
