package gossipkit.tests.swim.page;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.DEAD;
import static gossipkit.swim.MemberState.LEFT;
import static gossipkit.swim.MemberState.SUSPECT;
import static gossipkit.tests.swim.page.Expectations.expect;
import static gossipkit.tests.swim.page.Scenes.play;
import static gossipkit.tests.swim.page.Scenes.playQuietly;
import static gossipkit.tests.swim.page.Scenes.playQuietlyUnless;
import static gossipkit.tests.swim.page.Scenes.playWithoutCompany;
import static gossipkit.tests.swim.page.Steps.DEFAULTS;
import static gossipkit.tests.swim.page.Steps.NODE1;
import static gossipkit.tests.swim.page.Steps.PATIENT;
import static gossipkit.tests.swim.page.Steps.aboutNode1;
import static gossipkit.tests.swim.page.Steps.claimsTo;
import static gossipkit.tests.swim.page.Steps.expectInView;
import static gossipkit.tests.swim.page.Steps.expectPingsToOutlast;
import static gossipkit.tests.swim.page.Steps.expectState;
import static gossipkit.tests.swim.page.Steps.expectToSpread;
import static gossipkit.tests.swim.page.Steps.pingIn;
import static org.apiguardian.api.API.Status.INTERNAL;

import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.Active;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.page.Kind.Exchange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apiguardian.api.API;

/** Task 6 of the first page: refuting, and spreading the news. */
@API(status = INTERNAL)
@Checks(value = "refutation", builtIn = true)
public class PageRefutationChecks {

    @Property(tries = 120)
    @Check(rules = "S1")
    void anAccusationIsOutbid(
            @ForAll @IntRange(min = 1, max = 3) int severity,
            @ForAll @IntRange(max = 3) int firstIncarnation,
            @ForAll @IntRange(max = 4) int secondIncarnation,
            @ForAll boolean inOneMessage) {
        playQuietlyUnless(severity == 1 && firstIncarnation == 1, 6, DEFAULTS, 3, scene -> {
            long own = scene.member.incarnation();
            MemberUpdate first = aboutNode1(MemberState.values()[severity], own + firstIncarnation);
            MemberUpdate second = aboutNode1(first.state(), own + secondIncarnation);

            if (inOneMessage) {
                scene.hear(first, second);
            } else {
                scene.hear(first);
                expectInView(scene, aboutNode1(ALIVE, first.incarnation() + 1));
                scene.hear(second);
            }

            expectInView(scene, aboutNode1(ALIVE, Math.max(first.incarnation(), second.incarnation()) + 1));
        });
    }

    /** node1 is accused in each way. In the large cluster, its queue has more claims than a message. */
    @Property(tries = 108)
    @Check(rules = "S2")
    void theSenderHearsTheRefutation(@ForAll Kind message, @ForAll Sender sender, @ForAll boolean isLarge) {
        playQuietlyUnless(sender == Sender.ALIVE && !isLarge, 6, PATIENT, isLarge ? 24 : 3, scene -> {
            Peer peer = sender.in(scene);

            for (MemberState state : List.of(SUSPECT, DEAD, LEFT)) {
                long incarnation = scene.member.incarnation();
                Exchange accusation = message.send(scene, peer, aboutNode1(state, incarnation));
                expect(
                                "the claims about node1 that " + accusation.sender() + " is sent",
                                claimsTo(accusation.sender(), NODE1, accusation.answer()))
                        .contains(aboutNode1(ALIVE, incarnation + 1));
            }
        });
    }

    /** The accusation stands between two claims that win. */
    @Property(tries = 27)
    @Check(rules = "S1")
    void anAccusationDoesNotCutTheMessageShort(@ForAll Kind message, @ForAll @IntRange(max = 2) int incarnation) {
        playQuietlyUnless(incarnation == 1, 6, PATIENT, 4, scene -> {
            scene.setUp(NODE1.suspect(0));
            Peer newcomer = scene.peer(5);

            Actions answer = message.send(
                            scene, scene.node2, scene.node4.suspect(0), NODE1.suspect(incarnation), newcomer.alive(0))
                    .answer();

            expectInView(scene, newcomer.alive(0));
            expect("the reports", answer.changes())
                    .containsExactlyInAnyOrder(
                            new MembershipChange(scene.node4.id(), Optional.of(ALIVE), SUSPECT),
                            new MembershipChange(newcomer.id(), Optional.empty(), ALIVE));
            message.expectUsualAnswer(scene, scene.node2, answer);
        });
    }

    @Property(tries = 2)
    @Check(rules = "S1")
    void aRefutationEndsNoPing(@ForAll boolean isCalledDead) {
        play(6, PATIENT, 4, scene -> {
            Pinged answered = pingIn(scene.nextTick());
            scene.receive(answered.target(), answered.target().ack(answered.seq(), scene.member.accusation()));
            MemberUpdate accusation = aboutNode1(isCalledDead ? DEAD : SUSPECT, scene.member.incarnation());

            expectPingsToOutlast(scene, () -> scene.hear(accusation));
            expectState(scene, answered.target(), ALIVE, "after its Ack");
        });
    }

