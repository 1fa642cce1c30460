package gossipkit.grading.remote.testrunner;

import java.util.Optional;

/** A test has reached code that is forbidden, or that did not compile. Catching this error does not help. */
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

    /** Called in place of forbidden code, which throws the result. */
    public static Error reached(String reason) {
        Trap trap = new Trap(reason);
        if (first == null) {
            first = trap;
        }
        return trap;
    }

    /** The first trap that was reached since this was last asked. */
    static Optional<Trap> take() {
        Optional<Trap> reached = Optional.ofNullable(first);
        first = null;
        return reached;
    }
}
