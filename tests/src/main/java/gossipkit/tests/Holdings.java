package gossipkit.tests;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A member's actual state and the state that the lab's model expects. A report shows both in a table under a failure.
 *
 * @param held the actual entries as short texts, by name; empty if the member's state cannot be read
 * @param expected the expected entries as short texts, by name; empty if the check uses no model
 * @param notes times that matter, such as {@code expires at 60000 ms}, by the name of an entry or timer
 */
public record Holdings(
        String member,
        Optional<Map<String, String>> held,
        Optional<Map<String, String>> expected,
        Map<String, String> notes) {

    /** Actual and expected state. Where the rules allow several states, pass the actual one as expected. */
    public static Holdings of(String member, Map<String, String> held, Map<String, String> expected) {
        return new Holdings(member, Optional.of(held), Optional.of(expected), Map.of());
    }

    /** The holdings of a member that no model watches. */
    public static Holdings of(String member, Map<String, String> held) {
        return new Holdings(member, Optional.of(held), Optional.empty(), Map.of());
    }

    /** The expected holdings of a member whose interface does not show what it holds. */
    public static Holdings expectedOf(String member, Map<String, String> expected) {
        return new Holdings(member, Optional.empty(), Optional.of(expected), Map.of());
    }

    public Holdings withNotes(Map<String, String> times) {
        return new Holdings(member, held, expected, times);
    }

    /**
     * Registers the state to show if the check fails. The next offer, or the start of another run, cancels it. The
     * supplier runs only after a failure, and may call the member.
     */
    public static void offer(Supplier<Holdings> holdings) {
        RunState.current().offer(holdings);
    }

    public static Optional<Supplier<Holdings>> takeOffer() {
        return RunState.current().takeOffer();
    }
}
