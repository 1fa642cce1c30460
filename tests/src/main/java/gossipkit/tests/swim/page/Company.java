package gossipkit.tests.swim.page;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.tests.swim.page.Circumstance.CLAIMS_AFTER;
import static gossipkit.tests.swim.page.Circumstance.CLAIMS_BEFORE;
import static gossipkit.tests.swim.page.Circumstance.OLD_NEWS;
import static gossipkit.tests.swim.page.Circumstance.PING;
import static gossipkit.tests.swim.page.Circumstance.RELAY;
import static gossipkit.tests.swim.page.Circumstance.SUSPECT;
import static gossipkit.tests.swim.page.Circumstance.VISITOR;
import static gossipkit.tests.swim.page.Steps.NODE1;

import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Pinged;
import gossipkit.tests.swim.harness.Tasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the other members say in a scene's circumstances. The news is about three extras, who are not active at any
 * step of the property. So it changes neither n, nor who is due for a Ping.
 */
final class Company {

    /** A message on its way to node1. */
    record Delivery(Peer sender, GossipMessage message) {}

    private static final List<Peer> EXTRAS = Peer.numbers(50, 52);
    private static final Peer GUEST = EXTRAS.get(0);

    private final Scene scene;
    private long incarnation;

    Company(Scene scene) {
        this.scene = scene;
    }

    static boolean isExtra(MemberId member) {
        return EXTRAS.stream().anyMatch(extra -> extra.id().equals(member));
    }

    /** The messages between two steps. A Ping or PingReq has the seq and the target of the last probe, if any. */
    List<Delivery> interlude(Optional<Pinged> lastProbe) {
        List<GossipMessage> news = new ArrayList<>();
        if (scene.has(VISITOR)) {
            news.addAll(List.of(Peer.gossip(GUEST.alive(incarnation++)), Peer.gossip(GUEST.left(incarnation++))));
        }
        if (scene.has(SUSPECT)) {
            news.addAll(List.of(Peer.gossip(GUEST.suspect(incarnation)), Peer.gossip(GUEST.dead(incarnation++))));
        }
        if (scene.has(OLD_NEWS)) {
            news.addAll(oldNews());
        }
        List<Delivery> all = new ArrayList<>();
        news.forEach(message -> all.add(new Delivery(scene.node2, message)));
        Pinged probe = lastProbe.orElse(new Pinged(scene.node2, 1));
        if (scene.has(PING)) {
            all.add(new Delivery(probe.target(), probe.target().ping(probe.seq())));
        }
        if (scene.has(RELAY)) {
            all.add(new Delivery(GUEST, GUEST.pingReq(probe.seq(), probe.target(), GUEST.left(incarnation++))));
        }
        return all;
    }

    /** The message with a claim that wins and one that stays the same, as far as it has room for them. */
    GossipMessage amongClaims(GossipMessage message) {
        List<MemberUpdate> claims = new ArrayList<>(message.updates());
        if (scene.has(CLAIMS_BEFORE) || scene.has(CLAIMS_AFTER)) {
            Stream.of(EXTRAS.get(1).dead(incarnation++), EXTRAS.get(2).left(0))
                    .limit(Math.max(0, scene.member.config().maxPiggyback() - claims.size()))
                    .forEach(claim -> claims.add(scene.has(CLAIMS_BEFORE) ? 0 : claims.size(), claim));
        }
        return with(message, claims);
    }

    /** The view as it is, and as it was before anybody was suspected or gone. */
    private List<GossipMessage> oldNews() {
        List<MemberUpdate> same = new ArrayList<>();
        List<MemberUpdate> older = new ArrayList<>();
        for (MemberUpdate claim : Steps.view(scene.member)) {
            boolean isOwn = claim.id().equals(NODE1.id());
            if (!isOwn || scene.member.needsTask(Tasks.REFUTATION)) {
                same.add(claim);
            }
            if (!isOwn && claim.state() != ALIVE) {
                older.add(new MemberUpdate(claim.id(), ALIVE, claim.incarnation(), claim.address(), claim.metadata()));
            }
        }
        return Stream.of(same, older)
                .filter(claims -> !claims.isEmpty())
                .<GossipMessage>map(Sync::new)
                .toList();
    }

    private static GossipMessage with(GossipMessage message, List<MemberUpdate> claims) {
        return switch (message) {
            case Ping ping -> new Ping(ping.seq(), ping.from(), claims);
            case Ack ack -> new Ack(ack.seq(), ack.from(), claims);
            case PingReq request -> new PingReq(request.seq(), request.from(), request.target(), claims);
            case SyncRequest request -> new SyncRequest(request.from(), claims);
            case Sync _ -> new Sync(claims);
            case Gossip _ -> new Gossip(claims);
        };
    }
}
