package gossipkit.tests.swim.page;

import static gossipkit.swim.MemberState.LEFT;
import static gossipkit.tests.swim.page.Expectations.expect;
import static gossipkit.tests.swim.page.Expectations.expectChoice;
import static gossipkit.tests.swim.page.Steps.DEFAULTS;
import static gossipkit.tests.swim.page.Steps.NODE1;
import static gossipkit.tests.swim.page.Steps.NODE2;
import static gossipkit.tests.swim.page.Steps.NODE3;
import static gossipkit.tests.swim.page.Steps.PATIENT;
import static gossipkit.tests.swim.page.Steps.expectToSpread;
import static gossipkit.tests.swim.page.Steps.hear;
import static gossipkit.tests.swim.page.Steps.member;
import static gossipkit.tests.swim.page.Steps.names;
import static org.apiguardian.api.API.Status.INTERNAL;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.Active;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Demands;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apiguardian.api.API;

/** Tasks 8 and 9 of the first page: announcing metadata, dropping old news, and leaving. */
@API(status = INTERNAL)
@Checks(builtIn = true)
public class PageAnnouncementChecks {

    /** The third call repeats a key. Each is followed by an accusation, whose refutation must keep the metadata. */
    @Example
    @Check(task = "metadata_propagation", rules = "K1")
    void thePairIsStoredAtAHigherIncarnation() {
        SoloMember member = member(8, DEFAULTS, 3);
        Map<String, String> stored = new TreeMap<>();

        for (String key : List.of("role", "zone", "role")) {
            long before = member.incarnation();
            stored.put(key, "value" + before);
            member.updateMetadata(key, "value" + before);
            assertThat(member.incarnation()).as("its incarnation").isGreaterThan(before);
            expect("its metadata", member.metadata(NODE1)).isEqualTo(stored);
            hear(member, NODE1.suspect(member.incarnation()));
            expect("its metadata after a refutation", member.metadata(NODE1)).isEqualTo(stored);
        }
    }

    @Property(tries = 20)
    @Check(task = "metadata_propagation", rules = "G4")
    void newMetadataIsAnnounced(
            @ForAll @IntRange(min = 1, max = 5) int fanout, @ForAll @IntRange(min = 3, max = 12) int members) {
        SoloMember member = amongAllStates(8, fanout, members);

        expectAnnouncement(member.updateMetadata("role", "leader"), member, members);
    }

    /** Each of 6 members is missed with a chance of 0.5^50. */
    @Example
    @Check(task = "metadata_propagation", rules = "G4", falseAlarm = 1e-14)
    void theReceiversAreRandom() {
        SoloMember member = member(8, DEFAULTS, 7);
        Set<String> told = new TreeSet<>();

        for (int update = 0; update < 50; update++) {
            told.addAll(member.updateMetadata("count", "" + update).receivers(Gossip.class));
        }

        expect("the members that got one of 50 announcements", List.copyOf(told))
                .isEqualTo(names(Peer.numbers(2, 7)));
    }

    @Property(tries = 2)
    @Check(task = "metadata_propagation", rules = "K1")
    void newMetadataIsPassedOn(@ForAll boolean isAlone) {
        SoloMember member = isAlone ? SoloMember.start().forTask(8) : member(8, DEFAULTS, 5);

        member.updateMetadata("role", "leader");
        MemberUpdate claim = ownClaim(member);
        member.learns(Peer.numbers(2, 5));

        expectToSpread(member, claim);
    }

    @Property(tries = 12)
    @Check(task = "metadata_propagation", rules = "G2")
    void newsThatDoesNotFitWaits(
            @ForAll @IntRange(min = 1, max = 3) int maxPiggyback, @ForAll @IntRange(min = 2, max = 5) int subject) {
        SoloMember member = member(8, PATIENT.withMaxPiggyback(maxPiggyback), 5);

        expectToSpread(member, Peer.number(subject).alive(0));
    }

