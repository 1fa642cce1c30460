package gossipkit.exercise.seal;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.net.*;
import gossipkit.seal.*;
import java.time.*;
import java.util.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.*;
class FreshTest {
    @ParameterizedTest(name = "skew {0} -> {1}")
    @CsvSource({"PT30S, ACCEPTED, bob:1", "PT30.001S, STALE, bob:2", "-PT30S, ACCEPTED, carol:1", "-PT30.001S, STALE, bob:1"})
    void skew(Duration skew, Verdict verdict, Address from) {
        var keys = Map.of("alice", Bytes.utf8("a"), "bob", Bytes.utf8("b"));
        Clock clock = Clock.fixed(LocalDateTime.of(2025, 3, 1, 12, 0).toInstant(ZoneOffset.UTC), ZoneOffset.UTC);
        Sealed m = new Gate(new Keyring("bob", keys), SealConfig.defaults(), Clock.offset(clock, skew)).seal(Bytes.of());
        assertEquals(verdict, new Gate(new Keyring("alice", keys), SealConfig.defaults(), clock).admit(from, m));
    }
}
