package gossipkit.net;

import java.util.Objects;

/**
 * Where a member receives messages. It is a plain value: host names are never looked up.
 *
 * @param host a host name or an IP address, IPv6 without brackets; not blank
 * @param port 1 to 65535
 */
public record Address(String host, int port) {

    private static final int PORT_MAX = 65_535;

    /**
     * @throws NullPointerException if {@code host} is null
     * @throws IllegalArgumentException if {@code host} is blank or contains a bracket, or {@code port} is out of range
     */
    public Address {
        Objects.requireNonNull(host, "host");
        if (host.isBlank() || host.indexOf('[') >= 0 || host.indexOf(']') >= 0) {
            throw new IllegalArgumentException("not a host: '" + host + "'");
        }
        if (port < 1 || port > PORT_MAX) {
            throw new IllegalArgumentException("port must be 1 to " + PORT_MAX + ": " + port);
        }
    }

    /**
     * Parses {@code host:port}, with an IPv6 host in brackets: {@code 127.0.0.1:7946}, {@code [::1]:7946}.
     *
     * @throws NullPointerException if {@code text} is null
     * @throws IllegalArgumentException if {@code text} has another form
     */
    public static Address parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException("not host:port: '" + text + "'");
        }
        return new Address(host(text, colon), port(text, colon));
    }

    private static String host(String text, int colon) {
        String host = text.substring(0, colon);
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        if (bracketed) {
            return host.substring(1, host.length() - 1);
        }
        if (host.indexOf(':') >= 0) {
            throw new IllegalArgumentException("an IPv6 host goes in brackets: '" + text + "'");
        }
        return host;
    }

    private static int port(String text, int colon) {
        String port = text.substring(colon + 1);
        if (!port.matches("[0-9]{1,5}")) {
            throw new IllegalArgumentException("not a port: '" + port + "' in '" + text + "'");
        }
        return Integer.parseInt(port);
    }

    /** Written out, because the method that Java generates is slow until the JVM has warmed up. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Address address && port == address.port && host.equals(address.host);
    }

    @Override
    public int hashCode() {
        return 31 * host.hashCode() + port;
    }

    /** The form that {@link #parse} accepts. */
    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
