package gossipkit.tests.swim.page;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.LEFT;
import static gossipkit.swim.MemberState.SUSPECT;
import static gossipkit.tests.swim.page.Expectations.expect;
import static gossipkit.tests.swim.page.Expectations.expectChoice;
import static gossipkit.tests.swim.page.Scenes.play;
import static gossipkit.tests.swim.page.Scenes.playQuietly;
import static gossipkit.tests.swim.page.Scenes.playQuietlyUnless;
import static gossipkit.tests.swim.page.Steps.DEFAULTS;
import static gossipkit.tests.swim.page.Steps.NODE1;
import static gossipkit.tests.swim.page.Steps.PATIENT;
import static gossipkit.tests.swim.page.Steps.expectAck;
import static gossipkit.tests.swim.page.Steps.expectPingsToOutlast;
import static gossipkit.tests.swim.page.Steps.expectState;
import static gossipkit.tests.swim.page.Steps.expectToSpread;
import static gossipkit.tests.swim.page.Steps.names;
import static gossipkit.tests.swim.page.Steps.ownClaim;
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
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apiguardian.api.API;

/** Tasks 8 and 9 of the first page: announcing metadata, dropping old news, and leaving. */
@API(status = INTERNAL)
@Checks(builtIn = true)
public class PageAnnouncementChecks {

    /** The third call repeats a key, and the fourth a pair. Each is followed by an accusation. */
    @Example
    @Check(task = "metadata_propagation", rules = "K1")
    void thePairIsStoredAtAHigherIncarnation() {
        play(8, DEFAULTS, 3, scene -> {
            SoloMember member = scene.member;
            Map<String, String> stored = new TreeMap<>();

            for (String pair : List.of("role=cache", "zone=eu", "role=leader", "role=leader")) {
                String[] parts = pair.split("=");
                long before = member.incarnation();
                stored.put(parts[0], parts[1]);
                scene.call(self -> self.updateMetadata(parts[0], parts[1]));
                assertThat(member.incarnation()).as("its incarnation").isGreaterThan(before);
                expect("its metadata", member.metadata(NODE1)).isEqualTo(stored);
                scene.hear(member.accusation());
                expect("its metadata after a refutation", member.metadata(NODE1))
                        .isEqualTo(stored);
            }
        });
    }

    @Property(tries = 9)
    @Check(task = "metadata_propagation", rules = "K1")
    void eachMessageHasYourNewestClaim(@ForAll Kind message) {
        playQuietlyUnless(message == Kind.PING, 8, PATIENT, 4, scene -> {
            scene.watch((handled, actions) -> actions.claimsAbout(NODE1)
                    .forEach(sent ->
                            expect("the claim about node1 in a message", sent).isEqualTo(ownClaim(scene))));

            for (String key : List.of("role", "zone")) {
                scene.call(member -> member.updateMetadata(key, "new"));
                message.send(scene, scene.node2, scene.member.accusation());
                scene.call(member -> member.bootstrap(List.of(scene.node3.address())));
                scene.answeredTick();
            }
        });
    }

    @Property(tries = 20)
    @Check(task = "metadata_propagation", rules = "G4")
    void newMetadataIsAnnounced(
            @ForAll @IntRange(min = 1, max = 5) int fanout, @ForAll @IntRange(min = 3, max = 12) int members) {
        amongAllStates(8, fanout, members, scene -> {
            expectAnnouncement(scene.call(member -> member.updateMetadata("role", "leader")), scene, members);
            expectAnnouncement(scene.call(member -> member.updateMetadata("zone", "eu")), scene, members);
        });
    }

    /** Each of 6 members is missed with a chance of 0.5^50. */
    @Example
    @Check(task = "metadata_propagation", rules = "G4", falseAlarm = 2e-14)
    void theReceiversAreRandom() {
        playQuietly(8, DEFAULTS, 7, scene -> {
            Set<String> told = new TreeSet<>();

            for (int update = 0; update < 50; update++) {
                String value = Integer.toString(update);
                told.addAll(scene.call(member -> member.updateMetadata("count", value))
                        .receivers(Gossip.class));
            }

            scene.sumUp();
            expect("the members that got one of 50 announcements", List.copyOf(told))
                    .isEqualTo(names(scene.peers(2, 7)));
        });
    }

