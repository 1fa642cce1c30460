package gossipkit.tests.protocol;

import gossipkit.sim.ProtocolCrash;
import java.util.function.Supplier;

/** Calls members under test, so that a report shows an exception as their crash, and not as a fault of the check. */
public final class Guard {

    private Guard() {}

    /**
     * What the call returns.
     *
     * @param member the name of the member
     * @param text the call, as a report shows it
     * @throws ProtocolCrash if it throws, or returns null
     */
    public static <T> T call(String member, String text, Supplier<T> call) {
        try {
            return present(call.get());
        } catch (Exception | StackOverflowError thrown) {
            throw new ProtocolCrash(member, text, thrown);
        }
    }

    static <T> T present(T result) {
        if (result == null) {
            throw new IllegalStateException("it returned null");
        }
        return result;
    }
}
