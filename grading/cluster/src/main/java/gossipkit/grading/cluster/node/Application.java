package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.Packet.Alive;
import gossipkit.grading.cluster.memberlist.Packet.Entry;
import gossipkit.grading.cluster.memberlist.Packet.Exchange;
import gossipkit.grading.cluster.memberlist.Packet.User;
import gossipkit.grading.cluster.memberlist.SerfMessage;
import gossipkit.net.Bytes;
import java.util.Optional;

/**
 * What the other members of a cluster run on top of memberlist. They refuse whoever has another version of it, so this
 * node takes over theirs. If it is Serf, it wants to be told before a member leaves, in the order of its own clock.
 */
final class Application {

    private static final int VERSION_BYTES = 6;
    private static final String NONE = "010502000000";

    private Bytes versions = new Bytes(NONE);
    private boolean known;
    private long clock;

    /** Whether others have been heard. */
    boolean isKnown() {
        return known;
    }

    /** As each {@link Alive} says them: those of memberlist, and of the application. */
    Bytes versions() {
        return versions;
    }

    /** Takes over what others say: the versions once, the clock always. */
    void learn(Exchange heard) {
        for (Entry entry : heard.members()) {
            Bytes theirs = entry.member().versions();
            if (!known && theirs.size() == VERSION_BYTES) {
                versions = new Bytes(
                        NONE.substring(0, VERSION_BYTES) + theirs.hex().substring(VERSION_BYTES));
                known = true;
            }
        }
        SerfMessage.clockIn(heard.application()).ifPresent(theirs -> clock = Math.max(clock, theirs));
    }

    /** What goes with an exchange. */
    Bytes state() {
        return isSerf() ? SerfMessage.state(clock) : Bytes.of();
    }

    /** What others have to hear before that member leaves, or they take it for dead. */
    Optional<User> leaving(String node) {
        clock++;
        return isSerf() ? Optional.of(new User(SerfMessage.leaving(node, clock))) : Optional.empty();
    }

    private boolean isSerf() {
        return !versions.hex().equals(NONE);
    }
}
