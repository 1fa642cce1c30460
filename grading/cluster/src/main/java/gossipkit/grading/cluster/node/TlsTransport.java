package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.ClusterMismatch;
import gossipkit.grading.cluster.memberlist.IpAddress;
import gossipkit.grading.cluster.memberlist.Malformed;
import gossipkit.grading.cluster.memberlist.TlsFrame;
import gossipkit.grading.cluster.tls.HandshakeDiagnosis;
import gossipkit.grading.cluster.tls.MutualTls;
import gossipkit.grading.core.base.DaemonThread;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A node's transport over mutual TLS, compatible with Alertmanager: datagrams are {@link TlsFrame}s on a persistent
 * connection in each direction. Each connection has its own thread, so a slow member delays no other.
 */
final class TlsTransport implements Transport {

    /** Anybody can begin a handshake, so handshakes have their own limit and take no room from members. */
    static final int HANDSHAKES_MAX = 64;

    /** Incoming and outgoing connections are counted separately. */
    private static final int CONNECTIONS_MAX = 256;

    /** Alertmanager loses a datagram when it finds its connection closed, so this is long. */
    private static final int IDLE_MILLIS = (int) TimeUnit.MINUTES.toMillis(10);

    private final Address ownAddress;
    private final MutualTls tls;
    private final Traffic traffic;
    private final ServerSocket server;
    private final BoundedConnections handshakes = new BoundedConnections(HANDSHAKES_MAX);
    private final BoundedConnections members = new BoundedConnections(CONNECTIONS_MAX);
    private final Map<Address, TlsLink> linksByLastUse = new LinkedHashMap<>(16, 0.75f, true);

    /** @throws IOException if the port cannot be bound */
    TlsTransport(Address bind, MutualTls tls, Traffic traffic) throws IOException {
        this.ownAddress = bind;
        this.tls = tls;
        this.traffic = traffic;
        server = new ServerSocket(
                bind.port(), HANDSHAKES_MAX, IpAddress.socket(bind).getAddress());
    }

    @Override
    public void start(Inbound inbound) {
        new DaemonThread("node-tls", () -> acceptAll(inbound)).start();
    }

    private void acceptAll(Inbound inbound) {
        while (!server.isClosed()) {
            try {
                Socket connection = server.accept();
                handshakes.add(connection);
                handshakes.closeAfter(connection, PATIENCE_MILLIS);
                new DaemonThread("node-tls-in", () -> serve(connection, inbound)).start();
            } catch (IOException e) {
                // The port is closed, or the peer went away again.
            }
        }
    }

    private void serve(Socket connection, Inbound inbound) {
        try (connection) {
            Optional<Socket> secure = handshakeOrRefuse(connection, inbound);
            if (secure.isPresent()) {
                handshakes.remove(connection);
                members.add(connection);
                readFrames(connection, secure.get(), inbound);
            }
        } catch (Malformed e) {
            traffic.refuse(DropReason.MALFORMED);
        } catch (IOException e) {
            traffic.refuse(DropReason.BROKEN_OFF);
        } finally {
            handshakes.remove(connection);
            members.remove(connection);
        }
    }

    private Optional<Socket> handshakeOrRefuse(Socket connection, Inbound inbound) throws IOException {
        try {
            return Optional.of(shakeHands(connection));
        } catch (ClusterMismatch e) {
            inbound.mismatch(connection.getInetAddress(), e);
            drainBeforeClose(connection);
            return Optional.empty();
        }
    }

    /** Closing with unread bytes resets the connection, and the other side might never read why it was refused. */
    private static void drainBeforeClose(Socket connection) {
        try {
            connection.shutdownOutput();
            connection.getInputStream().readNBytes(TlsFrame.BYTES_MAX);
        } catch (IOException e) {
            // The peer has gone already, or its time for the handshake is over.
        }
    }

    private Socket shakeHands(Socket connection) throws IOException {
        byte[] first = connection.getInputStream().readNBytes(1);
        if (first.length == 1 && first[0] != HandshakeDiagnosis.FIRST_BYTE) {
            throw new ClusterMismatch(ClusterMismatch.Layer.TLS, HandshakeDiagnosis.USES_NO_TLS);
        }
        try {
            return tls.accept(connection, new ByteArrayInputStream(first));
        } catch (IOException e) {
            throw HandshakeDiagnosis.explain(e)
                    .<IOException>map(advice -> new ClusterMismatch(ClusterMismatch.Layer.TLS, advice))
                    .orElse(e);
        }
    }

    private void readFrames(Socket connection, Socket secure, Inbound inbound) throws IOException {
        secure.setSoTimeout(IDLE_MILLIS);
        Optional<TlsFrame> frame = TlsFrame.read(secure.getInputStream());
        while (frame.filter(TlsFrame::isPacket).isPresent()) {
            inbound.datagram(
                    sender(frame.get(), connection.getInetAddress()),
                    frame.get().datagram().toArray());
            frame = TlsFrame.read(secure.getInputStream());
        }
        if (frame.isPresent()) {
            members.closeAfter(connection, 3L * PATIENCE_MILLIS);
            inbound.stream(secure);
        }
    }

    /** The sender's address. A wildcard address in the frame is replaced with that of the connection. */
    private static Address sender(TlsFrame frame, InetAddress connectedFrom) throws Malformed {
        try {
            Address named = Address.parse(frame.sender());
            InetAddress host = IpAddress.socket(named).getAddress();
            if (host == null) {
                throw new Malformed("a frame without the IP address of its sender");
            }
            return new Address((host.isAnyLocalAddress() ? connectedFrom : host).getHostAddress(), named.port());
        } catch (IllegalArgumentException e) {
            throw new Malformed("a frame without the address of its sender");
        }
    }

    @Override
    public synchronized void send(Address to, byte... datagram) throws IOException {
        if (server.isClosed()) {
            throw new IOException("the node has ended");
        }
        linksByLastUse
                .computeIfAbsent(to, first -> new TlsLink(to, tls, traffic))
                .send(new TlsFrame(true, ownAddress.toString(), Bytes.of(datagram)));
        if (linksByLastUse.size() > CONNECTIONS_MAX) {
            linksByLastUse.remove(linksByLastUse.keySet().iterator().next()).close();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        server.close();
        handshakes.closeAll();
        members.closeAll();
        linksByLastUse.values().forEach(TlsLink::close);
    }
}
