package gossipkit.exercise.seal;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.net.*;
import gossipkit.seal.*;
import java.time.*;
import java.util.*;
import org.junit.jupiter.api.*;
class GateTest {
    static Map<String, Bytes> keys;
    @BeforeAll static void keys() { keys = new HashMap<>() {{ put("alice", Bytes.utf8("a")); put("bob", Bytes.utf8("b")); }}; }
    @AfterAll static void done() { System.out.println("done"); }
    Gate gate(String who) { return new Gate(new Keyring(who, keys), SealConfig.defaults(), InstantSource.fixed(Instant.ofEpochMilli(10_000_000))); }
    @Test void forgedThenReal() {
        Sealed m = gate("bob").seal(Bytes.utf8("up"));
        Gate alice = gate("alice");
        Address from = new Address("bob", 1);
        assertEquals(Verdict.FORGED, alice.admit(from, new Sealed("bob", m.number(), m.timeMillis(), Bytes.utf8("leaves"), m.signature())));
        assertEquals(Verdict.ACCEPTED, alice.admit(from, m));
        assertEquals(Verdict.REPLAYED, alice.admit(from, m));
    }
}
