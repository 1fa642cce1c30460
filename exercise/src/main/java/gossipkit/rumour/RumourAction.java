package gossipkit.rumour;

import gossipkit.net.Address;
import gossipkit.net.Outgoing;
import java.util.Objects;

/** What a member asks its host to do. The member itself does no input or output: it returns actions. */
public sealed interface RumourAction {

    /**
     * Send a message. It may get lost, arrive late or twice, or arrive before an earlier one.
     *
     * @param to the receiver
     * @param message what to send
     */
    record Send(Address to, RumourMessage message) implements RumourAction, Outgoing {
        /** @throws NullPointerException if anything is null */
        public Send {
            Objects.requireNonNull(to, "to");
            Objects.requireNonNull(message, "message");
        }

        /** {@code Send(bob:7946, Push[cake])}. */
        @Override
        public String toString() {
            return "Send(" + to + ", " + message + ")";
        }
    }

    /**
     * Tell the application a piece of news.
     *
     * @param rumour the news, as it came
     */
    record Deliver(Rumour rumour) implements RumourAction {
        /** @throws NullPointerException if {@code rumour} is null */
        public Deliver {
            Objects.requireNonNull(rumour, "rumour");
        }

        /** {@code Deliver(cake)}. */
        @Override
        public String toString() {
            return "Deliver(" + Rumour.visible(rumour.id()) + ")";
        }
    }
}
