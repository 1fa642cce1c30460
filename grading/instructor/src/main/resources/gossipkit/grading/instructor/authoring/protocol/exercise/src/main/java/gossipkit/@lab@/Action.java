package gossipkit.@lab@;

import gossipkit.net.Address;
import gossipkit.net.Outgoing;
import java.util.Objects;

/** What a member asks its host to do. The order of the actions in a list does not matter. */
public sealed interface Action {

    /** Sends a message. */
    record Send(Address to, Level message) implements Action, Outgoing {

        /** Refuses null. */
        public Send {
            Objects.requireNonNull(to, "to");
            Objects.requireNonNull(message, "message");
        }

        @Override
        public String toString() {
            return "Send(" + to + ", " + message + ")";
        }
    }
}
