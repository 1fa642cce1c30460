package gossipkit.tests.swim.harness;

import gossipkit.net.Address;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Awkward;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A member that a check plays itself: its name, its address, and what it says.
 *
 * @param id {@code node1}, {@code node2}, …
 * @param address one of its own
 */
public record Peer(MemberId id, Address address) {

    private static final int NUMBER_MAX = 1_100;
    private static final int WITH_DASH_MAX = 40;
    private static final int HOSTS_OF_NETWORK = 256;
    private static final int PORT = 7946;
    private static final int FIRST_OTHER_PORT = 8000;

    /** Neighbours have equal hash codes, differ in case only, or read alike if host and port run together. */
    private static final List<Address> AWKWARD_ADDRESSES = Stream.of(
                    "Aa:1", "BB:1", "bb:1", "Bb:1", "h:11", "h1:1", "H1:1")
            .map(Address::parse)
            .toList();

    /** The dot of a regular expression matches none of these three characters. */
    private static final List<String> NAMES_WITH_LINE_BREAK = List.of("a\u0085b", "a\u2028b", "a\u2029b");

    /** The peer with that number, 1 to 1,100. */
    public static Peer number(int number) {
        String host = "10.0." + number / HOSTS_OF_NETWORK + "." + number % HOSTS_OF_NETWORK;
        return new Peer(new MemberId("node" + number), new Address(host, PORT));
    }

    /** A peer with one of the {@link Awkward#NAMES}, and an awkward or an IPv6 address. */
    public static Peer awkward(int index) {
        int place = index % Awkward.NAMES.size();
        Address address =
                place < AWKWARD_ADDRESSES.size() ? AWKWARD_ADDRESSES.get(place) : new Address("fd00::" + place, PORT);
        return new Peer(new MemberId(Awkward.NAMES.get(place)), address);
    }

    /** Another peer for that number, 2 to 40, with a name such as {@code web-3}. */
    @API(status = API.Status.INTERNAL)
    public static Peer withDash(int number) {
        String name = (number % 2 == 0 ? "db-" : "web-") + number;
        return new Peer(new MemberId(name), new Address("10.1.0." + number, PORT));
    }

    /** The peers that have a line break of Unicode in their names. */
    public static List<Peer> withLineBreaks() {
        return IntStream.range(0, NAMES_WITH_LINE_BREAK.size())
                .mapToObj(place ->
                        new Peer(new MemberId(NAMES_WITH_LINE_BREAK.get(place)), new Address("fd01::" + place, PORT)))
                .toList();
    }

    /** The peers with those numbers. */
    public static List<Peer> numbers(int first, int last) {
        return IntStream.rangeClosed(first, last).mapToObj(Peer::number).toList();
    }

    /** The peer of that name. */
    public static Optional<Peer> named(String name) {
        return Optional.ofNullable(Directory.BY_NAME.get(name));
    }

    /** Whose address that is. */
    public static Optional<Peer> at(Address address) {
        return Optional.ofNullable(Directory.BY_ADDRESS.get(address));
    }

    /** A peer that is not this one: {@code node2}, or else {@code node3}. */
    public Peer another() {
        return number(equals(number(2)) ? 3 : 2);
    }

    /** The same peer at its other address. Each has two; the second is on the host of {@code node1}. */
    public Peer moved() {
        Peer second = Directory.MOVED.get(id);
        return equals(second) ? Directory.BY_NAME.get(id.value()) : second;
    }

    /**
     * A claim about this peer. Its metadata depends on the incarnation alone, as in every run of a right protocol.
     */
    public MemberUpdate claim(MemberState state, long incarnation) {
        Map<String, String> metadata = incarnation == 0 ? Map.of() : Map.of("life", Long.toString(incarnation));
        return new MemberUpdate(id, state, incarnation, address, metadata);
    }

    /** The same claim about each of those peers. */
    public static MemberUpdate[] claims(List<Peer> peers, MemberState state, long incarnation) {
        return peers.stream().map(peer -> peer.claim(state, incarnation)).toArray(MemberUpdate[]::new);
    }

    /** This peer is said to be ALIVE. */
    public MemberUpdate alive(long incarnation) {
        return claim(MemberState.ALIVE, incarnation);
    }

    /** This peer is said to be SUSPECT. */
    public MemberUpdate suspect(long incarnation) {
        return claim(MemberState.SUSPECT, incarnation);
    }

    /** This peer is said to be DEAD. */
    public MemberUpdate dead(long incarnation) {
        return claim(MemberState.DEAD, incarnation);
    }

    /** This peer is said to have LEFT. */
    public MemberUpdate left(long incarnation) {
        return claim(MemberState.LEFT, incarnation);
    }

    /** A Ping from this peer. */
    public Ping ping(long seq, MemberUpdate... updates) {
        return new Ping(seq, id, List.of(updates));
    }

    /** An Ack in the name of this peer. */
    public Ack ack(long seq, MemberUpdate... updates) {
        return new Ack(seq, id, List.of(updates));
    }

    /** A request of this peer to ping another. */
    public PingReq pingReq(long seq, Peer target, MemberUpdate... updates) {
        return new PingReq(seq, id, target.id(), List.of(updates));
    }

    /** A request of this peer for a view. */
    public SyncRequest syncRequest(MemberUpdate... updates) {
        return new SyncRequest(id, List.of(updates));
    }

    /** News, from nobody in particular. */
    public static Gossip gossip(MemberUpdate... updates) {
        return new Gossip(List.of(updates));
    }

    /** A view, from nobody in particular. */
    public static Sync sync(MemberUpdate... updates) {
        return new Sync(List.of(updates));
    }

    @Override
    public String toString() {
        return id.value();
    }

    private static final class Directory {
        private static final Map<String, Peer> BY_NAME = new HashMap<>();
        private static final Map<MemberId, Peer> MOVED = new HashMap<>();
        private static final Map<Address, Peer> BY_ADDRESS = new HashMap<>();

        static {
            numbers(1, NUMBER_MAX).forEach(Directory::add);
            IntStream.range(0, Awkward.NAMES.size()).mapToObj(Peer::awkward).forEach(Directory::add);
            withLineBreaks().forEach(Directory::add);
            IntStream.rangeClosed(2, WITH_DASH_MAX).mapToObj(Peer::withDash).forEach(Directory::add);
        }

        private static void add(Peer peer) {
            Peer moved = new Peer(peer.id(), new Address(number(1).address().host(), FIRST_OTHER_PORT + MOVED.size()));
            BY_NAME.put(peer.toString(), peer);
            MOVED.put(peer.id(), moved);
            BY_ADDRESS.put(peer.address(), peer);
            BY_ADDRESS.put(moved.address(), moved);
        }
    }
}