    @Example
    @Check(task = "metadata_propagation", rules = "K1")
    void newMetadataEndsNoPing() {
        play(
                8,
                PATIENT,
                4,
                scene -> expectPingsToOutlast(
                        scene, () -> scene.call(member -> member.updateMetadata("role", "leader"))));
    }

    /** Its earlier claim may have left the queue. */
    @Property(tries = 4)
    @Check(task = "metadata_propagation", rules = "K1")
    void newMetadataIsPassedOn(@ForAll boolean isAlone, @ForAll boolean isSecond) {
        play(8, PATIENT, isAlone ? 1 : 5, scene -> {
            if (isSecond) {
                scene.call(member -> member.updateMetadata("zone", "eu"));
                scene.answeredTicks(12);
            }

            scene.call(member -> member.updateMetadata("role", "leader"));
            scene.call(member -> member.learns(scene.peers(2, 5)));

            expectToSpread(scene, ownClaim(scene));
        });
    }

    @Property(tries = 3)
    @Check(task = "metadata_propagation", rules = "G2")
    void newsThatDoesNotFitWaits(@ForAll @IntRange(min = 1, max = 3) int maxPiggyback) {
        play(
                8,
                PATIENT.withMaxPiggyback(maxPiggyback),
                5,
                scene -> expectToSpread(scene, Peer.claims(scene.peers(2, 5), ALIVE, 0)));
    }

    /**
     * node3's death replaces a queued claim. Each Ping from node2 repeats it, which changes nothing, and so is no news.
     * The page forbids neither telling a receiver what you believe of it, nor adding your own claim to a Ping. Only with
     * two members does a visitor leave L(n) as it is.
     */
    @Property(tries = 4)
    @Check(task = "metadata_propagation", rules = "G2")
    void aClaimIsDroppedAfterItsSends(@ForAll @IntRange(min = 2, max = 5) int activeMembers) {
        playQuietlyUnless(
                activeMembers == 2, 8, PATIENT.withDeadRetention(Duration.ofHours(1)), activeMembers + 1, scene -> {
                    MemberUpdate death = scene.node3.dead(0);
                    if (activeMembers == 4) {
                        // Without this suspect, L(n) would be smaller.
                        scene.setUp(scene.node4.suspect(0));
                    }
                    scene.answeredTick();
                    List<Send> sends = new ArrayList<>();
                    scene.watch((message, actions) -> sends.addAll(actions.sends()));
                    scene.setUp(death);

                    int periods = scene.isQuiet() ? 60 : 100;
                    for (int seq = 0; seq < periods; seq++) {
                        scene.answeredTick();
                        scene.receive(scene.node2, scene.node2.ping(seq, death));
                        scene.dismissCompany();
                    }

                    sends.removeIf(send -> !send.message().updates().contains(death));
                    int told = (int) sends.stream()
                            .filter(send -> send.to().equals(death.address()))
                            .count();
                    int due = 3 * Active.sizeFactor(activeMembers - 1);
                    if (sends.size() < due || sends.size() - told > due) {
                        scene.sumUp();
                        expect("the number of messages with " + Wording.of(death), sends.size())
                                .isEqualTo(due);
                    }
                    for (Send send : scene.answeredTick().sends()) {
                        List<MemberUpdate> news = send.message().updates().stream()
                                .filter(claim -> !claim.address().equals(send.to()))
                                .filter(claim -> send.message() instanceof Gossip
                                        || !claim.id().equals(NODE1.id()))
                                .toList();
                        expect("the news in a message after " + periods + " quiet periods", news)
                                .isEmpty();
                    }
                });
    }

    @Property(tries = 20)
    @Check(task = "leave", rules = "L1")
    void leavingIsAnnounced(
            @ForAll @IntRange(min = 1, max = 5) int fanout,
            @ForAll @IntRange(min = 3, max = 12) int members,
            @ForAll boolean hasRefuted) {
        amongAllStates(9, fanout, members, scene -> {
            if (hasRefuted) {
                Actions.ifWritten(() -> scene.receive(scene.node2, Peer.gossip(NODE1.suspect(2))));
            }
            long before = scene.member.incarnation();

            Actions actions = scene.call(SoloMember::leave);

            expectState(scene, NODE1, LEFT, "after leave");
            assertThat(scene.member.incarnation()).as("its incarnation").isGreaterThan(before);
            expectAnnouncement(actions, scene, members);
        });
    }