    /**
     * node3's death replaces a queued claim. Each Ping from node2 repeats it, which changes nothing, and so is no news.
     * The page does not forbid telling a receiver what you believe of it.
     */
    @Property(tries = 4)
    @Check(task = "metadata_propagation", rules = "G2")
    void aClaimIsDroppedAfterItsSends(@ForAll @IntRange(min = 2, max = 5) int activeMembers) {
        SoloMember member = member(8, DEFAULTS.withDeadRetention(Duration.ofHours(1)), activeMembers + 1);
        member.answeredTick();
        Actions actions = hear(member, NODE3.dead(0));

        for (int seq = 0; seq < 60; seq++) {
            actions = actions.and(member.answeredTick()).and(member.receive(NODE2, NODE2.ping(seq, NODE3.dead(0))));
        }

        int sends = Collections.frequency(actions.claimsAbout(NODE3), NODE3.dead(0));
        expect("the number of messages with node3 DEAD@0", sends).isEqualTo(3 * Active.sizeFactor(activeMembers - 1));
        for (Send send : member.answeredTick().sends()) {
            List<MemberUpdate> news = send.message().updates().stream()
                    .filter(claim -> !claim.address().equals(send.to()))
                    .toList();
            expect("the news in a message after 60 quiet periods", news).isEmpty();
        }
    }

    @Property(tries = 20)
    @Check(task = "leave", rules = "L1")
    void leavingIsAnnounced(
            @ForAll @IntRange(min = 1, max = 5) int fanout, @ForAll @IntRange(min = 3, max = 12) int members) {
        SoloMember member = amongAllStates(9, fanout, members);

        Actions actions = member.leave();

        expect("its own state", member.state(NODE1)).isEqualTo(LEFT);
        assertThat(member.incarnation()).as("its incarnation").isPositive();
        expectAnnouncement(actions, member, members);
    }

    @Example
    @Check(task = "leave", rules = "L2")
    void afterLeavingTicksDoNothing() {
        SoloMember member = member(9, DEFAULTS, 4);
        member.leave();

        for (int period = 0; period < 3; period++) {
            expect("the messages of a tick", member.nextTick().sends()).isEmpty();
        }
    }

    /** The claim leaves the queue during these Pings. */
    @Example
    @Check(task = "leave", rules = "L2")
    void afterLeavingEachAckSaysSo() {
        SoloMember member = member(9, DEFAULTS, 4);
        member.leave();
        MemberUpdate left = ownClaim(member);

        for (int seq = 0; seq < 20; seq++) {
            Actions answer = member.receive(NODE2, NODE2.ping(seq));
            expect("the receivers of an Ack", answer.receivers(Ack.class)).isEqualTo(List.of("node2"));
            expect("the claims in the Ack", answer.messages(Ack.class).get(0).updates())
                    .contains(left);
        }
    }

    @Property(tries = 40)
    @Check(task = "leave", rules = "L2")
    void whoHasLeftIsNeverAlive(
            @ForAll Kind message, @ForAll MemberState state, @ForAll @IntRange(max = 3) int incarnation) {
        SoloMember member = member(9, DEFAULTS, 4);
        member.leave();

        Actions actions = member.receive(NODE2, message.with(NODE1.claim(state, incarnation)))
                .and(member.updateMetadata("role", "leader"))
                .and(member.bootstrap(List.of(NODE3.address())))
                .and(member.receive(NODE3, NODE3.ping(7)));

        expect("its own state", member.state(NODE1)).isEqualTo(LEFT);
        for (MemberUpdate claim : actions.claimsAbout(NODE1)) {
            expect("the state that it claims", claim.state()).isEqualTo(LEFT);
        }
    }

    /** node3 is SUSPECT, and so active. Two more members have gone. */
    private static SoloMember amongAllStates(int task, int fanout, int members) {
        SoloMember member = member(task, DEFAULTS.withFanout(fanout), members);
        hear(member, NODE3.suspect(0), Peer.number(30).dead(0), Peer.number(31).left(0));
        return member;
    }

    private static void expectAnnouncement(Actions actions, SoloMember member, int members) {
        List<String> active = names(Peer.numbers(2, members));
        expectChoice(
                "receivers of Gossip",
                actions.receivers(Gossip.class),
                member.config().fanout(),
                active);
        for (Gossip gossip : actions.messages(Gossip.class)) {
            expect("the claims in the Gossip", gossip.updates()).contains(ownClaim(member));
        }
    }

    private static MemberUpdate ownClaim(SoloMember member) {
        return Demands.demandPresent("V1.sorted-by-id", "node1 in its own view", member.ownClaim());
    }
}
