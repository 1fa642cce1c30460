package gossipkit.grading.cluster.memberlist;

import gossipkit.net.Bytes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.msgpack.core.MessagePackException;

/** The few messages of Serf, which runs on top of memberlist, that a member cannot do without. */
public final class SerfMessage {

    private static final int LEAVE = 0;
    private static final int STATE = 2;
    private static final String CLOCK = "LTime";
    private static final int BYTES_MAX = 1 << 16;

    private SerfMessage() {}

    /** What a member adds to an exchange: the time of its logical clock, and nothing that has happened. */
    public static Bytes state(long clock) {
        Fields fields = new Fields()
                .with(CLOCK, clock)
                .with("StatusLTimes", Map.of())
                .with("LeftMembers", List.of())
                .with("EventLTime", 0)
                .with("Events", List.of())
                .with("QueryLTime", 0);
        return Bytes.of(fields.toMessage(STATE));
    }

    /** The time in what another member adds; empty if that is not Serf's. */
    public static OptionalLong clockIn(Bytes state) {
        byte[] bytes = state.toArray();
        if (bytes.length < 2 || bytes[0] != STATE) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(Fields.afterType(bytes, BYTES_MAX).number(CLOCK));
        } catch (IOException | MessagePackException e) {
            return OptionalLong.empty();
        }
    }

    /** A member is about to leave. */
    public static Bytes leaving(String node, long clock) {
        Fields fields = new Fields().with(CLOCK, clock).with("Node", node).with("Prune", false);
        return Bytes.of(fields.toMessage(LEAVE));
    }
}
