package gossipkit.exercise.seal;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.net.*;
import gossipkit.seal.*;
import java.time.*;
import java.util.*;
import net.jqwik.api.*;
import net.jqwik.api.constraints.*;
class SealProperties {
    @Property @Report(Reporting.FALSIFIED)
    void roundTrip(@ForAll @Size(max = 20) byte[] payload, @ForAll @LongRange(min = 0, max = 4_000_000_000_000L) long time) {
        var keys = Map.of("alice", Bytes.utf8("a"), "bob", Bytes.utf8("b"));
        InstantSource clock = InstantSource.fixed(Instant.ofEpochMilli(time));
        Seal bob = new Gate(new Keyring("bob", keys), SealConfig.defaults(), clock);
        Sealed one = bob.seal(Bytes.of(payload)), two = bob.seal(Bytes.of(payload));
        assertEquals(one.number() + 1, two.number());
        assertEquals(time, one.timeMillis());
        assertEquals(Verdict.REPLAYED, bob.admit(new Address("x", 1), one));
        assertEquals(Verdict.ACCEPTED, new Gate(new Keyring("alice", keys), SealConfig.defaults(), clock).admit(new Address("x", 1), one));
    }
}
