package gossipkit.sim;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One thing that happened in a run. Times are virtual milliseconds since its start. */
public sealed interface TraceEvent {

    /** When it happened. */
    long atMillis();

    /**
     * The host called a member: {@code tick()}, {@code handleTimer("…")}, {@code leave()}, …; messages are
     * {@link Arrived} instead.
     */
    record Called(long atMillis, String member, String call) implements TraceEvent {

        /** The call with which a member leaves the cluster. */
        public static final String LEAVE = "leave()";

        /** Whether the member was told to leave. */
        public boolean isLeave() {
            return call.equals(LEAVE);
        }
    }

    /**
     * A member sent a message.
     *
     * @param number the number of the message in this run; a duplicate has its own number
     * @param to the receiver, or empty when nobody has that address
     */
    record Sent(long atMillis, long number, String from, Optional<String> to, Object message) implements TraceEvent {}

    /** The message with that number was handed to its receiver. */
    record Arrived(long atMillis, long number) implements TraceEvent {}

    /**
     * The message with that number never reached its receiver.
     *
     * @param why {@code loss}, {@code loss between sites}, {@code partition}, {@code cut}, {@code crashed}, {@code no
     *     such address}
     */
    record Lost(long atMillis, long number, String why) implements TraceEvent {}

    /** A member told its application something: it returned this action, which is neither a message nor a timer. */
    record Told(long atMillis, String member, Object action) implements TraceEvent {}

    /** A member's process crashed. */
    record Crashed(long atMillis, String member) implements TraceEvent {}

    /** Something else happened to a member or to the network: {@code restart}, {@code pause 3000 ms}, {@code heal}. */
    record Noted(long atMillis, Optional<String> member, String what) implements TraceEvent {

        static final String RESTART = "restart";
        static final String HEAL = "heal";
        static final String PARTITION = "partition ";
        private static final Pattern PAUSE = Pattern.compile("pause ([0-9]{1,18}) ms");

        /** Whether the member has a new process. */
        public boolean isRestart() {
            return what.equals(RESTART);
        }

        /** Whether the network is whole again. */
        public boolean isHeal() {
            return what.equals(HEAL);
        }

        /** Whether the network is split. */
        public boolean isPartition() {
            return what.startsWith(PARTITION);
        }

        /** The members on one side of a partition; empty if this event is not a partition. */
        public List<String> side() {
            return isPartition()
                    ? Stream.of(what.substring(PARTITION.length()).split(" "))
                            .filter(name -> !name.isBlank())
                            .toList()
                    : List.of();
        }

        /** How long the member is paused, in milliseconds; empty if this event is not a pause. */
        public OptionalLong pauseMillis() {
            Matcher pause = PAUSE.matcher(what);
            return pause.matches() ? OptionalLong.of(Long.parseLong(pause.group(1))) : OptionalLong.empty();
        }
    }
}
