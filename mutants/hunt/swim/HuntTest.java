package gossipkit.exercise.swim;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.net.Address;
import gossipkit.swim.*;
import gossipkit.swim.GossipAction.*;
import gossipkit.swim.GossipMessage.*;
import java.time.Instant;
import java.util.*;
import org.junit.jupiter.api.Test;

class HuntTest {

    /** The member's clock. Move it forward before you call handleTimer or the next tick. */
    private Instant now = Instant.EPOCH;

    private final MembershipProtocol node1 =
            new GossipProtocol(id(1), address(1), GossipConfig.defaults(), new SplittableRandom(1), () -> now);

    @Test
    void showsTheBug() {
        // TODO: replace these two lines with calls that lead to the bug, and with what the rules demand then.
        node1.handleMessage(address(2), new Gossip(List.of(claim(2, MemberState.ALIVE, 0))));
        assertThat(node1.isAlive(id(2))).isTrue();
    }

    private static MemberUpdate claim(int node, MemberState state, long incarnation) {
        return new MemberUpdate(id(node), state, incarnation, address(node), Map.of());
    }

    private static MemberId id(int node) {
        return new MemberId("node" + node);
    }

    private static Address address(int node) {
        return new Address("10.0.0." + node, 7946);
    }
}
