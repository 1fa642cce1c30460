package gossipkit.exercise.seal;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.net.*;
import gossipkit.seal.*;
import java.time.*;
import java.util.*;
import java.util.stream.*;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.*;
class WindowTest {
    static class Distances implements ArgumentsProvider {
        @Override public Stream<? extends Arguments> provideArguments(ExtensionContext context) { return Stream.of(Arguments.of(1, Verdict.ACCEPTED), Arguments.of(7, Verdict.ACCEPTED), Arguments.of(8, Verdict.REPLAYED)); }
    }
    @ParameterizedTest @ArgumentsSource(Distances.class)
    void below(int distance, Verdict expected) {
        var keys = Map.of("alice", Bytes.utf8("a"), "bob", Bytes.utf8("b"));
        var config = SealConfig.defaults().withWindow(8);
        InstantSource clock = () -> Instant.ofEpochSecond(5000);
        Seal bob = new Gate(new Keyring("bob", keys), config, clock), alice = new Gate(new Keyring("alice", keys), config, clock);
        List<Sealed> all = Stream.generate(() -> bob.seal(Bytes.utf8("m"))).limit(10).collect(Collectors.toList());
        alice.admit(new Address("b", 1), all.get(9));
        assertEquals(expected, alice.admit(new Address("b", 1), all.get(9 - distance)));
    }
}
