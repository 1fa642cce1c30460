package gossipkit.tests.swim.page;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.SUSPECT;
import static gossipkit.tests.swim.page.Expectations.expect;
import static gossipkit.tests.swim.page.Scenes.play;
import static gossipkit.tests.swim.page.Scenes.playQuietly;
import static gossipkit.tests.swim.page.Scenes.playQuietlyUnless;
import static gossipkit.tests.swim.page.Scenes.playWithoutCompany;
import static gossipkit.tests.swim.page.Steps.DEFAULTS;
import static gossipkit.tests.swim.page.Steps.MOMENT;
import static gossipkit.tests.swim.page.Steps.NODE1;
import static gossipkit.tests.swim.page.Steps.PATIENT;
import static gossipkit.tests.swim.page.Steps.acksTo;
import static gossipkit.tests.swim.page.Steps.expectAck;
import static gossipkit.tests.swim.page.Steps.expectInView;
import static gossipkit.tests.swim.page.Steps.expectMerge;
import static gossipkit.tests.swim.page.Steps.names;
import static gossipkit.tests.swim.page.Steps.pingIn;
import static gossipkit.tests.swim.page.Steps.relayedPing;
import static org.apiguardian.api.API.Status.INTERNAL;

import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.MemberState;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.Active;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import org.apiguardian.api.API;

/** Tasks 2 and 3 of the first page: sending Pings, answering them, and relaying them. */
@API(status = INTERNAL)
@Checks(builtIn = true)
public class PagePingChecks {

    /** Before each tick, node2 may be suspected or refute, which leaves it active. */
    @Property(tries = 22)
    @Check(task = "probe_cycle", rules = "P1")
    void membersArePingedInTurn(@ForAll @IntRange(min = 2, max = 12) int members, @ForAll boolean node2Changes) {
        playQuietlyUnless(members == 4, 2, PATIENT, members, scene -> {
            List<Peer> pinged = new ArrayList<>();
            for (int tick = 1; tick <= 3 * (members - 1); tick++) {
                if (node2Changes) {
                    scene.setUp(scene.node2.claim(tick % 2 == 0 ? ALIVE : SUSPECT, tick / 2));
                }
                pinged.add(probe(scene).target());
                if (pinged.size() == members - 1) {
                    scene.sumUp();
                    expect("the members that are pinged in round " + tick / pinged.size(), names(pinged))
                            .isEqualTo(names(scene.peers(2, members)));
                    pinged.clear();
                }
            }
        });
    }

    @Property(tries = 20)
    @Check(task = "probe_cycle", rules = "P1")
    void exactlyTheActiveArePinged(@ForAll MemberState stateOfNode3, @ForAll @IntRange(max = 4) int ticksBefore) {
        playQuietlyUnless(ticksBefore == 1, 2, PATIENT, 4, scene -> {
            pingedIn(ticksBefore, scene);
            scene.setUp(scene.node3.claim(stateOfNode3, 1), scene.peer(5).alive(0));
            List<Peer> active = new ArrayList<>(scene.peers(2, 5));
            active.removeIf(peer -> peer.equals(scene.node3) && !Active.is(stateOfNode3));

            expect("the members that are pinged in the next 12 ticks", pingedIn(12, scene))
                    .isEqualTo(names(active));
        });
    }

    @Property(tries = 24)
    @Check(task = "probe_cycle", rules = "P1")
    void aMemberThatComesBackIsPinged(
            @ForAll MemberState stateBefore, @ForAll boolean atANewAddress, @ForAll @IntRange(max = 2) int ticks) {
        playQuietly(2, PATIENT, 3, scene -> {
            Peer back = atANewAddress ? scene.node3.moved() : scene.node3;
            scene.hear(scene.node3.claim(stateBefore, 0));
            pingedIn(ticks, scene);
            scene.hear(back.alive(1));

            expect("the members that are pinged in the next 6 ticks", pingedIn(6, scene))
                    .isEqualTo(names(List.of(scene.node2, back)));
        });
    }

    /** A round is under way when the claim comes. */
    @Property(tries = 4)
    @Check(task = "probe_cycle", rules = "P1")
    void aMemberIsPingedFromEachState(@ForAll MemberState state) {
        playWithoutCompany(2, PATIENT, 2, scene -> {
            Peer peer = scene.memberWithPast();
            probe(scene);

            scene.hear(peer.claim(state, Past.NEWER));

            expect("the members that are pinged in the next 4 ticks", pingedIn(4, scene))
                    .isEqualTo(names(Active.is(state) ? List.of(scene.node2, peer) : List.of(scene.node2)));
        });
    }

