package gossipkit.tests.broadcast.harness;

import gossipkit.broadcast.BroadcastAction;
import gossipkit.broadcast.BroadcastAction.Send;
import gossipkit.broadcast.BroadcastMessage;
import gossipkit.broadcast.BroadcastProtocol;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Wraps a member so that it sees node2 to node4 under unusual addresses, which a simulated cluster never has. */
final class AddressMappingMember implements BroadcastProtocol {

    /** Addresses that careless code confuses: similar hosts and ports; equal hash codes; separators in host names. */
    static final List<List<Address>> CHOICES = List.of(
            List.of(new Address("h", 1), new Address("h", 11), new Address("h1", 1)),
            List.of(
                    new Address("Aa", 1),
                    new Address("BB", 1),
                    new Address(Member.address(Member.SELF).host(), 1)),
            List.of(new Address("fd00::1", 7946), new Address("a-b_c/d", 7946), new Address("A-b_c/d", 7946)));

    private static final List<Address> USUAL = List.of(Member.address(2), Member.address(3), Member.address(4));

    private final BroadcastProtocol member;
    private final List<Address> unusual;

    AddressMappingMember(BroadcastProtocol member, List<Address> unusual) {
        this.member = member;
        this.unusual = unusual;
    }

    private static Address translate(Address address, List<Address> from, List<Address> to) {
        return from.contains(address) ? to.get(from.indexOf(address)) : address;
    }

    private Address toUnusual(Address usual) {
        return translate(usual, USUAL, unusual);
    }

    private List<BroadcastAction> toUsual(List<BroadcastAction> actions) {
        return actions.stream()
                .map(action -> action instanceof Send send
                        ? new Send(translate(send.to(), unusual, USUAL), send.message())
                        : action)
                .toList();
    }

    private Set<Address> toUsual(Set<Address> peers) {
        return peers == null
                ? null
                : peers.stream().map(peer -> translate(peer, unusual, USUAL)).collect(Collectors.toSet());
    }

    @Override
    public List<BroadcastAction> peerUp(Address peer) {
        return toUsual(member.peerUp(toUnusual(peer)));
    }

    @Override
    public List<BroadcastAction> peerDown(Address peer) {
        return toUsual(member.peerDown(toUnusual(peer)));
    }

    @Override
    public List<BroadcastAction> broadcast(Bytes payload) {
        return toUsual(member.broadcast(payload));
    }

    @Override
    public List<BroadcastAction> handleMessage(Address from, BroadcastMessage message) {
        return toUsual(member.handleMessage(toUnusual(from), message));
    }

    @Override
    public List<BroadcastAction> handleTimer(String name) {
        return toUsual(member.handleTimer(name));
    }

    @Override
    public Set<Address> eagerPeers() {
        return toUsual(member.eagerPeers());
    }

    @Override
    public Set<Address> lazyPeers() {
        return toUsual(member.lazyPeers());
    }
}
