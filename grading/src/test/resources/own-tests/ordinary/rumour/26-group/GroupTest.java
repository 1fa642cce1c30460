package gossipkit.exercise.rumour;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.net.Address;
import gossipkit.rumour.*;
import java.time.*;
import java.util.*;
import java.util.concurrent.atomic.*;
import org.junit.jupiter.api.*;
class GroupTest {
    record Packet(Address from, Address to, RumourMessage message) {}
    final Map<Address, Rumours> nodes = new LinkedHashMap<>();
    final Deque<Packet> wire = new ArrayDeque<>();
    final AtomicInteger delivered = new AtomicInteger();
    final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    void act(Address who, List<RumourAction> actions) {
        for (var a : actions) if (a instanceof RumourAction.Send s) wire.add(new Packet(who, s.to(), s.message())); else delivered.incrementAndGet();
    }
    @Test void everybodyHears(TestReporter reporter) {
        long start = System.currentTimeMillis();
        for (int i = 1; i <= 6; i++) nodes.put(new Address("n", i), new RumourProtocol(RumourSettings.defaults(), new Random(i), now::get));
        Address first = new Address("n", 1);
        act(first, nodes.get(first).publish(new Rumour("x", Instant.ofEpochSecond(500), "x")));
        for (int t = 0; t < 20; t++) {
            now.updateAndGet(i -> i.plusSeconds(1));
            nodes.forEach((me, node) -> act(me, node.tick(nodes.keySet().stream().filter(o -> !o.equals(me)).toList())));
            while (!wire.isEmpty()) { Packet p = wire.poll(); act(p.to, nodes.get(p.to).handleMessage(p.from, p.message)); }
        }
        reporter.publishEntry("took", (System.currentTimeMillis() - start) + " ms");
        assertEquals(6, delivered.get());
        assertTrue(nodes.values().stream().allMatch(n -> n.hot().isEmpty()));
    }
}