    @Property(tries = 2)
    @Check(task = "probe_cycle", rules = "P1")
    void aLoneMemberPingsNobody(@ForAll boolean node2IsSuspect) {
        play(2, PATIENT, 1, scene -> {
            expect("the receivers of a Ping", scene.nextTick().receivers(Ping.class))
                    .isEmpty();
            scene.hear(scene.node2.claim(node2IsSuspect ? SUSPECT : ALIVE, 0));
            expect("the receivers of a Ping", scene.nextTick().receivers(Ping.class))
                    .isEqualTo(names(List.of(scene.node2)));
            scene.hear(scene.node2.left(1));
            expect("the receivers of a Ping", scene.nextTick().receivers(Ping.class))
                    .isEmpty();
        });
    }

    @Property(tries = 5)
    @Check(task = "probe_cycle", rules = "P2")
    void eachPingHasANewSeq(@ForAll @IntRange(min = 2, max = 6) int members) {
        playQuietlyUnless(members == 2, 2, PATIENT, members, scene -> {
            List<Long> earlier = new ArrayList<>();

            while (earlier.size() < 3 * members) {
                expectNewSeq(probe(scene), earlier);
            }
            // A Ping without an Ack uses up its seq too. Task 4 decides whether a lone target gets another one.
            expectNewSeq(pingIn(scene.nextTick()), earlier);
            Pinged.all(scene.nextTick()).forEach(ping -> expectNewSeq(ping, earlier));
        });
    }

    /** The second Ping is a duplicate, and node4 is unknown. */
    @Property(tries = 12)
    @Check(task = "ping_ack", rules = "P3")
    void eachPingGetsAnAck(@ForAll @LongRange(max = 1000) long seq, @ForAll MemberState stateOfNode3) {
        play(3, DEFAULTS, 3, scene -> {
            scene.setUp(scene.node3.claim(stateOfNode3, 1));

            for (Peer sender : List.of(scene.node2, scene.node2, scene.node3, scene.node4)) {
                expectAck(scene.receive(sender, sender.ping(seq)), sender, NODE1.ack(seq));
            }
        });
    }

    @Property(tries = 6)
    @Check(task = "ping_ack", rules = "P3")
    void anAckGoesWhereTheRequestCameFrom(@ForAll Sender sender) {
        play(3, DEFAULTS, 3, scene -> {
            Peer peer = sender.in(scene);

            Statement.ACK.judge(() -> expectAck(scene.receive(peer, peer.ping(7)), peer, NODE1.ack(7)));
            Pinged relayed = relayedPing(scene, peer, peer.pingReq(8, scene.node3));
            Statement.RELAY.judge(() -> expectAck(scene.receive(scene.node3, relayed.ack()), peer, scene.node3.ack(8)));
        });
    }

    /** The message makes node4 a suspect, and brings a newer claim about node3. Other Acks may wait for task 4. */
    @Property(tries = 9)
    @Check(task = "ping_ack", rules = "M1")
    void aMessageIsBothMergedAndAnswered(@ForAll Kind message) {
        if (message.task > 3) {
            return;
        }
        play(3, PATIENT, 4, scene -> {
            Actions answer = message.send(scene, scene.node2, scene.node4.suspect(0), scene.node3.alive(1))
                    .answer();

            expectInView(scene, scene.node3.alive(1));
            expect("the reports", answer.changes())
                    .isEqualTo(List.of(new MembershipChange(scene.node4.id(), Optional.of(ALIVE), SUSPECT)));
            message.expectUsualAnswer(scene, scene.node2, answer);
        });
    }

    @Property(tries = 8)
    @Check(task = "ping_ack", rules = "M1")
    void aPingIsMergedFromEachState(@ForAll MemberState state, @ForAll boolean isRequest) {
        Kind message = isRequest ? Kind.PING_REQ : Kind.PING;
        playWithoutCompany(
                3,
                PATIENT,
                3,
                scene -> expectMerge(
                        scene,
                        state,
                        1,
                        claim -> message.send(scene, scene.node2, claim).answer()));
    }

