package gossipkit.grading.cluster.memberlist;

import gossipkit.net.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.msgpack.core.MessagePackException;

/** What members say about themselves, in Serf's form. */
public final class Tags {

    /** So much fits into the message that a member is there. */
    public static final int BYTES_MAX = 512;

    private static final int MAP = 255;

    private Tags() {}

    /** The bytes; equal ones for equal tags. */
    public static Bytes bytes(Map<String, String> tags) {
        Fields fields = new Fields();
        new TreeMap<>(tags).forEach(fields::with);
        return Bytes.of(fields.toMessage(MAP));
    }

    /** The tags; what is in no known form is the role of its member. */
    public static Map<String, String> of(Bytes meta) {
        byte[] bytes = meta.toArray();
        if (bytes.length == 0) {
            return Map.of();
        }
        if ((byte) MAP != bytes[0]) {
            return Map.of("role", new String(bytes, StandardCharsets.UTF_8));
        }
        try {
            return Fields.afterType(bytes, BYTES_MAX).texts();
        } catch (IOException | MessagePackException e) {
            return Map.of("unreadable", meta.hex());
        }
    }
}
