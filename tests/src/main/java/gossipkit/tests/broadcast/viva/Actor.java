package gossipkit.tests.broadcast.viva;

import gossipkit.broadcast.BroadcastAction.Deliver;
import gossipkit.broadcast.BroadcastMessage;
import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastMessage.Graft;
import gossipkit.broadcast.BroadcastMessage.IHave;
import gossipkit.broadcast.BroadcastMessage.Prune;
import gossipkit.broadcast.BroadcastProtocol;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.broadcast.MessageId;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.tests.Subject;
import gossipkit.tests.simulation.Settings;
import gossipkit.tests.viva.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** node1 on a stage. */
final class Actor {

    private static final long STEP_MILLIS = 10;

    private final Stage stage;
    private final BroadcastProtocol member;

    /** Its peers are node2 to node4. */
    Actor(Stage stage) {
        BroadcastSettings settings = BroadcastSettings.defaults()
                .withMaxRemembered(2)
                .withGraftTimeout(Duration.ofMillis(100L * stage.draw(3, 6)));
        this.stage = stage;
        this.member = Subject.make(BroadcastProtocol.class, Stage.node(1), settings, stage.random());
        stage.begin(Settings.text(settings), Actor::words);
        IntStream.rangeClosed(2, 4)
                .forEach(peer -> stage.called("peerUp(node" + peer + ")", member.peerUp(Stage.node(peer))));
    }

    static MessageId id(int message) {
        return new MessageId(Stage.node(9), message);
    }

    void gossip(int sender, int message) {
        receive(sender, new Gossip(id(message), Bytes.utf8("news " + message)));
    }

    void announce(int sender, int message) {
        receive(sender, new IHave(Set.of(id(message))));
    }

    void receive(int sender, BroadcastMessage message) {
        pass(STEP_MILLIS);
        stage.received(sender, message, member.handleMessage(Stage.node(sender), message));
    }

    void down(int peer) {
        stage.called("peerDown(node" + peer + ")", member.peerDown(Stage.node(peer)));
    }

    void pass(long millis) {
        stage.pass(millis, member::handleTimer);
    }

    void see() {
        stage.see("eager " + names(member.eagerPeers()) + ", lazy " + names(member.lazyPeers()));
    }

    private static List<String> names(Set<Address> peers) {
        return peers.stream().map(Stage::name).sorted().toList();
    }

    private static String words(Object told) {
        if (told instanceof Deliver delivery) {
            return "delivers m" + delivery.id().number();
        }
        return switch ((BroadcastMessage) told) {
            case Gossip gossip -> "Gossip m" + gossip.id().number();
            case IHave announcement ->
                "IHave"
                        + announcement.ids().stream()
                                .map(id -> " m" + id.number())
                                .collect(Collectors.joining());
            case Graft request -> "Graft m" + request.id().number();
            case Prune _ -> "Prune";
        };
    }
}
