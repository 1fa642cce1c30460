package gossipkit.tests.@lab@.harness;

import gossipkit.@lab@.@Lab@;
import gossipkit.@lab@.Action;
import gossipkit.@lab@.Group;
import gossipkit.@lab@.Level;
import gossipkit.net.Address;
import gossipkit.tests.Subject;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.protocol.Protocol;
import java.util.List;
import java.util.stream.IntStream;

/** Tells the shared harness how to make and call the members of this lab. */
public final class Members {

    /** How many members the group has. */
    public static final int SIZE = 4;

    private static final Group GROUP =
            new Group(IntStream.rangeClosed(1, SIZE).mapToObj(Nodes::address).toList());

    /** The member that a history tests. */
    static final Address FIRST = Nodes.address(1);

    static final List<Address> PEERS = GROUP.members().subList(1, SIZE);

    /** For a lone member, a group and a simulation. {@code withTimers} and {@code withTicks} add further calls. */
    public static final Protocol<@Lab@> PROTOCOL = Protocol.of(
            @Lab@.class,
            Action.class,
            (self, random, clock) -> Subject.make(@Lab@.class, self, GROUP),
            (member, from, message) -> member.handleMessage(from, (Level) message));

    private Members() {}
}
