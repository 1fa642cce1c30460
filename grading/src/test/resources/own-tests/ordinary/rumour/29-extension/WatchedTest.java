package gossipkit.exercise.rumour;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.rumour.*;
import java.time.*;
import java.util.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.extension.*;
@ExtendWith(WatchedTest.Printer.class)
class WatchedTest {
    static class Printer implements TestWatcher {
        @Override public void testFailed(ExtensionContext c, Throwable t) { System.err.println("FAILED " + c.getDisplayName() + ": " + t.getMessage()); }
    }
    @Test void snapshot() {
        Rumours ann = new RumourProtocol(RumourSettings.defaults(), new Random(1), InstantSource.fixed(Instant.EPOCH));
        ann.publish(new Rumour("cake", Instant.MAX, ""));
        Set<String> kept = ann.held();
        ann.publish(new Rumour("soup", Instant.MAX, ""));
        assertEquals(Collections.singleton("cake"), kept);
        assertEquals(0, ann.publish(new Rumour("old", Instant.EPOCH.minusSeconds(1), "")).size());
    }
}
