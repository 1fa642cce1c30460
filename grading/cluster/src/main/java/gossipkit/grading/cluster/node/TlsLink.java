package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.IpAddress;
import gossipkit.grading.cluster.memberlist.TlsFrame;
import gossipkit.grading.cluster.tls.MutualTls;
import gossipkit.grading.core.base.DaemonThread;
import gossipkit.net.Address;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A persistent outgoing TLS connection to one member, with its own thread. Undeliverable frames are dropped. */
final class TlsLink {

    private static final int QUEUED_FRAMES_MAX = 64;

    private final Address to;
    private final MutualTls tls;
    private final Traffic traffic;
    private final BoundedConnections connecting = new BoundedConnections(1);
    private final BoundedConnections connected = new BoundedConnections(1);
    /** At most one thread, which ends after an idle minute. */
    private final ThreadPoolExecutor writer = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(QUEUED_FRAMES_MAX),
            work -> new DaemonThread("node-tls-out", work));

    /** Used only by the writer thread. */
    private Socket tlsSocket;

    TlsLink(Address to, MutualTls tls, Traffic traffic) {
        this.to = to;
        this.tls = tls;
        this.traffic = traffic;
    }

    /** @throws IOException if too many frames are waiting */
    void send(TlsFrame frame) throws IOException {
        try {
            writer.execute(() -> write(frame));
        } catch (RejectedExecutionException e) {
            // The member has stopped reading. Only closing the socket ends the blocked write.
            connected.closeAll();
            throw new IOException(to + " is too slow", e);
        }
    }

    private void write(TlsFrame frame) {
        try {
            if (!isOpen()) {
                tlsSocket = connect();
            }
            tlsSocket.getOutputStream().write(frame.bytes());
        } catch (IOException | IllegalArgumentException e) {
            tlsSocket = null;
            connecting.closeAll();
            connected.closeAll();
            // Each queued frame would wait as long, and be too old when it arrives.
            writer.getQueue().clear();
            traffic.refuse(DropReason.UNREACHABLE);
        }
    }

    /** Nothing comes back on this connection, so only a read shows that a member has closed it, or restarted. */
    private boolean isOpen() {
        try {
            return tlsSocket != null && tlsSocket.getInputStream().read() >= 0;
        } catch (SocketTimeoutException nothingHasCome) {
            return true;
        } catch (IOException broken) {
            return false;
        }
    }

    private Socket connect() throws IOException {
        Socket connection = new Socket();
        connecting.add(connection);
        connecting.closeAfter(connection, Transport.PATIENCE_MILLIS);
        connection.connect(IpAddress.socket(to));
        Socket opened = tls.connect(connection, to);
        connecting.remove(connection);
        connected.add(connection);
        opened.setSoTimeout(1); // The read in isOpen() waits only this millisecond.
        return opened;
    }

    void close() {
        writer.shutdownNow();
        connecting.closeAll();
        connected.closeAll();
    }
}
