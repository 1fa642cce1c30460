package gossipkit.tests.quorum.history;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Group;
import gossipkit.quorum.QuorumMessage;
import gossipkit.quorum.Slot;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.quorum.history.Move.Arriving;
import gossipkit.tests.quorum.history.Move.Broadcasting;
import gossipkit.tests.quorum.history.Move.Revocation;
import gossipkit.tests.quorum.history.Move.Waiting;
import gossipkit.tests.quorum.history.Setting.AwkwardAddresses;
import gossipkit.tests.quorum.history.Setting.MaxBroadcasts;
import gossipkit.tests.quorum.history.Setting.MaxPayload;
import gossipkit.tests.quorum.history.Setting.OwnCertificate;
import gossipkit.tests.quorum.history.Setting.Rotation;
import gossipkit.tests.quorum.history.Setting.Size;
import gossipkit.tests.quorum.model.Call;
import gossipkit.tests.quorum.model.Call.Arrival;
import gossipkit.tests.quorum.model.Call.Broadcast;
import gossipkit.tests.quorum.model.Call.Revoke;
import gossipkit.tests.quorum.model.Call.Wait;
import gossipkit.tests.quorum.model.Certificates;
import gossipkit.tests.quorum.model.History;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds the "quorum" group that the {@link Setting}s of a history describe, and turns other moves into calls. */
final class GroupSetup {

    /** Adjacent addresses share a host or a hash code, differ in case, or collide if joined with a slot number. */
    static final List<Address> AWKWARD_ADDRESSES = Stream.of(
                    "h:71", "h:711", "h7:11", "h:72", "Aa:7", "BB:7", "bb:7", "[::1]:7", "a@b/c#1:7", "nœud:7")
            .map(Address::parse)
            .toList();

    private static final int HASH_FACTOR = 31;
    private static final int STRANGER_SERIAL_BASE = 500;

    private final List<Move> moves;
    private final List<Address> addresses;
    private final Group group;
    private final Certificate own; // The certificate of node1, the member under test.

    GroupSetup(List<Move> moves) {
        this.moves = moves;
        Size size = setting(Size.class).orElse(Size.USUAL);
        Optional<Integer> awkward = setting(AwkwardAddresses.class).map(AwkwardAddresses::first);
        addresses = IntStream.rangeClosed(1, size.members())
                .mapToObj(node -> awkward.isPresent() && node <= AWKWARD_ADDRESSES.size()
                        ? AWKWARD_ADDRESSES.get((awkward.get() + node - 1) % AWKWARD_ADDRESSES.size())
                        : Nodes.address(node))
                .toList();
        List<Address> members = new ArrayList<>(addresses);
        Collections.rotate(
                members, setting(Rotation.class).map(Rotation::places).orElse(0));
        group = new Group(
                awkward.isPresent() ? "bänk: a/b " : History.USUAL_GROUP,
                members,
                size.faults(),
                setting(MaxBroadcasts.class).map(MaxBroadcasts::limit).orElse(History.USUAL_MAX_BROADCASTS),
                setting(MaxPayload.class).map(MaxPayload::bytes).orElse(History.USUAL_MAX_PAYLOAD));
        own = setting(OwnCertificate.class)
                .map(OwnCertificate::credential)
                .orElse(Credential.USUAL)
                .of(this, 1, 1);
    }

    <S extends Setting> Optional<S> setting(Class<S> type) {
        return moves.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    Group group() {
        return group;
    }

    Certificate own() {
        return own;
    }

    /** Wraps a member's number into the range from 1 to the group size. A stranger's negative number stays. */
    int node(int who) {
        return who < 0 ? who : Math.floorMod(who - 1, addresses.size()) + 1;
    }

    Address address(int who) {
        Address last = addresses.get(addresses.size() - 1);
        int end = last.host().length() - 1;
        return switch (who) {
            case Move.MALLORY -> new Address("mallory", last.port());
            case Move.NEIGHBOUR -> new Address(last.host(), last.port() + 1_000);
            case Move.LOOKALIKE ->
                new Address(
                        last.host().substring(0, end) + (char) (last.host().charAt(end) - 1),
                        last.port() + HASH_FACTOR);
            default -> addresses.get(node(who) - 1);
        };
    }

    Certificate usualCertificate(int who) {
        long serial = who < 0 ? STRANGER_SERIAL_BASE - who : node(who);
        return Certificates.issue(group.name(), address(who), serial, Certificates.USUAL_EXPIRY);
    }

    /** Returns the calls that the moves make on node1. */
    History history() {
        List<Call> calls = new ArrayList<>();
        for (Move move : moves) {
            (move instanceof Series ? move.parts() : List.of(move))
                    .forEach(part -> call(part).ifPresent(calls::add));
        }
        return new History(group, own, calls);
    }

    Optional<Call> call(Move move) {
        return switch (move) {
            case Broadcasting one -> Optional.of(new Broadcast(one.payload().bytes(group.maxPayload(), 1)));
            case Message one -> {
                Slot slot = new Slot(address(one.origin()), one.number());
                Bytes payload = one.payload().bytes(group.maxPayload(), node(one.sender()));
                Certificate shown = one.credential().of(this, one.sender(), one.origin());
                yield Optional.of(
                        new Arrival(address(one.sender()), new QuorumMessage(one.kind(), slot, payload, shown)));
            }
            case Revocation one ->
                Optional.of(
                        new Revoke(one.credential().of(this, one.holder(), 1).serial() + one.offset()));
            case Waiting one -> Optional.of(new Wait(one.until().instant()));
            case Setting _, Series _, Arriving _ -> Optional.empty();
        };
    }
}
