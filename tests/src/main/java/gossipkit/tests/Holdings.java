package gossipkit.tests;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What one member holds, beside what the lab's model says that it should hold. A report shows it under a failure.
 *
 * @param member the member's name
 * @param held a short text for each thing that it holds, by the thing's name; empty if it has no view
 * @param expected a short text for each thing that it should hold; empty if no model watches it
 * @param notes times that matter, such as {@code expires at 60000 ms}, by the name of a thing or of a timer
 */
public record Holdings(
        String member,
        Optional<Map<String, String>> held,
        Optional<Map<String, String>> expected,
        Map<String, String> notes) {

    /**
     * The holdings of a member that a model watches. Where the rules allow several states, pass the member's own as
     * expected.
     */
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
     * Says what to show if the check fails now. The offer ends with the next one, and with the run.
     *
     * @param holdings is called only after a failure, and may call the member
     */
    public static void offer(Supplier<Holdings> holdings) {
        RunState.current().offer(holdings);
    }

    /** Ends the offer that stands, and returns it. */
    public static Optional<Supplier<Holdings>> takeOffer() {
        return RunState.current().takeOffer();
    }
}
