package gossipkit.tests.protocol;

import gossipkit.net.Address;
import gossipkit.net.Outgoing;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Changes what a member sends. The member itself runs the protocol as usual, and does not know. */
@FunctionalInterface
public interface Liar {

    /** What is sent instead of that: any number of the lab's own send actions. */
    List<? extends Outgoing> instead(Outgoing honest);

    /** Tells those members another story than the rest. */
    static Liar twoFaced(Set<Address> deceived, UnaryOperator<Outgoing> otherStory) {
        return honest -> List.of(deceived.contains(honest.to()) ? otherStory.apply(honest) : honest);
    }

    /** Sends nothing to those members. */
    static Liar silentTo(Set<Address> ignored) {
        return honest -> ignored.contains(honest.to()) ? List.of() : List.of(honest);
    }

    /** Sends everything twice. */
    static Liar repeating() {
        return honest -> List.of(honest, honest);
    }

    /** The next liar changes what this one sends. */
    default Liar andThen(Liar next) {
        return honest -> instead(honest).stream()
                .flatMap(send -> next.instead(send).stream())
                .toList();
    }
}
