package gossipkit.exercise.seal;

import static org.assertj.core.api.Assertions.*;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import gossipkit.net.*;
import gossipkit.seal.*;
import java.lang.annotation.*;
import java.time.*;
import java.util.*;
import org.junit.jupiter.api.*;
class RulesTest {
    @Retention(RetentionPolicy.RUNTIME) @Target(ElementType.METHOD) @Test @interface Rule { String value(); }
    Seal alice = new Gate(new Keyring("alice", Map.of("alice", Bytes.utf8("a"))), SealConfig.defaults(), () -> Instant.ofEpochSecond(100));
    @Rule("A1") void stranger() { assertThat(alice.admit(new Address("m", 1), new Sealed("mallory", 1, 0, Bytes.of(), Bytes.of()))).isEqualTo(Verdict.STRANGER); }
    @Rule("R1") void nulls() {
        long first = alice.seal(Bytes.of()).number();
        Throwable thrown = catchThrowable(() -> alice.seal(null));
        assertSoftly(s -> { s.assertThat(thrown).isInstanceOf(NullPointerException.class); s.assertThat(alice.seal(Bytes.of()).number()).isEqualTo(first + 1); });
    }
}
