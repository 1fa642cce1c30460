package gossipkit.exercise.versions;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.net.Bytes;
import gossipkit.versions.*;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
@Timeout(10)
class BigTest {
    @Test @Timeout(value = 500, unit = TimeUnit.MILLISECONDS) void manyReplicas() {
        Register all = new VersionedRegister("all");
        for (int i = 0; i < 30; i++) { Register r = new VersionedRegister("r" + i); r.write(Context.empty(), Bytes.utf8("" + i)); all.merge(r.state()); }
        assertEquals(30, all.read().context().vector().size());
    }
    @Test void quick() {
        Register r = new VersionedRegister("a");
        Context c = assertTimeoutPreemptively(Duration.ofSeconds(1), () -> { r.write(Context.empty(), Bytes.of()); return r.write(Context.empty(), Bytes.of()); });
        assertEquals(Context.empty(), c);
        assertTimeout(Duration.ofMillis(100), () -> { r.read(); });
    }
}
