package gossipkit.exercise.rumour;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.net.Address;
import gossipkit.rumour.*;
import java.time.*;
import java.util.*;
import org.junit.jupiter.api.*;
class RumourProtocolTest {
    RumourProtocol p = new RumourProtocol(RumourSettings.defaults(), new Random(42), Clock.systemUTC());
    Rumour cake = new Rumour("cake", Instant.now().plusSeconds(3600), "there is cake");
    Address bob = new Address("bob", 1);
    @Test void deliversOnce() {
        assertEquals(List.of(new RumourAction.Deliver(cake)), p.handleMessage(bob, new RumourMessage.Push(List.of(cake))));
        var second = p.handleMessage(bob, new RumourMessage.Push(List.of(cake)));
        assertEquals(1, second.size());
        assertInstanceOf(RumourAction.Send.class, second.get(0));
    }
}
