package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.ClusterMismatch;
import gossipkit.grading.cluster.memberlist.Packet;
import gossipkit.grading.cluster.memberlist.Packet.Exchange;
import gossipkit.grading.cluster.node.Bridge.Delivery;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MembershipProtocol;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Calls the protocol, and does what it asks for. All of it happens on the {@link Loop}. */
final class MemberHost {

    /** Others pass it on. */
    private static final int FAREWELLS_MAX = 20;

    private final NodeSettings settings;
    private final Node.Listener listener;
    private final Traffic traffic = new Traffic();
    private final Application application = new Application();
    private final Loop loop;
    private final Hearsay hearsay;
    private final Bridge bridge;
    private final Network network;
    private final GuardedProtocol protocol;
    private final NodeTrace trace;
    private final PeerWarnings warnings;
    /** Who asked to be told if another member does not answer, and under which number. */
    private final Map<Long, Address> promisedNacks = new HashMap<>();

    private volatile View view;

    /** @throws IOException if its port cannot be had */
    MemberHost(NodeSettings settings, Node.Listener listener, Loop loop) throws IOException {
        this.settings = settings;
        this.listener = listener;
        this.loop = loop;
        warnings = new PeerWarnings(listener::told);
        protocol = new GuardedProtocol(settings.name().value(), listener::failed);
        hearsay = new Hearsay(settings.name().value(), settings.address(), application::versions);
        bridge = new Bridge(settings.name(), settings.address(), hearsay);
        network = new Network(settings, traffic, new Incoming());
        trace = new NodeTrace(settings, hearsay);
        view = new View(settings.name(), List.of());
    }

    /** Makes the protocol: before that, nothing else may be done. */
    void make(Supplier<MembershipProtocol> made) {
        protocol.make(made);
        look();
    }

    /** Calls the protocol, and does what it asks for. */
    void act(String call, Function<MembershipProtocol, List<GossipAction>> made) {
        trace.called(call);
        List<GossipAction> actions = protocol.actions(call, made);
        look();
        carryOut(actions, Optional.empty(), Optional.empty());
    }

    /**
     * @param source who said what led to these actions; empty if nobody did
     * @param stream where somebody waits for an answer, beside all other addresses
     * @return that answer
     */
    private Optional<Packet> carryOut(List<GossipAction> actions, Optional<String> source, Optional<Address> stream) {
        Optional<Packet> answer = Optional.empty();
        for (GossipAction action : actions) {
            switch (action) {
                case Send send when stream.filter(send.to()::equals).isPresent() -> answer = answer(send.message());
                case Send send -> send(send.to(), send.message());
                case ScheduleTimer timer ->
                    loop.after(
                            timer.delay(),
                            () -> act(
                                    "handleTimer(\"" + timer.name() + "\")",
                                    member -> member.handleTimer(timer.name())));
                case MembershipChange change -> {
                    trace.told(change);
                    listener.changed(Change.of(Instant.now(), change, source));
                }
            }
        }
        return answer;
    }

    private Optional<Packet> answer(GossipMessage message) {
        return switch (message) {
            case Sync sync -> Optional.of(bridge.exchange(sync.updates(), false, application));
            case Ack ack -> Optional.of(new Packet.Ack(ack.seq()));
            case Ping _, PingReq _, Gossip _, SyncRequest _ -> Optional.empty();
        };
    }

    private void send(Address to, GossipMessage message) {
        trace.sent(to, message);
        if (message instanceof SyncRequest request) {
            exchange(to, request);
            return;
        }
        if (message instanceof Ack ack) {
            promisedNacks.remove(ack.seq(), to);
        }
        List<Packet> packets = bridge.packets(to, message, System.nanoTime());
        long said = packets.stream().filter(Packet.Claim.class::isInstance).count();
        for (long held = said; held < message.updates().size(); held++) {
            traffic.refuse(DropReason.HELD_BACK);
        }
        if (!packets.isEmpty()) {
            network.send(to, packets);
        }
    }

    /** Whoever does not know yet what the others run asks first, and says nothing of itself: else they refuse it. */
    private void exchange(Address to, SyncRequest request) {
        CompletableFuture<Void> known = application.isKnown()
                ? CompletableFuture.completedFuture(null)
                : network.exchange(to, new Exchange(List.of(), false, Bytes.of()))
                        .thenAcceptAsync(application::learn, loop);
        known.thenComposeAsync(
                        ready -> network.exchange(to, bridge.exchange(request.updates(), true, application)), loop)
                .whenCompleteAsync(
                        (answer, thrown) -> {
                            if (thrown == null) {
                                warnings.exchangeWorked(to);
                                receive(to, answer);
                            } else {
                                warnings.exchangeFailed(to, thrown);
                            }
                        },
                        loop);
    }

    private void receive(Address from, Exchange answer) {
        application.learn(answer);
        warnOfNamesake(answer);
        deliver(new Delivery(from, new Sync(bridge.claims(answer))), Optional.empty());
    }

