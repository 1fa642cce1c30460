package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.IpAddress;
import gossipkit.grading.core.base.DaemonThread;
import gossipkit.net.Address;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** A node's transport without TLS: datagrams over UDP, and streams over TCP on the same port. */
final class PlainTransport implements Transport {

    private static final int BACKLOG = 64;
    private static final int DATAGRAM_BYTES_MAX = 1 << 16;

    private final Traffic traffic;
    private final Executor streamThreads;
    private final DatagramSocket datagrams;
    private final ServerSocket streams;

    /** @throws IOException if the port cannot be bound */
    PlainTransport(Address bind, Traffic traffic, Executor streamThreads) throws IOException {
        this.traffic = traffic;
        this.streamThreads = streamThreads;
        InetSocketAddress socket = IpAddress.socket(bind);
        datagrams = new DatagramSocket(socket);
        try {
            streams = new ServerSocket(bind.port(), BACKLOG, socket.getAddress());
        } catch (IOException e) {
            datagrams.close();
            throw e;
        }
    }

    @Override
    public void start(Inbound inbound) {
        new DaemonThread("node-datagrams", () -> readDatagrams(inbound)).start();
        new DaemonThread("node-streams", () -> acceptStreams(inbound)).start();
    }

    private void readDatagrams(Inbound inbound) {
        DatagramPacket datagram = new DatagramPacket(new byte[DATAGRAM_BYTES_MAX], DATAGRAM_BYTES_MAX);
        while (!datagrams.isClosed()) {
            try {
                datagram.setLength(DATAGRAM_BYTES_MAX);
                datagrams.receive(datagram);
                Address from = IpAddress.of((InetSocketAddress) datagram.getSocketAddress());
                inbound.datagram(from, Arrays.copyOf(datagram.getData(), datagram.getLength()));
            } catch (IllegalArgumentException fromPortZero) {
                traffic.refuse(DropReason.MALFORMED);
            } catch (IOException e) {
                // The socket is closed, or an earlier send was undeliverable. Neither affects the next datagram.
            }
        }
    }

    private void acceptStreams(Inbound inbound) {
        while (!streams.isClosed()) {
            try {
                handOverToThread(streams.accept(), inbound);
            } catch (IOException e) {
                // The port is closed, or the peer went away again.
            }
        }
    }

    private void handOverToThread(Socket stream, Inbound inbound) throws IOException {
        try {
            streamThreads.execute(() -> inbound.stream(stream));
        } catch (RejectedExecutionException e) {
            traffic.refuse(DropReason.LIMITED_IN);
            stream.close();
        }
    }

    @Override
    public void send(Address to, byte... datagram) throws IOException {
        datagrams.send(new DatagramPacket(datagram, datagram.length, IpAddress.socket(to)));
    }

    @Override
    public void close() throws IOException {
        datagrams.close();
        streams.close();
    }
}
