package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.ClusterMismatch;
import gossipkit.grading.cluster.memberlist.IpAddress;
import gossipkit.grading.cluster.memberlist.Malformed;
import gossipkit.grading.cluster.memberlist.Packet;
import gossipkit.grading.cluster.memberlist.Packet.Exchange;
import gossipkit.grading.cluster.memberlist.PacketReader;
import gossipkit.grading.cluster.memberlist.PacketWriter;
import gossipkit.grading.core.base.DaemonThread;
import gossipkit.net.Address;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Reads and writes the messages that a {@link Transport} carries, with limits on what goes in and out. */
final class Network implements Transport.Inbound, AutoCloseable {

    private static final int OUT_PER_SECOND = 50;
    private static final int OUT_BURST = 200;
    private static final int STREAMS_MAX = 8;
    private static final int STREAMS_WAITING_MAX = 64;

    private final Receiver receiver;
    private final Traffic traffic;
    private final PacketReader reader;
    private final PacketWriter writer;
    private final ExchangeClient client;
    private final Transport transport;
    private final ExecutorService streamThreads;
    private final InboundLimit in = new InboundLimit();
    private final RateLimit out = new RateLimit(OUT_PER_SECOND, OUT_BURST, System.nanoTime());
    private volatile Set<Address> cut = Set.of();

    /** Hears what comes in, on the threads of the sockets. */
    interface Receiver {

        /** The messages of a datagram. */
        void receive(Address from, List<Packet> packets);

        /**
         * A message over a stream.
         *
         * @return the answer; nothing if there is none
         */
        Optional<Packet> answer(Address from, Packet packet);

        /** A message was dropped because of its label, its key or TLS. */
        void mismatch(String host, ClusterMismatch why);
    }

    /**
     * Takes the port, but does not listen yet.
     *
     * @throws IOException if it cannot be had
     */
    Network(NodeSettings settings, Traffic traffic, Receiver receiver) throws IOException {
        this.receiver = receiver;
        this.traffic = traffic;
        reader = new PacketReader(settings.envelope());
        writer = new PacketWriter(settings.envelope());
        client = new ExchangeClient(
                settings.envelope(), settings.tls(), traffic, Duration.ofMillis(Transport.PATIENCE_MILLIS));
        streamThreads = new ThreadPoolExecutor(
                STREAMS_MAX,
                STREAMS_MAX,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(STREAMS_WAITING_MAX),
                work -> new DaemonThread("node-stream", work));
        transport = settings.tls().isPresent()
                ? new TlsTransport(settings.address(), settings.tls().get(), traffic)
                : new PlainTransport(settings.address(), traffic, streamThreads);
    }

    void start() {
        transport.start(this);
    }

    /** From now on nothing goes to those or comes from them, as if the network were broken. */
    void cut(Set<Address> others) {
        cut = Set.copyOf(others);
    }

    @Override
    public void datagram(Address from, byte... bytes) {
        if (cut.contains(from)) {
            traffic.refuse(DropReason.CUT);
        } else if (!in.allows(from, System.nanoTime())) {
            traffic.refuse(DropReason.LIMITED_IN);
        } else {
            read(from, bytes);
        }
    }

    private void read(Address from, byte... datagram) {
        try {
            List<Packet> packets = reader.datagram(datagram);
            packets.forEach(traffic::receive);
            receiver.receive(from, packets);
        } catch (ClusterMismatch e) {
            mismatch(IpAddress.socket(from).getAddress(), e);
        } catch (Malformed e) {
            traffic.refuse(DropReason.MALFORMED);
        }
    }

    /** Sends them in as few datagrams as possible, unless there were too many in the last seconds. */
    void send(Address to, List<Packet> packets) {
        if (cut.contains(to)) {
            traffic.refuse(DropReason.CUT);
            return;
        }
        for (byte[] datagram : writer.datagrams(packets)) {
            if (!out.allows(System.nanoTime())) {
                traffic.refuse(DropReason.LIMITED_OUT);
                return;
            }
            try {
                transport.send(to, datagram);
            } catch (IOException | IllegalArgumentException e) {
                traffic.refuse(DropReason.UNREACHABLE);
                return;
            }
        }
        packets.forEach(traffic::send);
    }

    @Override
    public void stream(Socket stream) {
        try (stream) {
            stream.setSoTimeout(Transport.PATIENCE_MILLIS);
            Optional<Packet> answer = answer(stream);
            if (answer.isPresent()) {
                stream.getOutputStream().write(writer.reply(answer.get()));
                traffic.send(answer.get());
            }
        } catch (Malformed e) {
            traffic.refuse(DropReason.MALFORMED);
        } catch (IOException e) {
            traffic.refuse(DropReason.BROKEN_OFF);
        }
    }

    private Optional<Packet> answer(Socket stream) throws IOException {
        Address from = IpAddress.of((InetSocketAddress) stream.getRemoteSocketAddress());
        try {
            // Buffered, because closing with unread bytes resets the connection, and that can lose an error reply.
            Optional<Packet> packet = reader.request(new BufferedInputStream(stream.getInputStream()))
                    .filter(one -> !isCut(one));
            packet.ifPresent(traffic::receive);
            return packet.flatMap(one -> receiver.answer(from, one));
        } catch (ClusterMismatch e) {
            mismatch(stream.getInetAddress(), e);
            // Like memberlist: another cluster gets no answer, a member with the wrong key gets an error.
            return e.layer() == ClusterMismatch.Layer.KEY
                    ? Optional.of(new Packet.Refusal("the encryption keys differ"))
                    : Optional.empty();
        }
    }

    @Override
    public void mismatch(InetAddress sender, ClusterMismatch why) {
        traffic.refuse(
                why.layer() == ClusterMismatch.Layer.TLS ? DropReason.TLS_MISMATCH : DropReason.WRONG_LABEL_OR_KEY);
        receiver.mismatch(sender.getHostAddress(), why);
    }

    /** Who does not get an Ack tries it over a stream, too. */
    private boolean isCut(Packet packet) {
        return packet instanceof Packet.Ping ping
                && ping.sender().filter(asker -> cut.contains(asker.address())).isPresent();
    }

    /** Tells another member all that, and brings its answer; or an {@link IOException}, with the reason. */
    CompletableFuture<Exchange> exchange(Address to, Exchange mine) {
        if (cut.contains(to)) {
            return CompletableFuture.failedFuture(new IOException("the link is cut. Type heal to restore it."));
        }
        CompletableFuture<Exchange> answer = new CompletableFuture<>();
        Runnable work = () -> {
            try {
                answer.complete(client.exchange(to, mine));
            } catch (IOException | RuntimeException e) {
                answer.completeExceptionally(e);
            }
        };
        try {
            streamThreads.execute(work);
        } catch (RejectedExecutionException e) {
            answer.completeExceptionally(new IOException("this node has too many open connections.", e));
        }
        return answer;
    }

    @Override
    public void close() {
        streamThreads.shutdown();
        try {
            transport.close();
        } catch (IOException e) {
            throw new UncheckedIOException("a port cannot be given back", e);
        }
    }
}
