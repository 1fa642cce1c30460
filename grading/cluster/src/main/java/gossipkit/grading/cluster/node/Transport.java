package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.ClusterMismatch;
import gossipkit.net.Address;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

/** A node's network port. It carries datagrams and accepts streams, and does not look at their content. */
interface Transport extends Closeable {

    /** How long another member may keep this one waiting. */
    int PATIENCE_MILLIS = 5_000;

    /** Receives incoming traffic, on any of the transport's threads. */
    interface Inbound {

        void datagram(Address from, byte... bytes);

        /** Answers the stream, and closes it. This blocks while waiting for the other member. */
        void stream(Socket stream);

        void mismatch(InetAddress sender, ClusterMismatch why);
    }

    void start(Inbound inbound);

    /** Never waits for the receiver. */
    void send(Address to, byte... datagram) throws IOException;
}
