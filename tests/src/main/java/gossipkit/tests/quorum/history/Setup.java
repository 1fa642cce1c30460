package gossipkit.tests.quorum.history;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Group;
import gossipkit.quorum.Kind;
import gossipkit.quorum.QuorumMessage;
import gossipkit.quorum.Slot;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.quorum.history.Move.Type;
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

/** The group that the settings among some moves describe. It turns the other moves into calls. */
final class Setup {

    /** Neighbours share a host or a hash code, differ in case, or are equal if host, port and number run together. */
    static final List<Address> AWKWARD_ADDRESSES = Stream.of(
                    "h:71", "h:711", "h7:11", "h:72", "Aa:7", "BB:7", "bb:7", "[::1]:7", "a@b/c#1:7", "nœud:7")
            .map(Address::parse)
            .toList();

    private static final int USUAL_SIZE = 4;
    private static final int HASH_FACTOR = 31;
    private static final int STRANGER_SERIALS = 500;

    private final List<Move> moves;
    private final List<Address> byNumber;
    private final Group group;
    private final Certificate own;

    Setup(List<Move> moves) {
        this.moves = moves;
        Optional<Move> size = first(Type.GROUP);
        Optional<Integer> awkward = value(Type.ADDRESSES);
        byNumber = IntStream.rangeClosed(1, size.map(Move::who).orElse(USUAL_SIZE))
                .mapToObj(node -> awkward.isPresent() && node <= AWKWARD_ADDRESSES.size()
                        ? AWKWARD_ADDRESSES.get((awkward.get() + node - 1) % AWKWARD_ADDRESSES.size())
                        : Nodes.address(node))
                .toList();
        List<Address> members = new ArrayList<>(byNumber);
        Collections.rotate(members, value(Type.ROTATION).orElse(0));
        group = new Group(
                awkward.isPresent() ? "bänk: a/b " : "bank",
                members,
                value(Type.GROUP).orElse(1),
                value(Type.MAX_BROADCASTS).orElse(History.USUAL_MAX_BROADCASTS),
                value(Type.MAX_PAYLOAD).orElse(History.USUAL_MAX_PAYLOAD));
        own = first(Type.OWN_CERTIFICATE).map(this::certificate).orElseGet(() -> usualCertificate(1));
    }

    private Optional<Move> first(Type type) {
        return moves.stream().filter(move -> move.type() == type).findFirst();
    }

    Optional<Integer> value(Type setting) {
        return first(setting).map(move -> (int) move.number());
    }

    Group group() {
        return group;
    }

    Certificate own() {
        return own;
    }

    /** From 1 to the size of the group, or a stranger's number. */
    int node(int who) {
        return who < 0 ? who : Math.floorMod(who - 1, byNumber.size()) + 1;
    }

    Address address(int who) {
        Address last = byNumber.get(byNumber.size() - 1);
        int end = last.host().length() - 1;
        return switch (who) {
            case Move.MALLORY -> new Address("mallory", last.port());
            case Move.NEIGHBOUR -> new Address(last.host(), last.port() + 1_000);
            case Move.LOOKALIKE ->
                new Address(
                        last.host().substring(0, end) + (char) (last.host().charAt(end) - 1),
                        last.port() + HASH_FACTOR);
            default -> byNumber.get(node(who) - 1);
        };
    }

    Certificate usualCertificate(int who) {
        long serial = who < 0 ? STRANGER_SERIALS - who : node(who);
        return Certificates.issue(group.name(), address(who), serial, Certificates.USUAL_EXPIRY);
    }

    Certificate certificate(Move move) {
        return move.credential().of(this, move);
    }

    Bytes payload(Move move) {
        return Payloads.of(move.payload(), group.maxPayload(), node(move.who()));
    }

    QuorumMessage message(Move move) {
        Slot slot = new Slot(address(move.origin()), move.number());
        return new QuorumMessage(Kind.valueOf(move.type().name()), slot, payload(move), certificate(move));
    }

    /** What the moves do to node1. */
    History history() {
        List<Call> calls = new ArrayList<>();
        for (int index = 0; index < moves.size(); index++) {
            Move move = moves.get(index);
            Move before = moves.get(Math.max(0, index - 1));
            int numberStep = before.type() == Type.EACH_NUMBER ? 1 : 0;
            int senderStep = before.type() == Type.EACH_SENDER && move.who() > 0 ? 1 : 0;
            long times = numberStep + senderStep == 0 ? 1 : before.number();
            for (int done = 0; done < times; done++) {
                boolean counts = move.type() != Type.WAIT;
                call(move.numbered(move.number() + (counts ? done * numberStep : 0))
                                .from(move.who() + done * senderStep))
                        .ifPresent(calls::add);
            }
        }
        return new History(group, own, calls);
    }

    Optional<Call> call(Move move) {
        return switch (move.type()) {
            case BROADCAST -> Optional.of(new Broadcast(payload(move)));
            case PROPOSE, ECHO, READY -> Optional.of(new Arrival(address(move.who()), message(move)));
            case REVOKE -> Optional.of(new Revoke(certificate(move).serial() + move.number()));
            case WAIT -> Optional.of(new Wait(Moment.values()[(int) move.number()].instant()));
            default -> Optional.empty();
        };
    }
}
