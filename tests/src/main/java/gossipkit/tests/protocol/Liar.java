package gossipkit.tests.protocol;

import gossipkit.net.Address;
import gossipkit.net.Outgoing;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Makes a member Byzantine in a check, by changing what it sends. The member itself runs the protocol as usual. */
@FunctionalInterface
public interface Liar {

    /** Returns the send actions that replace the honest one: any number, of the lab's own types. */
    List<? extends Outgoing> instead(Outgoing honest);

    /** Sends the {@code deceived} members an altered message, and all others the honest one. */
    static Liar twoFaced(Set<Address> deceived, UnaryOperator<Outgoing> otherStory) {
        return honest -> List.of(deceived.contains(honest.to()) ? otherStory.apply(honest) : honest);
    }

    static Liar silentTo(Set<Address> ignored) {
        return honest -> ignored.contains(honest.to()) ? List.of() : List.of(honest);
    }

    static Liar repeating() {
        return honest -> List.of(honest, honest);
    }

    default Liar andThen(Liar next) {
        return honest -> instead(honest).stream()
                .flatMap(send -> next.instead(send).stream())
                .toList();
    }
}
