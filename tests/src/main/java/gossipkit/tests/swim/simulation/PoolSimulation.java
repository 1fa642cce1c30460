package gossipkit.tests.swim.simulation;

import gossipkit.sim.Cluster;
import gossipkit.sim.ProtocolAdapter;
import gossipkit.sim.Sites;
import gossipkit.sim.Sites.Site;
import gossipkit.swim.GossipConfig;
import gossipkit.tests.TracedRun;
import gossipkit.tests.simulation.Board;
import gossipkit.tests.simulation.Envelope;
import gossipkit.tests.simulation.Maker;
import gossipkit.tests.simulation.Picture;
import gossipkit.tests.simulation.Picture.Colour;
import gossipkit.tests.simulation.Picture.MessageLook;
import gossipkit.tests.simulation.Script;
import gossipkit.tests.simulation.SimulatedLab;
import gossipkit.tests.simulation.Watcher;
import gossipkit.tests.story.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Simulates SWIM across data centres (sites). A pool is a SWIM cluster of its own: each site has a fast pool, and up to
 * two members per site (its bridges) also join one slow pool. The settings are those of the fast pools.
 */
public final class PoolSimulation implements SimulatedLab<PoolMember> {

    /** The probe interval of the slow pool. */
    public static final Duration SLOW_ROUND = Duration.ofSeconds(5);

    public static final int SLOW_FANOUT = 2;

    private static final int FAST_FANOUT = 5;
    private static final int BRIDGES = 2;
    private static final String SLOW_POOL = "slow pool";
    private static final String ABOUT = "Each site is a fast pool of its own. Only its bridges talk to other"
            + " sites, in the slow pool. What a member believes about another site comes from that site's summary. ";

    private final SwimSimulation swim = new SwimSimulation();
    private final Sites sites;

    public PoolSimulation(Sites sites) {
        this.sites = sites;
    }

    /** The bridges of a site: its first two members, or the only one. */
    public static List<Integer> bridgesOf(Site site) {
        return IntStream.range(site.first(), site.first() + Math.min(BRIDGES, site.size()))
                .boxed()
                .toList();
    }

    static GossipConfig slowConfig(GossipConfig fast) {
        return SwimSimulation.withRound(fast, SLOW_ROUND).withFanout(SLOW_FANOUT);
    }

    @Override
    public Record settings() {
        return GossipConfig.defaults().withFanout(FAST_FANOUT);
    }

    @Override
    public String text(Record settings) {
        return swim.text(settings);
    }

    @Override
    public Record with(Record settings, String part, Object value) {
        return swim.with(settings, part, value);
    }

    @Override
    public Duration round(Record settings) {
        return swim.round(settings);
    }

    @Override
    public ProtocolAdapter<PoolMember> adapter(Record settings, int members, Maker maker) {
        return new PoolAdapter(sites, (GossipConfig) settings, maker);
    }

    @Override
    public Script script(Cluster<PoolMember> cluster, Record settings) {
        List<Script> pools = new ArrayList<>();
        List<Integer> bridges = new ArrayList<>();
        for (Site site : sites.all()) {
            Joining.Pool pool = new Joining.Pool(site.members(), "");
            pools.add(new Joining<>(cluster, pool, round(settings), PoolMember::fast, PoolMember::afterFast));
            bridges.addAll(bridgesOf(site));
        }
        Joining.Pool slow = new Joining.Pool(bridges, SLOW_POOL + ": ");
        pools.add(new Joining<>(cluster, slow, SLOW_ROUND, PoolMember::slow, PoolMember::afterSlow));
        return new Script() {
            @Override
            public void begin() {
                pools.forEach(Script::begin);
            }

            @Override
            public void restarted(int node) {
                pools.forEach(pool -> pool.restarted(node));
            }

            @Override
            public void leave(int node) {
                pools.forEach(pool -> pool.leave(node));
            }
        };
    }

    @Override
    public Watcher<PoolMember> watcher(List<String> members, Board board) {
        return new PoolWatcher(swim.watcher(members, board));
    }

    @Override
    public Watcher<PoolMember> census(List<String> members) {
        return new PoolWatcher(swim.census(members));
    }

    @Override
    public Optional<String> mark(String call) {
        return swim.mark(call);
    }

    @Override
    public TracedRun.Words words() {
        TracedRun.Words plain = swim.words();
        return new TracedRun.Words() {
            @Override
            public String kind(Object message) {
                return message instanceof Envelope ? SLOW_POOL : plain.kind(message);
            }

            @Override
            public Message message(Object message, String sender) {
                if (!(message instanceof Envelope envelope)) {
                    return plain.message(message, sender);
                }
                Message told = plain.message(envelope.content(), sender);
                String label = told.label() + " (" + SLOW_POOL + ")";
                return new Message(told.kind(), label, told.claims(), told.about(), told.personal(), told.routine());
            }
        };
    }

    @Override
    public Picture picture() {
        List<MessageLook> messages = List.of(
                new MessageLook(List.of("Ping", "Ack", "PingReq"), Colour.PROBE),
                new MessageLook(List.of("Gossip"), Colour.GOSSIP),
                new MessageLook(List.of("Sync", "SyncRequest"), Colour.SYNC),
                new MessageLook(List.of(SLOW_POOL), Colour.HELP));
        return swim.picture().withMessages(messages, ABOUT);
    }
}
