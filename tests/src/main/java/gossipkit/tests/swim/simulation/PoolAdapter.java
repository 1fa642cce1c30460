package gossipkit.tests.swim.simulation;

import gossipkit.net.Address;
import gossipkit.sim.ProtocolAdapter;
import gossipkit.sim.Sites;
import gossipkit.sim.Sites.Site;
import gossipkit.sim.Turn;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.simulation.Envelope;
import gossipkit.tests.simulation.Maker;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Creates and calls the processes of a {@link PoolSimulation}. {@code config} applies to the pool of each site. */
record PoolAdapter(Sites sites, GossipConfig config, Maker maker) implements ProtocolAdapter<PoolMember> {

    private static final String TICK = "tick";

    @Override
    public Class<?> actionType() {
        return Object.class;
    }

    @Override
    public PoolMember create(String name, Address address, RandomGenerator random, InstantSource clock) {
        MemberId id = new MemberId(name);
        int node = Integer.parseInt(name.substring("node".length()));
        Site home = sites.of(node);
        // The sandbox copies each member's generator, so a shared one would make runs differ inside and outside it.
        RandomGenerator slowRandom = new SplittableRandom(random.nextLong());
        MembershipProtocol fast = maker.make(MembershipProtocol.class, id, address, config, random, clock);
        Optional<SiteBridge> bridge = Optional.empty();
        if (PoolSimulation.bridgesOf(home).contains(node)) {
            GossipConfig slowConfig = PoolSimulation.slowConfig(config);
            MembershipProtocol slow = maker.make(MembershipProtocol.class, id, address, slowConfig, slowRandom, clock);
            bridge = Optional.of(new SiteBridge(fast, slow, home, clock));
        }
        return new PoolMember(fast, new OtherSites(fast, sites, home), bridge);
    }

    @Override
    public List<?> handleMessage(PoolMember member, Address from, Object message) {
        return member.handleMessage(from, message);
    }

    @Override
    public List<?> handleTimer(PoolMember member, String name) {
        return member.handleTimer(name);
    }

    @Override
    public List<Turn> turns(PoolMember member, int number) {
        Turn fast = Turn.each(
                config.probeInterval(),
                TICK,
                () -> member.afterFast(member.fast().tick()));
        return member.isBridge()
                ? List.of(fast, Turn.each(PoolSimulation.SLOW_ROUND, TICK, member::slowTick))
                : List.of(fast);
    }

    @Override
    public String brief(Object message, String sender) {
        return message instanceof Envelope envelope
                ? brief(envelope.content(), sender) + " in the slow pool"
                : ProtocolAdapter.super.brief(message, sender);
    }
}
