package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.client.RemoteObject;
import gossipkit.grading.remote.host.Contract;
import gossipkit.net.Address;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MembershipProtocol;
import java.lang.reflect.Proxy;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** What tests get in place of the class under test, which extends it and adds nothing but its name. */
public class StandIn implements MembershipProtocol {

    private static final Contract CONTRACT = new Contract(
            MembershipProtocol.class,
            List.of(MemberId.class, Address.class, GossipConfig.class, RandomGenerator.class, InstantSource.class),
            null);

    /** Where members live, set before any test runs: a test's call of the constructor has no place for it. */
    static MemberPlaces places;

    private final MembershipProtocol member;

    /** As the exercise demands it. */
    public StandIn(
            MemberId selfId, Address selfAddress, GossipConfig config, RandomGenerator random, InstantSource clock) {
        RemoteObject elsewhere = new RemoteObject(
                places.next(), CONTRACT, "new GossipProtocol(...)", selfId, selfAddress, config, random, clock);
        places.keepFor(this);
        member = (MembershipProtocol) Proxy.newProxyInstance(
                StandIn.class.getClassLoader(), new Class<?>[] {MembershipProtocol.class}, elsewhere);
    }

    @Override
    public List<GossipAction> bootstrap(List<Address> seeds) {
        return member.bootstrap(seeds);
    }

    @Override
    public List<GossipAction> tick() {
        return member.tick();
    }

    @Override
    public List<GossipAction> handleMessage(Address from, GossipMessage message) {
        return member.handleMessage(from, message);
    }

    @Override
    public List<GossipAction> handleTimer(String name) {
        return member.handleTimer(name);
    }

    @Override
    public List<GossipAction> updateMetadata(String key, String value) {
        return member.updateMetadata(key, value);
    }

    @Override
    public List<GossipAction> leave() {
        return member.leave();
    }

    @Override
    public List<Member> aliveMembers() {
        return member.aliveMembers();
    }

    @Override
    public List<Member> allMembers() {
        return member.allMembers();
    }

    @Override
    public int clusterSize() {
        return member.clusterSize();
    }

    @Override
    public boolean isAlive(MemberId id) {
        return member.isAlive(id);
    }

    @Override
    public Optional<Map<String, String>> metadata(MemberId id) {
        return member.metadata(id);
    }
}
