package gossipkit.tests.swim.model;

import gossipkit.tests.swim.harness.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Collects what is wrong with one call, and passes on the findings of the earliest task: the others may follow from it. */
final class Findings {

    private final Consumer<Finding> listener;
    private final List<Finding> earliest = new ArrayList<>();
    private boolean diverged;

    Findings(Consumer<Finding> listener) {
        this.listener = listener;
    }

    /** A mistake after which the model still knows what the member holds. */
    void add(Clause clause, String expected, Object found) {
        boolean follows = earliest.stream()
                .anyMatch(other -> other.clause() == clause || other.clause().task() < clause.task());
        if (!diverged && !follows) {
            earliest.removeIf(other -> other.clause().task() > clause.task());
            earliest.add(new Finding(clause, expected, Wording.ofAny(found), false));
        }
    }

    /** A mistake that leaves the member in another state than the model: whatever fails later follows from it. */
    void diverge(Clause clause, String expected, Object found) {
        if (!diverged) {
            earliest.clear();
            earliest.add(new Finding(clause, expected, Wording.ofAny(found), true));
            diverged = true;
        }
    }

    /** The call is judged. */
    void flush() {
        if (!earliest.isEmpty()) {
            List<Finding> found = List.copyOf(earliest);
            earliest.clear();
            found.forEach(listener);
        }
    }
}
