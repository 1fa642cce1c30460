package gossipkit.exercise.versions;

import static org.junit.jupiter.api.Assertions.*;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;
import gossipkit.net.Bytes;
import gossipkit.versions.*;
import java.util.stream.*;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
class DynamicRegisterTest {
    @TestFactory Stream<DynamicTest> blindWritesPileUp() {
        return IntStream.rangeClosed(1, 4).mapToObj(n -> dynamicTest(n + " writes", () -> {
            Register r = new VersionedRegister("a");
            for (int i = 0; i < n; i++) r.write(Context.empty(), Bytes.of((byte) 1));
            assertAll(() -> assertEquals(n, r.read().values().size()), () -> assertEquals(n, r.read().context().upTo("a")));
        }));
    }
}
