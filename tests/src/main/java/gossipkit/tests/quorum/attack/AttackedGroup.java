package gossipkit.tests.quorum.attack;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.quorum.model.QuorumWords.role;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Group;
import gossipkit.quorum.Kind;
import gossipkit.quorum.Quorum;
import gossipkit.quorum.QuorumAction.Deliver;
import gossipkit.quorum.QuorumAction.Refuse;
import gossipkit.quorum.QuorumMessage;
import gossipkit.quorum.Slot;
import gossipkit.tests.Subject;
import gossipkit.tests.protocol.Actions;
import gossipkit.tests.protocol.ManualGroup;
import gossipkit.tests.protocol.ManualGroup.Envelope;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.protocol.Protocol;
import gossipkit.tests.protocol.Roles;
import gossipkit.tests.quorum.attack.Outcome.Broadcast;
import gossipkit.tests.quorum.history.Setting.Size;
import gossipkit.tests.quorum.model.Certificates;
import gossipkit.tests.quorum.model.History;
import gossipkit.tests.quorum.model.QuorumProtocol;
import gossipkit.tests.quorum.model.QuorumWords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The group in an {@link Attack}. Honest members run the subject; the script plays the liars and orders messages. */
final class AttackedGroup {

    static final String NAME = History.USUAL_GROUP;

    /** A correct group sends fewer than 3n² messages in a slot. A group that never stops sending is cut off at 30n². */
    private static final int MESSAGES_PER_PAIR_MAX = 30;

    private final Attack attack;
    private final ManualGroup<Quorum> members;
    private final RandomGenerator random;
    private final List<Broadcast> broadcasts = new ArrayList<>();
    private final List<Envelope> arrived = new ArrayList<>();

    AttackedGroup(Attack attack) {
        this.attack = attack;
        this.random = new SplittableRandom(Subject.seedFor("attack " + attack.text()));
        Group group = new Size(attack.size(), attack.faults()).usualGroup();
        Protocol<Quorum> protocol =
                QuorumProtocol.of(group, self -> certificate(group.members().indexOf(self) + 1, 0), Subject::make);
        members = new ManualGroup<>(
                protocol.withSettings(protocol.settings() + role("faulty", liars()) + role("strangers", strangers())),
                attack.size() + attack.strangers(),
                Roles.honest().played(IntStream.concat(liars(), strangers()).toArray()));
    }

    /** Returns a valid certificate of any node. Each edition has its own serial, and edition 0 is the usual one. */
    static Certificate certificate(int node, int edition) {
        return Certificates.issue(NAME, Nodes.address(node), 1_000L * edition + node, Certificates.USUAL_EXPIRY);
    }

    int size() {
        return attack.size();
    }

    int faults() {
        return attack.faults();
    }

    IntStream honest() {
        return IntStream.rangeClosed(1, size() - attack.liars());
    }

    IntStream liars() {
        return IntStream.rangeClosed(size() - attack.liars() + 1, size());
    }

    IntStream strangers() {
        return IntStream.rangeClosed(size() + 1, size() + attack.strangers());
    }

    Actions broadcast(int node, Bytes payload) {
        broadcasts.add(new Broadcast(Nodes.address(node), payload));
        return members.call(node, "broadcast(" + QuorumWords.text(payload) + ")", member -> member.broadcast(payload));
    }

    /** Broadcasts at or beyond the limits of the group. Deliveries are expected only if the member does not refuse. */
    void offer(int node, Bytes payload) {
        if (!broadcast(node, payload).ofType(Refuse.class).isEmpty()) {
            broadcasts.remove(broadcasts.size() - 1);
        }
    }

    /** Uses up a slot number with a broadcast that never arrives. No later slot may wait for it (rule D2). */
    void useNumber(int node, Bytes payload) {
        members.ask(node, "broadcast(" + QuorumWords.text(payload) + ")", member -> member.broadcast(payload));
    }

    void revoke(int node, Certificate certificate) {
        members.run(node, "revoke(" + certificate.serial() + ")", member -> member.revoke(certificate.serial()));
    }

    /** Delivers a faulty node's message at once. It is for the first slot (broadcast) of the node {@code origin}. */
    void lie(int from, int to, Kind kind, int origin, Bytes payload) {
        lie(from, to, kind, origin, payload, certificate(from, 0));
    }

    void lie(int from, int to, Kind kind, int origin, Bytes payload, Certificate shown) {
        members.tell(from, to, message(kind, origin, payload, shown));
    }

    /** Queues a faulty node's message for the origin's first slot, to arrive among those of honest members. */
    void lieLater(int from, int to, Kind kind, int origin, Bytes payload) {
        members.send(from, to, message(kind, origin, payload, certificate(from, 0)));
    }

    private static QuorumMessage message(Kind kind, int origin, Bytes payload, Certificate certificate) {
        return new QuorumMessage(kind, new Slot(Nodes.address(origin), 0), payload, certificate);
    }

    /** Lets all messages arrive, in random order. */
    void settle() {
        deliverAll(members::waiting);
    }

    /** Lets all messages arrive, lowest delay first. The function gets the receiver and the message. */
    void settle(ToLongBiFunction<Integer, QuorumMessage> delay) {
        deliverAll(() -> members.waiting().stream()
                .collect(Collectors.groupingBy(
                        envelope -> delay.applyAsLong(envelope.to(), (QuorumMessage) envelope.message()),
                        TreeMap::new,
                        Collectors.toList()))
                .firstEntry()
                .getValue());
    }

    /** @param mayComeNext the waiting messages from which the next one is drawn */
    private void deliverAll(Supplier<List<Envelope>> mayComeNext) {
        int limit = MESSAGES_PER_PAIR_MAX * size() * size();
        while (!members.waiting().isEmpty() && arrived.size() < limit) {
            List<Envelope> candidates = mayComeNext.get();
            Envelope next = candidates.get(random.nextInt(candidates.size()));
            arrived.add(next);
            members.deliver(next);
        }
        // A run that was stopped cannot show that a delivery never comes.
        boolean conclusive =
                members.waiting().isEmpty() || outcome().missing() + outcome().leftBehind() == 0;
        demand("G3.comes-to-rest", conclusive, "a group that comes to rest", "more than " + limit + " messages");
    }

    /** Each message that has arrived so far arrives once more. */
    void repeatAll() {
        arrived.forEach(members::deliverCopy);
    }

    int messages() {
        return arrived.size();
    }

    Outcome outcome() {
        Map<Address, List<Deliver>> deliveries = new LinkedHashMap<>();
        honest().forEach(node ->
                deliveries.put(Nodes.address(node), members.told(node).ofType(Deliver.class)));
        return new Outcome(broadcasts, deliveries);
    }
}
