package gossipkit.exercise.seal;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.net.*;
import gossipkit.seal.*;
import java.time.*;
import java.util.*;
import org.junit.jupiter.api.*;
class GateTests {
    private Gate at(long millis) { return new Gate(new Keyring("a", Map.of("a", Bytes.utf8("k"))), SealConfig.defaults(), InstantSource.fixed(Instant.ofEpochMilli(millis))); }
    @Test void restart() { long before = at(1000).seal(Bytes.of()).number(); assertTrue(at(6000).seal(Bytes.of()).number() > before, () -> String.format("not above %d", before)); }
    @Test private void hidden() { assertNotNull(at(1).seal(Bytes.of())); }
    class Forgotten { @Test void origin() { assertEquals("a", at(1).seal(Bytes.of()).origin()); } }
}