    private void warnOfNamesake(Exchange heard) {
        hearsay.namesakeIn(heard).ifPresent(other -> warnings.namesake(settings.name(), other));
    }

    private Optional<Packet> deliver(Delivery delivery, Optional<Address> stream) {
        trace.arrived(delivery);
        GossipMessage message = delivery.message();
        List<GossipAction> actions = protocol.actions(
                "handleMessage(" + message.getClass().getSimpleName() + ")",
                member -> member.handleMessage(delivery.from(), message));
        String source = hearsay.nameAt(delivery.from()).orElse(delivery.from().toString());
        if (!message.updates().isEmpty()) {
            lookAfter(message, source);
        }
        return carryOut(actions, Optional.of(source), stream);
    }

    /** Only claims change a view. Whoever raises its incarnation over one about itself has refuted that. */
    private void lookAfter(GossipMessage message, String source) {
        long before = incarnation();
        look();
        message.updates().stream()
                .filter(claim -> claim.id().equals(settings.name()) && incarnation() > before)
                .findFirst()
                .ifPresent(claim -> {
                    traffic.refute();
                    listener.told(claim.id() + ": refuted, " + source + " said " + claim.state());
                });
    }

    private long incarnation() {
        return view.member(settings.name()).map(Member::incarnation).orElse(0L);
    }

    private void look() {
        protocol.members().ifPresent(members -> view = new View(settings.name(), members));
    }

    /** What comes in, handed over to the thread of the protocol. */
    private final class Incoming implements Network.Receiver {

        @Override
        public void receive(Address from, List<Packet> packets) {
            long nowNanos = System.nanoTime();
            loop.execute(() -> {
                for (Packet packet : packets) {
                    switch (packet) {
                        case Packet.Ack ack ->
                            bridge.question(ack.seq())
                                    .filter(Bridge.Question::direct)
                                    .ifPresent(question -> traffic.answer(nowNanos - question.askedNanos()));
                        case Packet.PingReq request
                        when request.nack() ->
                            promiseNack(
                                    request.sender().map(Packet.Sender::address).orElse(from), request.seq());
                        case Packet.Ping _,
                                Packet.PingReq _,
                                Packet.Nack _,
                                Packet.Claim _,
                                Packet.User _,
                                Packet.Refusal _,
                                Packet.Exchange _ -> {}
                    }
                }
                bridge.deliveries(from, packets).forEach(delivery -> deliver(delivery, Optional.empty()));
            });
        }

        @Override
        public Optional<Packet> answer(Address from, Packet packet) {
            return loop.ask(() -> answered(from, packet));
        }

        @Override
        public void mismatch(String host, ClusterMismatch why) {
            loop.execute(() -> warnings.mismatch(host, why));
        }

        private Optional<Packet> answered(Address from, Packet packet) {
            if (packet instanceof Exchange exchange) {
                application.learn(exchange);
                warnOfNamesake(exchange);
                SyncRequest request = new SyncRequest(new MemberId(from.toString()), bridge.claims(exchange));
                // Silence would look like a wrong label to the other member.
                return deliver(new Delivery(from, request), Optional.of(from))
                        .or(() -> Optional.of(new Packet.Refusal("its class did not answer the SyncRequest")));
            }
            Optional<Packet> answer = Optional.empty();
            for (Delivery delivery : bridge.deliveries(from, List.of(packet))) {
                answer = deliver(
                        delivery.message() instanceof Ping ? new Delivery(from, delivery.message()) : delivery,
                        Optional.of(from));
            }
            return answer;
        }
    }

    private void promiseNack(Address requester, long seq) {
        promisedNacks.put(seq, requester);
        loop.after(settings.protocol().probeTimeout(), () -> {
            if (promisedNacks.remove(seq, requester)) {
                network.send(requester, List.of(new Packet.Nack(seq)));
            }
        });
    }

    /**
     * Tells the others that this member leaves, if their application wants to know. Suspects hear it too: that nobody had
     * an Ack of theirs does not mean that they are gone.
     */
    void announceFarewell() {
        application
                .leaving(settings.name().value())
                .ifPresent(farewell -> view.members().stream()
                        .filter(member -> !member.id().equals(settings.name()))
                        .filter(member -> member.state().compareTo(MemberState.SUSPECT) <= 0)
                        .limit(FAREWELLS_MAX)
                        .forEach(member -> network.send(member.address(), List.of(farewell))));
    }

    /** Forgets what was heard of members that the protocol has forgotten. */
    void forget() {
        hearsay.keepOnly(
                view.members().stream().map(member -> member.id().value()).collect(Collectors.toSet()));
    }

    GuardedProtocol protocol() {
        return protocol;
    }

    Network network() {
        return network;
    }

    Traffic traffic() {
        return traffic;
    }

    NodeTrace trace() {
        return trace;
    }

    View view() {
        return view;
    }
}
