package gossipkit.exercise.rumour;

import static org.assertj.core.api.Assertions.*;
import gossipkit.net.Address;
import gossipkit.rumour.*;
import java.time.*;
import java.util.*;
import java.util.random.*;
import java.util.stream.*;
import org.junit.jupiter.api.Test;
class FairTest {
    @Test void everyPeerGetsItsShare() {
        RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(7L);
        Rumours ann = new RumourProtocol(RumourSettings.defaults().withFanout(1), random, InstantSource.fixed(Instant.EPOCH));
        ann.publish(new Rumour("r", Instant.MAX, "t"));
        List<Address> peers = IntStream.range(1, 5).mapToObj(i -> new Address("p" + i, 7946)).toList();
        Map<Address, Long> counts = IntStream.range(0, 400).boxed().flatMap(i -> ann.tick(peers).stream())
            .map(RumourAction.Send.class::cast).collect(Collectors.groupingBy(RumourAction.Send::to, Collectors.counting()));
        assertThat(counts).hasSize(4).allSatisfy((peer, n) -> assertThat(n).isCloseTo(100L, within(45L)));
    }
}