    /** Each of 6 members is missed with a chance of 0.5^50. */
    @Example
    @Check(task = "leave", rules = "G4", falseAlarm = 1e-14)
    void leavingIsAnnouncedToRandomMembers() {
        Set<String> told = new TreeSet<>();

        for (int stream = 0; stream < 50; stream++) {
            SoloMember member = SoloMember.start(DEFAULTS, stream).among(Peer.numbers(2, 7));
            told.addAll(member.leave().receivers(Gossip.class));
        }

        expect("the members that are told in 50 runs with other random numbers", List.copyOf(told))
                .isEqualTo(names(Peer.numbers(2, 7)));
    }

    /** A probe and a suspicion are open when it leaves, and a member joins afterwards. */
    @Example
    @Check(task = "leave", rules = "L2")
    void afterLeavingTicksDoNothing() {
        play(9, DEFAULTS, 4, scene -> {
            scene.nextTick();
            scene.hear(scene.node4.suspect(0));
            scene.call(SoloMember::leave);
            scene.hear(scene.peer(5).alive(0));

            for (int period = 0; period < 10; period++) {
                // A course may drop task 7.
                Actions.ifWritten(scene::untilTick);
                Actions tick = scene.tick();
                expect("the messages of a tick", tick.sends()).isEmpty();
                expect("the reports of a tick", tick.changes()).isEmpty();
            }
        });
    }

    /** The claim competes with other news, and leaves the queue during these Pings. */
    @Property(tries = 6)
    @Check(task = "leave", rules = "L2")
    void afterLeavingEachAckSaysSo(@ForAll Sender sender) {
        playQuietlyUnless(sender == Sender.ALIVE, 9, PATIENT.withMaxPiggyback(2), 4, scene -> {
            Peer peer = sender.in(scene);
            scene.call(SoloMember::leave);

            for (int seq = 0; seq < 30; seq++) {
                Actions answer =
                        scene.receive(peer, peer.ping(seq, seq % 3 == 0 ? NODE1.suspect(0) : scene.node3.alive(seq)));
                expectAck(answer, peer, NODE1.ack(seq));
                expect(
                                "the claims in the Ack",
                                answer.messages(Ack.class).get(0).updates())
                        .contains(ownClaim(scene));
            }
        });
    }

    /** Its refutation is still queued when it leaves. The claim about it is older, of the same age, or newer. */
    @Property(tries = 108)
    @Check(task = "leave", rules = "L2")
    void whoHasLeftIsNeverAlive(
            @ForAll Kind message, @ForAll MemberState state, @ForAll @IntRange(min = 1, max = 3) int incarnation) {
        playQuietlyUnless(state == SUSPECT && incarnation == 2, 9, DEFAULTS, 4, scene -> {
            MemberUpdate accusation = scene.member.accusation();
            scene.setUp(accusation);
            scene.call(SoloMember::leave);
            scene.watch((handled, actions) -> actions.claimsAbout(NODE1)
                    .forEach(claim ->
                            expect("the state that it claims", claim.state()).isEqualTo(LEFT)));

            message.send(scene, scene.node2, NODE1.claim(state, accusation.incarnation() + incarnation));
            // A course may drop task 8.
            Actions.ifWritten(() -> scene.call(member -> member.updateMetadata("role", "leader")));
            scene.call(member -> member.bootstrap(List.of(scene.node3.address())));
            Kind.PING.send(scene, scene.node3);

            expectState(scene, NODE1, LEFT, "in the end");
        });
    }

    /** node3 is SUSPECT, and so active. Two more members have gone. The queue has more claims than a message. */
    private static void amongAllStates(int task, int fanout, int members, Consumer<Scene> property) {
        playQuietlyUnless(fanout == 2, task, DEFAULTS.withFanout(fanout).withMaxPiggyback(3), members, scene -> {
            scene.setUp(
                    scene.node3.suspect(0),
                    scene.peer(30).dead(0),
                    scene.peer(31).left(0));
            property.accept(scene);
        });
    }

    private static void expectAnnouncement(Actions actions, Scene scene, int members) {
        List<String> active = names(scene.peers(2, members));
        expectChoice(
                "receivers of Gossip",
                actions.receivers(Gossip.class),
                scene.member.config().fanout(),
                active);
        for (Gossip gossip : actions.messages(Gossip.class)) {
            expect("the claims in the Gossip", gossip.updates()).contains(ownClaim(scene));
        }
    }
}
