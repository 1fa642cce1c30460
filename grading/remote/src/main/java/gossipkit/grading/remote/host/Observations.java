package gossipkit.grading.remote.host;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the kit has seen a submission do, apart from its answers.
 *
 * @param forbiddenCall the message of the first {@link ForbiddenCall}
 * @param usedOrder whether any member has read an order or a hash code that a real JVM would choose
 * @param orderLines the last lines at which the newest member with the other order did so
 */
public record Observations(Optional<String> forbiddenCall, boolean usedOrder, List<String> orderLines) {

    /** Nothing so far. */
    public static final Observations NONE = new Observations(Optional.empty(), false, List.of());

    private static final int LINES_MAX = 3;

    /** Throws the {@link ForbiddenCall}, if there was one. */
    public void requireAllowed() {
        if (forbiddenCall.isPresent()) {
            throw new ForbiddenCall(forbiddenCall.get());
        }
    }

    /** These observations with a forbidden call, unless they have one. */
    public Observations withForbiddenCall(String message) {
        return new Observations(forbiddenCall.or(() -> Optional.of(message)), usedOrder, orderLines);
    }

    public Observations withOrderUsed() {
        return usedOrder ? this : new Observations(forbiddenCall, true, orderLines);
    }

    Observations withOrderLine(String line) {
        List<String> lines = new ArrayList<>(orderLines);
        lines.remove(line);
        lines.add(line);
        return new Observations(
                forbiddenCall,
                usedOrder,
                List.copyOf(lines.subList(Math.max(0, lines.size() - LINES_MAX), lines.size())));
    }

    Observations withoutOrderLines() {
        return new Observations(forbiddenCall, usedOrder, List.of());
    }
}
