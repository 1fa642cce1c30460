package gossipkit.tests.swim.page;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.swim.MemberState.SUSPECT;
import static gossipkit.tests.swim.page.Expectations.expect;
import static gossipkit.tests.swim.page.Scenes.playQuietlyUnless;
import static gossipkit.tests.swim.page.Steps.DEFAULTS;
import static gossipkit.tests.swim.page.Steps.NODE1;
import static gossipkit.tests.swim.page.Steps.claimsTo;
import static gossipkit.tests.swim.page.Steps.ownClaim;
import static org.apiguardian.api.API.Status.INTERNAL;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.harness.Wording;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.apiguardian.api.API;

/** Task 10 of the first page: the number and the size of messages have limits. */
@API(status = INTERNAL)
@Checks(value = "fanout_limit", builtIn = true)
public class PageLimitChecks {

    @Property(tries = 12)
    @Check(rules = "G3")
    void noCallExceedsTheFanout(@ForAll @IntRange(min = 1, max = 4) int fanout, @ForAll @IntRange(max = 2) int size) {
        afterEachCall(DEFAULTS.withFanout(fanout), size, (handled, actions) -> {
            boolean relays = handled.filter(PingReq.class::isInstance).isPresent();
            List<Send> counted = actions.sends().stream()
                    .filter(send -> counts(send.message(), relays))
                    .toList();
            assertThat(counted).as("messages in one call").hasSizeLessThanOrEqualTo(fanout);
        });
    }

    @Property(tries = 15)
    @Check(rules = "G1")
    void onlyASyncExceedsMaxPiggyback(
            @ForAll @IntRange(min = 1, max = 5) int maxPiggyback, @ForAll @IntRange(max = 2) int size) {
        afterEachCall(DEFAULTS.withMaxPiggyback(maxPiggyback), size, (handled, actions) -> {
            for (GossipMessage message : actions.messages(GossipMessage.class)) {
                if (!(message instanceof Sync)) {
                    assertThat(message.updates())
                            .as("claims in " + Wording.nameOf(message))
                            .hasSizeLessThanOrEqualTo(maxPiggyback);
                }
            }
        });
    }

    /** The answer has room for one claim. Beside the refutation, the claim about the sender may be due. */
    @Property(tries = 12)
    @Check(rules = "S2")
    void aRefutationHasPriority(@ForAll Sender sender, @ForAll boolean byPing) {
        playQuietlyUnless(byPing, 10, DEFAULTS.withMaxPiggyback(1), 4, scene -> {
            Peer peer = sender.in(scene);
            MemberUpdate own = ownClaim(scene);

            Actions answer = (byPing ? Kind.PING : Kind.GOSSIP)
                    .send(scene, peer, scene.member.accusation())
                    .answer();

            expect("the claims about node1 that " + peer + " is sent", claimsTo(peer, NODE1, answer))
                    .contains(new MemberUpdate(own.id(), ALIVE, own.incarnation() + 1, own.address(), own.metadata()));
        });
    }

    private static boolean counts(GossipMessage message, boolean inAnswerToPingReq) {
        return switch (message) {
            case Ack ack -> ack.from().equals(NODE1.id());
            case Ping _ -> !inAnswerToPingReq;
            case PingReq _, SyncRequest _ -> false;
            case Gossip _, Sync _ -> true;
        };
    }

    /** Makes each kind of call in a cluster of 3, 12 or 21, and passes on what it returns. */
    private static void afterEachCall(
            GossipConfig config, int size, BiConsumer<Optional<GossipMessage>, Actions> check) {
        playQuietlyUnless(size == 0, 10, config, 1, scene -> {
            List<Peer> others = scene.peers(2, 3 + 9 * size);
            scene.watch(check);
            Kind.SYNC.send(scene, scene.node2, Peer.claims(others, ALIVE, 0));
            scene.call(member -> member.bootstrap(List.of(scene.node2.address())));
            scene.nextTick();
            Kind.PING.send(scene, Sender.UNKNOWN.in(scene));
            Kind.SYNC.send(scene, scene.node2, Peer.claims(others.subList(0, 2 + 4 * size), SUSPECT, 0));
            for (Kind message : Kind.values()) {
                message.send(scene, scene.node2, scene.member.accusation());
            }
            long incarnation = scene.member.incarnation();
            Kind.SYNC.send(scene, scene.node2, NODE1.suspect(incarnation), NODE1.dead(incarnation + 1));
            scene.pass(Duration.ofSeconds(20));
            scene.nextTick();
            scene.call(member -> member.bootstrap(List.of(scene.node2.address())));
            // A course may drop tasks 8 and 9, so these two calls may end at their TODOs.
            Actions.ifWritten(() -> scene.call(member -> member.updateMetadata("role", "leader")));
            Actions.ifWritten(() -> scene.call(SoloMember::leave));
            Kind.PING.send(scene, scene.node2);
        });
    }
}