    /** Code that stores the own claim like any other may take node1 for a target. */
    @Example
    @Check(rules = "P1")
    void aRefutationAddsNoTarget() {
        playQuietly(6, PATIENT, 3, scene -> {
            scene.hear(NODE1.dead(0));

            for (int period = 0; period < 6; period++) {
                expect("the receivers of a Ping", scene.answeredTick().receivers(Ping.class))
                        .doesNotContain(NODE1.toString());
            }
        });
    }

    @Property(tries = 9)
    @Check(rules = "S1")
    void aRefutationIsPassedOn(@ForAll Kind message) {
        play(6, PATIENT, 4, scene -> {
            MemberUpdate accusation = scene.member.accusation();

            message.send(scene, scene.node2, accusation);

            expectToSpread(scene, aboutNode1(ALIVE, accusation.incarnation() + 1));
        });
    }

    /** The message has a claim of each state. */
    @Property(tries = 9)
    @Check(rules = "M4")
    void aClaimThatYouHearIsPassedOn(@ForAll Kind message) {
        playQuietlyUnless(message == Kind.GOSSIP || message == Kind.PING, 6, PATIENT, 6, scene -> {
            MemberUpdate suspicion = scene.node4.suspect(1);
            MemberUpdate[] news = {
                scene.node3.alive(1),
                suspicion,
                scene.peer(5).dead(1),
                scene.peer(6).left(1)
            };
            scene.answeredTicks(12);

            message.send(scene, scene.node2, news);

            // Beside other news, a correct queue may spend all turns of a suspicion on Pings to the suspect.
            if (expectToSpread(scene, suspicion::equals, news).contains(suspicion)) {
                message.send(scene, scene.node2, scene.node4.suspect(2));
                expectToSpread(scene, scene.node4.suspect(2));
            }
        });
    }

    @Property(tries = 4)
    @Check(rules = "M4")
    void aNewMemberIsPassedOn(@ForAll boolean joins, @ForAll boolean wasDead) {
        play(6, PATIENT, wasDead ? 4 : 3, scene -> {
            Peer node4 = scene.node4;
            scene.setUp(wasDead ? node4.dead(0) : scene.node2.alive(0));
            scene.answeredTicks(12);

            scene.receive(node4, joins ? node4.syncRequest(node4.alive(1)) : Peer.gossip(node4.alive(1)));

            expectToSpread(scene, node4.alive(1));
        });
    }

    /** The member's earlier claims may have left the queue. */
    @Property(tries = 4)
    @Check(rules = "M4")
    void aClaimIsPassedOnFromEachState(@ForAll MemberState state) {
        playWithoutCompany(6, PATIENT, 3, scene -> {
            Peer peer = scene.memberWithPast();
            if (Active.is(state) || scene.member.belief(peer).isPresent()) {
                scene.answeredTicks(9);

                scene.setUp(peer.claim(state, Past.NEWER));

                expectToSpread(scene, peer.claim(state, Past.NEWER));
            }
        });
    }

    @Property(tries = 16)
    @Check(rules = "G2")
    void aNewerClaimReplacesTheQueuedOne(@ForAll MemberState older, @ForAll MemberState state) {
        playQuietlyUnless(older == ALIVE, 6, PATIENT, 4, scene -> {
            MemberUpdate newer = scene.node4.claim(state, 2);
            scene.setUp(scene.node4.claim(older, 1));
            scene.hear(newer);

            scene.watch((message, actions) -> actions.claimsAbout(scene.node4)
                    .forEach(sent -> expect("the claim about " + scene.node4 + " in a message", sent)
                            .isEqualTo(newer)));
            scene.answeredTicks(3);
        });
    }

    /**
     * With few claims in a Ping and a fixed order, each claim may go to the same member for ever, and a join then goes
     * unnoticed. The Pings span five whole rounds of six members, which shuffling makes alike with a chance of 720^-4.
     */
    @Example
    @Check(rules = "P1", falseAlarm = 4e-12)
    void aPingIsFullUnlessRoundsAreShuffled() {
        playQuietly(6, PATIENT, 7, scene -> {
            List<Peer> others = scene.peers(2, 7);
            Actions first = scene.answeredTick();
            List<MemberUpdate> missing = new ArrayList<>(List.of(Peer.claims(others, ALIVE, 0)));
            first.messages(Ping.class).forEach(ping -> missing.removeAll(ping.updates()));

            if (!missing.isEmpty() && keepsItsOrder(scene, others.size())) {
                scene.sumUp();
                expect("the queued claims that the first Ping lacks, while all rounds have one order,", missing)
                        .isEmpty();
            }
        });
    }

    @Example
    @Check(rules = "M4")
    void yourSuspicionIsPassedOn() {
        play(6, PATIENT, 4, scene -> {
            scene.answeredTicks(12);

            Peer silent = pingIn(scene.nextTick()).target();

            expectToSpread(scene, silent.suspect(0));
        });
    }

    /** Whether the next six rounds of so many Pings are all alike. */
    private static boolean keepsItsOrder(Scene scene, int round) {
        List<Peer> pinged = Stream.generate(() -> pingIn(scene.answeredTick()).target())
                .limit(6L * round)
                .toList();
        return pinged.subList(round, pinged.size()).equals(pinged.subList(0, pinged.size() - round));
    }
}
