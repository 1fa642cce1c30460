package gossipkit.tests.protocol;

import gossipkit.net.Address;
import gossipkit.sim.Cluster;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The numbers, names and addresses of members. They are the same as in a simulated {@link Cluster}. */
public final class Nodes {

    private static final int NAMED_MAX = 255;
    private static final String NAME_PREFIX = "node";
    private static final Map<Address, String> NAMES =
            IntStream.rangeClosed(1, NAMED_MAX).boxed().collect(Collectors.toMap(Nodes::address, node -> name(node)));

    private Nodes() {}

    /** Where the member with that number receives messages. The first has the number 1. */
    public static Address address(int node) {
        return Cluster.addressOf(node);
    }

    public static String name(int node) {
        return NAME_PREFIX + node;
    }

    /** {@code node3}, or the address itself if none of the first 255 members has it. */
    public static String name(Address address) {
        return NAMES.containsKey(address) ? NAMES.get(address) : address.toString();
    }

    public static int number(String name) {
        return Integer.parseInt(name.substring(NAME_PREFIX.length()));
    }

    /** The numbers of the members that run in that cluster, in order. */
    public static List<Integer> running(Cluster<?> cluster) {
        return IntStream.rangeClosed(1, cluster.size())
                .filter(cluster::isRunning)
                .boxed()
                .toList();
    }
}