    /** First node4 sends an Ack with the seq of the relayed Ping. */
    @Property(tries = 12)
    @Check(task = "ping_ack", rules = "P7")
    void aRelayForwardsTheAck(
            @ForAll @LongRange(max = 1000) long seq, @ForAll boolean targetIsSuspect, @ForAll boolean forNode2) {
        play(3, PATIENT, 3, scene -> {
            Peer target = forNode2 ? scene.node2 : scene.node3;
            Peer requester = scene.otherThan(target);
            scene.setUp(target.claim(targetIsSuspect ? SUSPECT : ALIVE, 0));

            Actions asked = scene.receive(requester, requester.pingReq(seq, target));
            expect("the receivers of a Ping", asked.receivers(Ping.class)).isEqualTo(names(List.of(target)));
            Pinged relayed = Pinged.in(asked, Statement.RELAY.id);
            Ack wrong = scene.node4.ack(relayed.seq());
            Actions early = asked.and(Actions.ifWritten(() -> scene.receive(scene.node4, wrong)));
            expect("the Acks to " + requester + " before " + target + " has answered", acksTo(requester, early))
                    .isEmpty();
            scene.pass(DEFAULTS.probeTimeout().minus(MOMENT));

            expectAck(scene.receive(target, relayed.ack()), requester, target.ack(seq));
        });
    }

    /** Only the claim in the PingReq makes its target active, and gives its address. */
    @Property(tries = 4)
    @Check(task = "ping_ack", rules = "P7")
    void aRelayMergesBeforeItPings(@ForAll boolean wasDead, @ForAll boolean isSuspect) {
        play(3, PATIENT, 3, scene -> {
            Peer target = wasDead ? scene.node3.moved() : scene.node4;
            scene.setUp(scene.node3.dead(0));

            Actions asked = scene.receive(
                    scene.node2, scene.node2.pingReq(7, target, target.claim(isSuspect ? SUSPECT : ALIVE, 1)));

            expect("the receivers of a Ping", asked.receivers(Ping.class)).isEqualTo(names(List.of(target)));
        });
    }

    /** The requesters use the seq of node1's own last Ping. */
    @Example
    @Check(task = "ping_ack", rules = "P2")
    void aRelayedPingHasANewSeq() {
        play(3, PATIENT, 3, scene -> {
            List<Long> earlier = new ArrayList<>();

            for (int period = 0; period < 3; period++) {
                Pinged own = pingIn(scene.nextTick());
                expectNewSeq(own, earlier);
                for (Peer requester : List.of(scene.node2, scene.node3)) {
                    PingReq request = requester.pingReq(own.seq(), scene.otherThan(requester));
                    expectNewSeq(relayedPing(scene, requester, request), earlier);
                }
                Actions.ifWritten(() -> scene.answer(own));
            }
        });
    }

    /** Two requests are open at once. They may have the same requester, target or seq, but not all three. */
    @Property(tries = 16)
    @Check(task = "ping_ack", rules = "P7")
    void aRelayServesEachRequest(
            @ForAll boolean sameRequester,
            @ForAll boolean sameTarget,
            @ForAll boolean sameSeq,
            @ForAll boolean secondIsFaster) {
        play(3, DEFAULTS, 5, scene -> {
            Peer requester = sameRequester ? scene.node2 : scene.node4;
            Peer target = sameTarget ? scene.node3 : scene.peer(5);
            long seq = sameSeq && !sameRequester ? 7 : 8;

            Pinged first = relayedPing(scene, scene.node2, scene.node2.pingReq(7, scene.node3));
            Pinged second = relayedPing(scene, requester, requester.pingReq(seq, target));
            Actions answers =
                    scene.asOneStep(() -> (secondIsFaster ? Stream.of(second, first) : Stream.of(first, second))
                            .map(ping -> scene.receive(ping.target(), ping.ack()))
                            .reduce(Actions.NONE, Actions::and));

            expect("the Acks to " + scene.node2, acksTo(scene.node2, answers)).contains(scene.node3.ack(7));
            expect("the Acks to " + requester, acksTo(requester, answers)).contains(target.ack(seq));
        });
    }

    /** The Ping of the next tick. It is answered, unless that stops at the TODO of task 3. */
    private static Pinged probe(Scene scene) {
        Pinged ping = pingIn(scene.nextTick());
        Actions.ifWritten(() -> scene.answer(ping));
        return ping;
    }

    /** Who is pinged in so many ticks, each once. */
    private static List<String> pingedIn(int ticks, Scene scene) {
        List<Peer> pinged = Stream.generate(() -> probe(scene).target())
                .limit(ticks)
                .distinct()
                .toList();
        scene.sumUp();
        return names(pinged);
    }

    private static void expectNewSeq(Pinged ping, List<Long> earlier) {
        expect("the seqs of the earlier Pings", earlier).doesNotContain(ping.seq());
        earlier.add(ping.seq());
    }
}
