package gossipkit.grading.cluster.memberlist;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/** Addresses as bytes, and as Java's sockets know them. Nothing here asks for names. */
public final class IpAddress {

    private static final int PORT_MAX = 0xffff;

    private IpAddress() {}

    /** The four or sixteen bytes of an address of numbers. */
    static Bytes bytes(Address address) {
        return Bytes.of(socket(address).getAddress().getAddress());
    }

    static Address of(byte[] bytes, long port) throws Malformed {
        try {
            if (port < 1 || port > PORT_MAX) {
                throw new Malformed("no port: " + port);
            }
            return new Address(InetAddress.getByAddress(bytes).getHostAddress(), (int) port);
        } catch (UnknownHostException e) {
            throw new Malformed("an address of " + bytes.length + " bytes", e);
        }
    }

    /** The address of a socket. */
    public static Address of(InetSocketAddress socket) {
        return new Address(socket.getAddress().getHostAddress(), socket.getPort());
    }

    /** @throws IllegalArgumentException if the host is a name, not numbers */
    public static InetSocketAddress socket(Address address) {
        String host = address.host();
        // A name would be looked up, and the answer could change.
        if (!host.contains(":") && !host.matches("[0-9.]+")) {
            throw new IllegalArgumentException("not an IP address: " + host);
        }
        return new InetSocketAddress(host, address.port());
    }
}
