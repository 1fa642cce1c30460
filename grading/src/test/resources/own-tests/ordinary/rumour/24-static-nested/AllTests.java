package gossipkit.exercise.rumour;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.net.Address;
import gossipkit.rumour.*;
import gossipkit.rumour.RumourMessage.*;
import java.time.*;
import java.util.*;
import org.junit.jupiter.api.*;
public class AllTests {
    static final Address BOB = Address.parse("bob:1");
    static Rumours member() { Rumours m = new RumourProtocol(RumourSettings.defaults(), new Random(0), () -> Instant.EPOCH); m.publish(new Rumour("cake", Instant.ofEpochSecond(99), "")); return m; }
    public static class Cooling {
        @Test void three() { Rumours m = member(); for (int i = 0; i < 3; i++) { assertFalse(m.hot().isEmpty()); m.handleMessage(BOB, new Known(Set.of("cake"))); } assertTrue(m.hot().isEmpty()); assertEquals(Set.of("cake"), m.held()); }
    }
    public static class Pulling {
        @Test void nothingToSay() { assertEquals(List.of(), member().handleMessage(BOB, new Pull(Set.of("cake")))); }
    }
}
