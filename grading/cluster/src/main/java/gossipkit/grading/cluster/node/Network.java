package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.Encryption;
import gossipkit.grading.cluster.memberlist.IpAddress;
import gossipkit.grading.cluster.memberlist.Malformed;
import gossipkit.grading.cluster.memberlist.Packet;
import gossipkit.grading.cluster.memberlist.Packet.Exchange;
import gossipkit.grading.cluster.memberlist.PacketReader;
import gossipkit.grading.cluster.memberlist.PacketWriter;
import gossipkit.net.Address;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A port for datagrams and the same one for streams, with limits on what goes in and out. */
final class Network implements AutoCloseable {

    /** What a cluster of a thousand members sends each of them. */
    private static final int IN_PER_SECOND = 1_000;

    private static final int IN_PER_SECOND_OF_PEER = 100;
    private static final int OUT_PER_SECOND = 50;
    private static final int OUT_BURST = 200;
    private static final int PEERS_MAX = 1_000;
    private static final int STREAMS_MAX = 8;
    private static final int STREAMS_WAITING_MAX = 64;
    private static final int DATAGRAM_BYTES_MAX = 1 << 16;
    private static final int PATIENCE_MILLIS = 5_000;

    private final Receiver receiver;
    private final Traffic traffic;
    private final PacketReader reader;
    private final PacketWriter writer;
    private final DatagramSocket datagrams;
    private final ServerSocket streams;
    private final ExecutorService streamThreads;
    private final RateLimit in = new RateLimit(IN_PER_SECOND, 2.0 * IN_PER_SECOND, System.nanoTime());
    private final RateLimit out = new RateLimit(OUT_PER_SECOND, OUT_BURST, System.nanoTime());
    private final Map<Address, RateLimit> byPeer = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Address, RateLimit> eldest) {
            return size() > PEERS_MAX;
        }
    };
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
    }

    /**
     * Takes the port, but does not listen yet.
     *
     * @throws IOException if it cannot be had
     */
    Network(Address bind, Optional<Encryption> encryption, Traffic traffic, Receiver receiver) throws IOException {
        this.receiver = receiver;
        this.traffic = traffic;
        reader = new PacketReader(encryption);
        writer = new PacketWriter(encryption);
        InetSocketAddress socket = IpAddress.socket(bind);
        datagrams = new DatagramSocket(socket);
        try {
            streams = new ServerSocket(bind.port(), STREAMS_WAITING_MAX, socket.getAddress());
        } catch (IOException e) {
            datagrams.close();
            throw e;
        }
        streamThreads = new ThreadPoolExecutor(
                STREAMS_MAX,
                STREAMS_MAX,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(STREAMS_WAITING_MAX),
                work -> daemon("stream", work));
    }

    void start() {
        daemon("datagrams", this::readDatagrams).start();
        daemon("streams", this::acceptStreams).start();
    }

    private static Thread daemon(String name, Runnable work) {
        Thread thread = new Thread(work, "node-" + name);
        thread.setDaemon(true);
        return thread;
    }

    /** From now on nothing goes to those or comes from them, as if the network were broken. */
    void cut(Set<Address> others) {
        cut = Set.copyOf(others);
    }

    private void readDatagrams() {
        DatagramPacket datagram = new DatagramPacket(new byte[DATAGRAM_BYTES_MAX], DATAGRAM_BYTES_MAX);
        while (!datagrams.isClosed()) {
            try {
                datagram.setLength(DATAGRAM_BYTES_MAX);
                datagrams.receive(datagram);
                read(datagram);
            } catch (Malformed | IllegalArgumentException e) {
                // The second: somebody claims to send from port 0.
                traffic.refuse("malformed");
            } catch (IOException e) {
                // Closed, or a message that an earlier one of ours found nobody: both are no concern of the next one.
            }
        }
    }

    private void read(DatagramPacket datagram) throws Malformed {
        Address from = IpAddress.of((InetSocketAddress) datagram.getSocketAddress());
        if (cut.contains(from)) {
            traffic.refuse("cut");
        } else if (!mayCome(from)) {
            traffic.refuse("limited in");
        } else {
            List<Packet> packets = reader.datagram(Arrays.copyOf(datagram.getData(), datagram.getLength()));
            packets.forEach(traffic::receive);
            receiver.receive(from, packets);
        }
    }

    private boolean mayCome(Address peer) {
        long now = System.nanoTime();
        return byPeer.computeIfAbsent(
                                peer, fresh -> new RateLimit(IN_PER_SECOND_OF_PEER, 2.0 * IN_PER_SECOND_OF_PEER, now))
                        .allows(now)
                && in.allows(now);
    }

    /** Sends them in as few datagrams as possible, unless there were too many in the last seconds. */
    void send(Address to, List<Packet> packets) {
        if (cut.contains(to)) {
            traffic.refuse("cut");
            return;
        }
        for (byte[] datagram : writer.datagrams(packets)) {
            if (!out.allows(System.nanoTime())) {
                traffic.refuse("limited out");
                return;
            }
            try {
                datagrams.send(new DatagramPacket(datagram, datagram.length, IpAddress.socket(to)));
            } catch (IOException | IllegalArgumentException e) {
                traffic.refuse("unreachable");
                return;
            }
        }
        packets.forEach(traffic::send);
    }

    private void acceptStreams() {
        while (!streams.isClosed()) {
            try {
                begin(streams.accept());
            } catch (IOException e) {
                // Closed, or somebody who went away again.
            }
        }
    }

    private void begin(Socket stream) throws IOException {
        try {
            streamThreads.execute(() -> serve(stream));
        } catch (RejectedExecutionException e) {
            traffic.refuse("limited in");
            stream.close();
        }
    }

    private void serve(Socket stream) {
        try (stream) {
            stream.setSoTimeout(PATIENCE_MILLIS);
            Address from = IpAddress.of((InetSocketAddress) stream.getRemoteSocketAddress());
            Optional<Packet> packet = reader.stream(stream.getInputStream()).filter(one -> !isCut(one));
            packet.ifPresent(traffic::receive);
            Optional<Packet> answer = packet.flatMap(one -> receiver.answer(from, one));
            if (answer.isPresent()) {
                stream.getOutputStream().write(writer.stream(answer.get()));
                traffic.send(answer.get());
            }
        } catch (Malformed e) {
            traffic.refuse("malformed");
        } catch (IOException e) {
            traffic.refuse("broken off");
        }
    }

    /** Who does not get an Ack tries it over a stream, too. */
    private boolean isCut(Packet packet) {
        return packet instanceof Packet.Ping ping
                && ping.sender().filter(asker -> cut.contains(asker.address())).isPresent();
    }

    /** Tells another member all that, and brings its answer; or an {@link IOException}, with the reason. */
    CompletableFuture<Exchange> exchange(Address to, Exchange mine) {
        CompletableFuture<Exchange> answer = new CompletableFuture<>();
        Runnable work = () -> {
            try {
                answer.complete(exchanged(to, mine));
            } catch (IOException | RuntimeException e) {
                answer.completeExceptionally(e);
            }
        };
        try {
            streamThreads.execute(work);
        } catch (RejectedExecutionException e) {
            answer.completeExceptionally(new IOException("too many streams are open", e));
        }
        return answer;
    }

    private Exchange exchanged(Address to, Exchange mine) throws IOException {
        if (cut.contains(to)) {
            throw new IOException("cut");
        }
        try (Socket stream = new Socket()) {
            stream.setSoTimeout(PATIENCE_MILLIS);
            stream.connect(IpAddress.socket(to), PATIENCE_MILLIS);
            stream.getOutputStream().write(writer.stream(mine));
            traffic.send(mine);
            Optional<Packet> answer = reader.stream(stream.getInputStream());
            if (answer.isPresent() && answer.get() instanceof Exchange exchange) {
                traffic.receive(exchange);
                return exchange;
            }
            throw new IOException(
                    answer.isPresent() && answer.get() instanceof Packet.Refusal refusal
                            ? "it refuses: " + refusal.reason()
                            : "it gave no answer");
        }
    }

    @Override
    public void close() {
        datagrams.close();
        streamThreads.shutdown();
        try {
            streams.close();
        } catch (IOException e) {
            throw new UncheckedIOException("a port cannot be given back", e);
        }
    }
}
