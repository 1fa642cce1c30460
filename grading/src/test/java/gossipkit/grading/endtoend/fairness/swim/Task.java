package gossipkit.grading.endtoend.fairness.swim;

import gossipkit.swim.GossipAction;
import java.util.List;

/** The tasks of the lab, in the order in which a learner writes them. */
enum Task {
    BOOTSTRAP,
    PROBE_CYCLE,
    PING_ACK,
    SUSPICION_TIMEOUT,
    INDIRECT_PROBE,
    REFUTATION,
    DEAD_TRANSITION,
    METADATA_PROPAGATION,
    LEAVE,
    FANOUT_LIMIT;

    private static final int LAST = Integer.parseInt(Choice.LAST_TASK.chosen());

    boolean isWritten() {
        return ordinal() < LAST;
    }

    /** Stands in for a method of this task that the learner has not begun. */
    List<GossipAction> unwritten(String method) {
        return switch (Choice.UNWRITTEN.chosen()) {
            case "throws" -> throw new UnsupportedOperationException("TODO " + (ordinal() + 1) + ": " + method);
            case "returns-null" -> null;
            case "returns-empty" -> List.of();
            default -> throw Choice.UNWRITTEN.unhandled();
        };
    }
}
