package gossipkit.tests.quorum.history;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Quorum;
import gossipkit.quorum.QuorumAction.Deliver;
import gossipkit.quorum.QuorumMessage;
import gossipkit.quorum.Slot;
import gossipkit.tests.Demands;
import gossipkit.tests.Subject;
import gossipkit.tests.protocol.ManualGroup;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.protocol.Protocol;
import gossipkit.tests.protocol.Roles;
import gossipkit.tests.quorum.history.Move.Arriving;
import gossipkit.tests.quorum.history.Move.Broadcasting;
import gossipkit.tests.quorum.history.Move.Revocation;
import gossipkit.tests.quorum.history.Move.Waiting;
import gossipkit.tests.quorum.history.Setting.Lapsing;
import gossipkit.tests.quorum.model.Call;
import gossipkit.tests.quorum.model.Call.Arrival;
import gossipkit.tests.quorum.model.Call.Broadcast;
import gossipkit.tests.quorum.model.Call.Revoke;
import gossipkit.tests.quorum.model.Call.Wait;
import gossipkit.tests.quorum.model.Certificates;
import gossipkit.tests.quorum.model.QuorumProtocol;
import gossipkit.tests.quorum.model.QuorumWords;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Runs a whole "quorum" group of the subject. The last f members are faulty: they lie as the moves say, or their
 * certificates lapse (expire or are revoked). The others are called sound. A move that would make a sound member faulty
 * is skipped, so that a failing run can be shrunk.
 */
public final class Storm {

    /** Several times what a correct group sends in the largest storm. */
    private static final int MESSAGES_MAX = 5_000;

    private final GroupSetup setup;
    private final int size;
    private final int soundCount;
    /** The number of members that run the subject: the sound ones, and those whose certificates lapse. */
    private final int runningCount;

    private final ManualGroup<Quorum> members;
    private final Map<Slot, Bytes> proposed = new LinkedHashMap<>();

    private Storm(List<Move> moves) {
        setup = new GroupSetup(moves);
        size = setup.group().members().size();
        soundCount = size - setup.group().faults();
        runningCount = Math.min(
                size,
                soundCount + setup.setting(Lapsing.class).map(Lapsing::members).orElse(0));
        int all = moves.stream().anyMatch(move -> move instanceof Message lie && lie.sender() == Move.MALLORY)
                ? size + 1
                : size; // The stranger MALLORY, if there is one, is the extra node size + 1.
        Protocol<Quorum> protocol = QuorumProtocol.of(setup.group(), this::certificateOf, Subject::make);
        members = new ManualGroup<>(
                protocol.withSettings(protocol.settings() + roles(all)),
                all,
                Roles.honest()
                        .played(IntStream.rangeClosed(runningCount + 1, all).toArray()));
    }

    /** Plays the moves, lets all messages arrive, and checks the given rules (of G1 to G4) in the given order. */
    public static void demand(List<Move> moves, String... rules) {
        Storm storm = new Storm(moves);
        moves.forEach(storm::play);
        storm.members.deliverAll("G3.comes-to-rest", MESSAGES_MAX);
        Map<String, List<Deliver>> deliveries = new LinkedHashMap<>();
        for (int node = 1; node <= storm.soundCount; node++) {
            deliveries.put(Nodes.name(node), storm.members.told(node).ofType(Deliver.class));
        }
        new StormDeliveries(deliveries, storm.proposed).demand(rules);
        if (storm.proposed.isEmpty()) {
            Scene.demandBasics();
        }
    }

    private String roles(int all) {
        return QuorumWords.role("lapsing", IntStream.rangeClosed(soundCount + 1, runningCount))
                + QuorumWords.role("liars", IntStream.rangeClosed(runningCount + 1, size))
                + QuorumWords.role("stranger", IntStream.rangeClosed(size + 1, all));
    }

    private Certificate certificateOf(Address member) {
        int node = setup.group().members().indexOf(member) + 1;
        return (node > soundCount ? Credential.SHORT : Credential.USUAL).of(setup, node, node);
    }

    private void play(Move move) {
        List<ManualGroup.Envelope> waiting = members.waiting();
        switch (move) {
            case Arriving one
            when !waiting.isEmpty() && one.copy() -> members.deliverCopy(waiting.get(one.place() % waiting.size()));
            case Arriving one when !waiting.isEmpty() -> members.deliver(waiting.get(one.place() % waiting.size()));
            case Message one -> call(move, setup.node(one.to()), setup.node(one.sender()));
            case Revocation one -> call(move, setup.node(one.at()), setup.node(one.holder()));
            case Broadcasting one -> call(move, setup.node(one.at()), 0);
            case Waiting one -> call(move, setup.node(one.at()), 0);
            case Arriving _, Setting _, Series _ -> {}
        }
    }

    /** @param who the sender of a message, the holder of a revoked certificate, or 0 for any other move */
    private void call(Move move, int at, int who) {
        if (at > runningCount) {
            return;
        }
        Call call = setup.call(move).orElseThrow();
        switch (call) {
            case Broadcast broadcast -> propose(at, broadcast);
            case Arrival lie when who == Move.MALLORY -> members.tell(size + 1, at, fromStranger(lie.message()));
            case Arrival lie when who > runningCount -> members.tell(who, at, lie.message());
            case Revoke revoke
            when who > soundCount ->
                members.run(at, "revoke(" + revoke.serial() + ")", member -> member.revoke(revoke.serial()));
            case Wait wait when wait.until().isAfter(members.clock(at).instant()) -> members.setClock(at, wait.until());
            case Arrival _, Revoke _, Wait _ -> {}
        }
    }

    private void propose(int at, Broadcast call) {
        List<QuorumMessage> sent = members.call(at, QuorumWords.text(call), member -> member.broadcast(call.payload()))
                .messages(QuorumMessage.class);
        Demands.demand("B1.a-propose", !sent.isEmpty(), "a Propose from " + QuorumWords.text(call), "no message");
        if (at <= soundCount) {
            proposed.putIfAbsent(sent.get(0).slot(), call.payload());
        }
    }

    /** Gives the message a valid certificate of the stranger. */
    private QuorumMessage fromStranger(QuorumMessage lie) {
        Certificate good =
                Certificates.issue(setup.group().name(), Nodes.address(size + 1), size + 1, Certificates.USUAL_EXPIRY);
        return new QuorumMessage(lie.kind(), lie.slot(), lie.payload(), good);
    }
}
