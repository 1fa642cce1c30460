package gossipkit.grading.remote.host;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Records whether a submission has reached forbidden code, or has depended on the JVM's hash order.
 *
 * @param forbiddenCall the message of the first {@link ForbiddenCall}
 * @param usedOrder whether any member has read an iteration order or a hash code that a real JVM would choose
 * @param orderLines the last source lines that read such an order or hash code, in the newest member
 *     that runs with reversed iteration order
 */
public record Observations(Optional<String> forbiddenCall, boolean usedOrder, List<String> orderLines) {

    public static final Observations NONE = new Observations(Optional.empty(), false, List.of());

    private static final int LINES_MAX = 3;

    public void requireAllowed() {
        if (forbiddenCall.isPresent()) {
            throw new ForbiddenCall(forbiddenCall.get());
        }
    }

    /** Adds a forbidden call. Only the first is kept. */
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
