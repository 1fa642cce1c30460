package gossipkit.grading.remote.host;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Throws on what a submission or another thread threw, whatever it is: to its caller it must look like a plain call. */
public final class AsItIs {

    private AsItIs() {}

    /**
     * Never returns; the result is for {@code throw}, so that the compiler knows.
     *
     * @param thrown also a checked exception
     */
    public static RuntimeException thrown(Throwable thrown) {
        throw AsItIs.<RuntimeException>unchecked(thrown);
    }

    /** Waits for what another thread does, and returns or throws as if this one had done it. */
    public static <T> T resultOf(CompletableFuture<T> work) {
        try {
            return work.join();
        } catch (CompletionException e) {
            throw thrown(e.getCause());
        }
    }

    @SuppressWarnings("unchecked")
    private static <E extends Throwable> E unchecked(Throwable thrown) throws E {
        throw (E) thrown;
    }
}
