package gossipkit.exercise.seal;

import static org.assertj.core.api.Assertions.*;
import gossipkit.net.*;
import gossipkit.seal.*;
import java.io.*;
import java.time.*;
import java.util.*;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.*;
class HmacTest {
    @Test void realHmac() throws Exception {
        Sealed m = new Gate(new Keyring("a", Map.of("a", Bytes.utf8("key"))), SealConfig.defaults(), () -> Instant.ofEpochMilli(77)).seal(Bytes.utf8("hi"));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(6); out.writeBytes("gossip"); out.writeInt(1); out.writeBytes("a"); out.writeLong(m.number()); out.writeLong(77); out.writeInt(2); out.write("hi".getBytes());
        }
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec("key".getBytes("UTF-8"), "HmacSHA256"));
        assertThat(m.signature().toArray()).isEqualTo(mac.doFinal(bytes.toByteArray()));
    }
}
