package gossipkit.tests.broadcast.simulation;

import gossipkit.broadcast.BroadcastMessage;
import gossipkit.broadcast.BroadcastProtocol;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.net.Address;
import gossipkit.sim.Cluster;
import gossipkit.sim.ProtocolAdapter;
import gossipkit.sim.Turn;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.MemberId;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.TracedRun;
import gossipkit.tests.broadcast.harness.BroadcastWords;
import gossipkit.tests.simulation.Board;
import gossipkit.tests.simulation.Maker;
import gossipkit.tests.simulation.Members;
import gossipkit.tests.simulation.Picture;
import gossipkit.tests.simulation.Picture.Colour;
import gossipkit.tests.simulation.Picture.MessageLook;
import gossipkit.tests.simulation.Script;
import gossipkit.tests.simulation.Watcher;
import gossipkit.tests.story.Message;
import gossipkit.tests.swim.harness.SwimWords;
import gossipkit.tests.swim.simulation.Joining;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.random.RandomGenerator;

/** Broadcast trees whose members know each other by SWIM: a member dies, SWIM notices, and the tree mends. */
public final class OverSwim extends TreeSimulation<Layers> {

    /** By then, a cluster of usual size knows itself. */
    private static final Duration FORMED = Duration.ofSeconds(8);

    /** All messages of SWIM are of this kind: they only keep the tree's peers up to date. */
    private static final String SWIM = "SWIM";

    private static final GossipConfig CONFIG = GossipConfig.defaults();

    @Override
    public Duration round(Record settings) {
        return CONFIG.probeInterval();
    }

    @Override
    public ProtocolAdapter<Layers> adapter(Record settings, int members, Maker maker) {
        return new ProtocolAdapter<>() {
            @Override
            public Class<?> actionType() {
                return Object.class;
            }

            @Override
            public Layers create(String name, Address address, RandomGenerator random, InstantSource clock) {
                MemberId id = new MemberId(name);
                return new Layers(
                        maker.make(MembershipProtocol.class, id, address, CONFIG, random, clock),
                        maker.make(BroadcastProtocol.class, address, (BroadcastSettings) settings, random));
            }

            @Override
            public List<?> handleMessage(Layers both, Address from, Object message) {
                return message instanceof GossipMessage gossip
                        ? both.carryOut(both.swim().handleMessage(from, gossip))
                        : both.tree().handleMessage(from, (BroadcastMessage) message);
            }

            @Override
            public List<?> handleTimer(Layers both, String name) {
                return name.startsWith(Layers.SWIM)
                        ? both.carryOut(both.swim().handleTimer(name.substring(Layers.SWIM.length())))
                        : both.tree().handleTimer(name);
            }

            @Override
            public List<Turn> turns(Layers both, int number) {
                return List.of(Turn.each(
                        CONFIG.probeInterval(),
                        "tick",
                        () -> both.carryOut(both.swim().tick())));
            }
        };
    }

    @Override
    public Script script(Cluster<Layers> cluster, Record settings) {
        Joining<Layers> joining = new Joining<>(cluster, round(settings), Layers::swim, Layers::carryOut);
        return new Script() {
            @Override
            public void begin() {
                joining.begin();
                new Speakers<>(cluster, (both, news) -> both.tree().broadcast(news)).begin(FORMED);
            }

            @Override
            public void restarted(int node) {
                joining.restarted(node);
            }

            @Override
            public void leave(int node) {
                joining.leave(node);
            }
        };
    }

    @Override
    public Watcher<Layers> watcher(List<String> members, Board board) {
        return new BroadcastWatcher<>(
                Layers::tree, new Members(picture().members(), members, board), members.size(), board);
    }

    @Override
    public TracedRun.Words words() {
        TracedRun.Words swim = new SwimWords();
        TracedRun.Words tree = new BroadcastWords();
        return new TracedRun.Words() {
            @Override
            public String kind(Object message) {
                return message instanceof GossipMessage ? SWIM : tree.kind(message);
            }

            @Override
            public Message message(Object message, String sender) {
                return (message instanceof GossipMessage ? swim : tree).message(message, sender);
            }
        };
    }

    @Override
    public Picture picture() {
        List<MessageLook> messages = List.of(
                new MessageLook(List.of("Gossip"), Colour.GOSSIP),
                new MessageLook(List.of("IHave"), Colour.PROBE),
                new MessageLook(List.of("Graft", "Prune"), Colour.SYNC),
                new MessageLook(List.of(SWIM), Colour.HELP));
        return new BroadcastSimulation()
                .picture()
                .withMessages(
                        messages,
                        "SWIM tells each member who else is alive, and whoever is alive is a peer in the tree. ");
    }
}
