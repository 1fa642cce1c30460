package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.Mismatch;
import gossipkit.net.Address;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

/** A node's port. It carries datagrams and accepts streams, and knows nothing of what is in them. */
interface Transport extends Closeable {

    /** How long another member may keep this one waiting. */
    int PATIENCE_MILLIS = 5_000;

    /** Hears what comes in, on any of the transport's threads. */
    interface Inbound {

        void datagram(Address from, byte... bytes);

        /** Answers the stream, and closes it. This waits for the other member. */
        void stream(Socket stream);

        /** That sender does not belong to this cluster. */
        void mismatch(InetAddress sender, Mismatch why);
    }

    /** Begins to listen. */
    void start(Inbound inbound);

    /** Never waits for the receiver. */
    void send(Address to, byte... datagram) throws IOException;
}
