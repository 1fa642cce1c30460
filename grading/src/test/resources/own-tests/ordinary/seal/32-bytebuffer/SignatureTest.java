package gossipkit.exercise.seal;

import static org.junit.jupiter.api.Assertions.*;
import gossipkit.net.*;
import gossipkit.seal.*;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.*;
import java.util.*;
import org.junit.jupiter.api.*;
class SignatureTest {
    @Test void layout() {
        Keyring ring = new Keyring("é", Map.of("é", Bytes.utf8("key")));
        Sealed m = new Gate(ring, SealConfig.defaults().withCluster("c"), () -> Instant.ofEpochMilli(2)).seal(Bytes.parse("03"));
        byte[] name = "é".getBytes(StandardCharsets.UTF_8);
        ByteBuffer b = ByteBuffer.allocate(100).putInt(1).put((byte) 'c').putInt(name.length).put(name).putLong(m.number()).putLong(2).putInt(1).put((byte) 3);
        assertEquals(ring.sign(Bytes.of(Arrays.copyOf(b.array(), b.position()))), m.signature());
    }
}
