package gossipkit.exercise.versions;

import static org.assertj.core.api.Assertions.*;
import gossipkit.net.Bytes;
import gossipkit.versions.Context;
import gossipkit.versions.Register;
import org.junit.jupiter.api.*;
@DisplayName("A register")
class VersionedRegisterTest {
    Register a = new VersionedRegister("a");
    @Test @DisplayName("is empty at first ✓") void empty() { assertThat(a.read().values()).isEmpty(); }
    @Nested @DisplayName("after a write") class AfterWrite {
        Context seen;
        @BeforeEach void write() { seen = a.write(Context.empty(), Bytes.utf8("v")); }
        @Test void answers() { assertThat(seen).hasToString("{a=1}"); }
        @Nested class AfterDelete {
            @Test void staysDeleted() { var old = a.state(); a.delete(seen); a.merge(old); assertThat(a.read().values()).isEmpty(); assertThat(a.read().context().upTo("a")).isEqualTo(2); }
        }
    }
}
