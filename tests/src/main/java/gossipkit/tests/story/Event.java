package gossipkit.tests.story;

import java.util.Optional;

/** One thing that happened in a run, to members that are known by their names. */
public sealed interface Event {

    /** When it happened, in the unit of the {@link Story}. */
    long at();

    /**
     * A member was called.
     *
     * @param call the call, and what it returned if that is worth telling
     * @param routine whether it happens again and again, and is worth telling only for what it leads to
     */
    record Called(long at, String member, String call, boolean routine) implements Event {}

    /**
     * A member sent a message.
     *
     * @param number tells messages apart
     * @param to the receiver, or empty when nobody has that address
     * @param input whether the check hands it to the receiver at once, in a call of the class under test
     */
    record Sent(long at, long number, String from, Optional<String> to, Message message, boolean input)
            implements Event {

        /** One that goes through the network. */
        public Sent(long at, long number, String from, Optional<String> to, Message message) {
            this(at, number, from, to, message, false);
        }
    }

    /**
     * The last call has returned, and has neither sent a message nor told the application anything.
     *
     * @param what {@code nothing}, or the timers that it has asked for
     */
    record Returned(long at, String what) implements Event {}

    /** The message with that number was handed to its receiver. */
    record Arrived(long at, long number) implements Event {}

    /** The message with that number never reached its receiver. */
    record Lost(long at, long number, String why) implements Event {}

    /**
     * A member believes something new of another one.
     *
     * @param change what: {@code ALIVE -> SUSPECT}
     */
    record Changed(long at, String member, String about, String change) implements Event {}

    /** A member's process crashed. */
    record Crashed(long at, String member) implements Event {}

    /**
     * Something else was done to a member, or to all.
     *
     * @param restarts whether the member has a new process
     */
    record Noted(long at, Optional<String> member, String what, boolean restarts) implements Event {}
}
