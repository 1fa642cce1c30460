package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.Packet;
import gossipkit.grading.cluster.memberlist.Packet.Claim;
import gossipkit.grading.cluster.memberlist.Packet.Entry;
import gossipkit.grading.cluster.memberlist.Packet.Exchange;
import gossipkit.grading.cluster.memberlist.Packet.Sender;
import gossipkit.net.Address;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberUpdate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Translates messages between the protocol and memberlist. An Ack of memberlist does not say who answers, so this
 * remembers what was asked under which number.
 */
final class Bridge {

    /** More than a member can have open. */
    private static final int QUESTIONS_MAX = 1_000;

    private final MemberId self;
    private final Sender sender;
    private final Hearsay hearsay;
    private final Map<Long, Question> questions = new LinkedHashMap<>();
    private long lastNumber;

    /**
     * What was asked.
     *
     * @param seq the protocol's own number
     * @param target who is to answer
     * @param direct whether the target was asked, and not a relay
     */
    record Question(long seq, MemberId target, boolean direct, long askedNanos) {}

    /** A message, as the protocol gets it. */
    record Delivery(Address from, GossipMessage message) {}

    Bridge(MemberId self, Address address, Hearsay hearsay) {
        this.self = self;
        this.sender = new Sender(self.value(), address);
        this.hearsay = hearsay;
    }

    /**
     * What the protocol gets of a datagram. The claims in it go with its first message.
     *
     * @param source where it came from
     */
    List<Delivery> deliveries(Address source, List<Packet> packets) {
        List<MemberUpdate> claims = new ArrayList<>();
        packets.stream()
                .filter(Claim.class::isInstance)
                .forEach(packet -> hearsay.heard((Claim) packet).ifPresent(claims::add));
        List<Delivery> deliveries = new ArrayList<>();
        for (Packet packet : packets) {
            delivery(source, packet, deliveries.isEmpty() ? claims : List.of()).ifPresent(deliveries::add);
        }
        if (deliveries.isEmpty() && !claims.isEmpty()) {
            deliveries.add(new Delivery(source, new Gossip(claims)));
        }
        return deliveries;
    }

    private Optional<Delivery> delivery(Address source, Packet packet, List<MemberUpdate> claims) {
        return switch (packet) {
            case Packet.Ping ping -> {
                Address from = ping.sender().map(Sender::address).orElse(source);
                // After a restart with another name, somebody may still ask for the old one.
                boolean isForThisMember = ping.node().isEmpty() || ping.node().equals(self.value());
                Delivery delivery = new Delivery(from, new Ping(ping.seq(), asker(ping.sender(), from), claims));
                yield isForThisMember ? Optional.of(delivery) : Optional.empty();
            }
            case Packet.PingReq request
            when !request.node().isBlank() -> {
                Address from = request.sender().map(Sender::address).orElse(source);
                yield Optional.of(new Delivery(
                        from,
                        new PingReq(
                                request.seq(), asker(request.sender(), from), new MemberId(request.node()), claims)));
            }
            case Packet.Ack(long seq) ->
                question(seq).map(question -> new Delivery(source, new Ack(question.seq(), question.target(), claims)));
            case Packet.PingReq _, Packet.Nack _, Packet.Claim _, Packet.User _, Packet.Refusal _, Packet.Exchange _ ->
                Optional.empty();
        };
    }

    private MemberId asker(Optional<Sender> asker, Address from) {
        return new MemberId(asker.map(Sender::node)
                .filter(name -> !name.isBlank())
                .or(() -> hearsay.nameAt(from))
                .orElse(from.toString()));
    }

    /** What was asked under that number. */
    Optional<Question> question(long number) {
        return Optional.ofNullable(questions.get(number));
    }

    /** What goes to an address in place of a message of the protocol; nothing if it would say nothing there. */
    List<Packet> packets(Address to, GossipMessage message, long nowNanos) {
        List<Packet> packets = new ArrayList<>();
        switch (message) {
            case Ping ping -> {
                String target = hearsay.nameAt(to).orElse("");
                long number = ask(ping.seq(), new MemberId(target.isEmpty() ? to.toString() : target), true, nowNanos);
                packets.add(new Packet.Ping(number, target, Optional.of(sender)));
            }
            case PingReq request -> {
                Optional<Address> target = hearsay.addressOf(request.target().value());
                target.ifPresent(where -> packets.add(new Packet.PingReq(
                        ask(request.seq(), request.target(), false, nowNanos),
                        request.target().value(),
                        where,
                        false,
                        Optional.of(sender))));
            }
            case Ack ack -> packets.add(new Packet.Ack(ack.seq()));
            case Gossip _, SyncRequest _, Sync _ -> {}
        }
        message.updates().forEach(update -> hearsay.told(update).ifPresent(packets::add));
        return packets;
    }

    private long ask(long seq, MemberId target, boolean direct, long nowNanos) {
        lastNumber = lastNumber + 1 & 0xffff_ffffL;
        questions.put(lastNumber, new Question(seq, target, direct, nowNanos));
        if (questions.size() > QUESTIONS_MAX) {
            questions.remove(questions.keySet().iterator().next());
        }
        return lastNumber;
    }

    /** The claims of an exchange. */
    List<MemberUpdate> claims(Exchange exchange) {
        return exchange.members().stream()
                .flatMap(entry -> hearsay.heard(entry).stream())
                .toList();
    }

    /** An exchange with those claims. */
    Exchange exchange(List<MemberUpdate> claims, boolean join, Application application) {
        List<Entry> entries =
                claims.stream().flatMap(claim -> hearsay.entry(claim).stream()).toList();
        return new Exchange(entries, join, application.state());
    }
}
