package gossipkit.grading.remote.testrunner;

/** Thrown when a check reaches test or given code that does not compile with the submission. Catching it is futile. */
public final class NotCompiled extends Error {

    private static final long serialVersionUID = 1L;

    private NotCompiled(String reason) {
        super(reason);
    }

    /** Called by the stub that replaces such code. The stub throws the result. */
    public static Error reached(String reason) {
        NotCompiled error = new NotCompiled(reason);
        CallMeter.stop(error);
        return error;
    }
}
