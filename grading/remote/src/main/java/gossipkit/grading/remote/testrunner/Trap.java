package gossipkit.grading.remote.testrunner;

import java.util.Optional;

/** Thrown when a learner's test reaches code that is forbidden, or did not compile. Catching it does not help. */
public final class Trap extends Error {

    private static final long serialVersionUID = 1L;

    private static volatile Trap first;

    private Trap(String reason) {
        super(reason);
    }

    /** Called in place of code that did not compile. The grader tells the two causes apart by the method's name. */
    public static Error notCompiled(String reason) {
        return reached(reason);
    }

    /** Called by the stub that replaces forbidden code. The stub throws the result. */
    public static Error reached(String reason) {
        Trap trap = new Trap(reason);
        if (first == null) {
            first = trap;
        }
        return trap;
    }

    /** Returns and clears the first trap that was reached. */
    static Optional<Trap> take() {
        Optional<Trap> reached = Optional.ofNullable(first);
        first = null;
        return reached;
    }
}
