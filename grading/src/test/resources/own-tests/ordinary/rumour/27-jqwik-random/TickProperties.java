package gossipkit.exercise.rumour;

import static org.assertj.core.api.Assertions.*;
import gossipkit.net.Address;
import gossipkit.rumour.*;
import java.time.*;
import java.util.*;
import net.jqwik.api.*;
import net.jqwik.api.constraints.*;
import net.jqwik.api.lifecycle.BeforeTry;
class TickProperties {
    List<RumourAction> seen;
    @BeforeTry void reset() { seen = new ArrayList<>(); }
    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    void fanout(@ForAll Random random, @ForAll @IntRange(min = 1, max = 5) int fanout, @ForAll @Size(max = 6) Set<@IntRange(min = 1, max = 50) Integer> ports) {
        Assume.that(!ports.isEmpty());
        Rumours ann = new RumourProtocol(new RumourSettings(fanout, 3, 2, 10), random, InstantSource.fixed(Instant.EPOCH));
        ann.publish(new Rumour("r", Instant.MAX, ""));
        List<Address> peers = ports.stream().map(p -> new Address("h", p)).toList();
        seen.addAll(ann.tick(peers));
        seen.addAll(ann.tick(peers));
        assertThat(seen).hasSize(1 + Math.min(fanout, peers.size())).doesNotHaveDuplicates();
    }
    @Group class Examples {
        @Example void alone() { assertThat(new RumourProtocol(RumourSettings.defaults(), new Random(3), InstantSource.fixed(Instant.EPOCH)).tick(List.of())).isEmpty(); }
    }
}
