package gossipkit.grading.cluster.node;

import java.io.IOException;
import java.net.Socket;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A bounded set of a node's open sockets. A new one closes the oldest, so idle peers cannot keep others out. */
final class BoundedConnections {

    private final int limit;
    private final Set<Socket> open = new LinkedHashSet<>();

    BoundedConnections(int limit) {
        this.limit = limit;
    }

    /** @param connection the raw TCP socket, because closing a TLS socket can block on the peer */
    synchronized void add(Socket connection) {
        open.add(connection);
        if (open.size() > limit) {
            close(open.iterator().next());
        }
    }

    /** Forgets a connection without closing it. */
    synchronized void remove(Socket connection) {
        open.remove(connection);
    }

    /**
     * Closes a connection after the delay, unless it was removed. A read timeout would not stop a peer that sends byte
     * by byte.
     */
    void closeAfter(Socket connection, long millis) {
        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> close(connection));
    }

    synchronized void closeAll() {
        List.copyOf(open).forEach(this::close);
    }

    /** Closes a connection, unless it was removed. */
    synchronized void close(Socket connection) {
        try {
            if (open.remove(connection)) {
                connection.close();
            }
        } catch (IOException e) {
            // The socket is released all the same, and nothing more was to be sent.
        }
    }
}
