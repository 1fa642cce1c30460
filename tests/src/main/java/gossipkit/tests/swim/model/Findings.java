package gossipkit.tests.swim.model;

import gossipkit.tests.swim.harness.Wording;
import java.util.Optional;
import java.util.function.Consumer;

/** Collects what is wrong with one call, and passes on the finding of the earliest task: the others may follow from it. */
final class Findings {

    private final Consumer<Finding> listener;
    private Optional<Finding> earliest = Optional.empty();
    private boolean diverged;

    Findings(Consumer<Finding> listener) {
        this.listener = listener;
    }

    /** A mistake after which the model still knows what the member holds. */
    void add(Clause clause, String expected, Object found) {
        if (!diverged
                && earliest.filter(other -> other.clause().task() <= clause.task())
                        .isEmpty()) {
            earliest = Optional.of(new Finding(clause, expected, Wording.ofAny(found)));
        }
    }

    /** A mistake that leaves the member in another state than the model: whatever fails later follows from it. */
    void diverge(Clause clause, String expected, Object found) {
        if (!diverged) {
            earliest = Optional.of(new Finding(clause, expected, Wording.ofAny(found)));
            diverged = true;
        }
    }

    boolean hasDiverged() {
        return diverged;
    }

    /** The call is judged. */
    void flush() {
        Optional<Finding> finding = earliest;
        earliest = Optional.empty();
        finding.ifPresent(listener);
    }
}
