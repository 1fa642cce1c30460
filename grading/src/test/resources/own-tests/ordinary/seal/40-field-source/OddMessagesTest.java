package gossipkit.exercise.seal;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.net.*;
import gossipkit.seal.*;
import java.time.*;
import java.util.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.*;
@TestMethodOrder(MethodOrderer.MethodName.class)
class OddMessagesTest {
    static final List<Long> TIMES = List.of(0L, Long.MAX_VALUE);
    final Seal alice = new Gate(new Keyring("alice", Map.of("alice", Bytes.utf8("a"), "bob", Bytes.utf8("b"))), SealConfig.defaults(), () -> Instant.ofEpochMilli(1_000_000));
    @ParameterizedTest @FieldSource("TIMES") void stale(long time) { assertEquals(Verdict.STALE, alice.admit(new Address("b", 1), new Sealed("bob", 1, time, Bytes.of(), Bytes.of()))); }
    @ParameterizedTest @CsvSource({"bob, 0, FORGED", "bob, 9223372036854775807, FORGED", "alice, 5, REPLAYED"})
    void numbers(ArgumentsAccessor row) { assertEquals(row.get(2, Verdict.class), alice.admit(new Address("b", 1), new Sealed(row.getString(0), row.getLong(1), 1_000_000, Bytes.of(), Bytes.of()))); }
}
