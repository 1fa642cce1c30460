package gossipkit.grading.remote.disguise;

import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.HostWrapper;
import gossipkit.grading.remote.wire.Contract;
import java.lang.reflect.Constructor;
import java.util.NoSuchElementException;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** Wraps each member in a {@link Disguise}, so that a learner's test cannot tell which implementation it calls. */
public final class DisguisingWrapper implements HostWrapper {

    private final LongSupplier secret;
    private String apiPackage = "";

    /** @param secret supplies the secret seed of the current run */
    public DisguisingWrapper(LongSupplier secret) {
        this.secret = secret;
    }

    /** A member's random numbers derive from the secret and the test's generator, so equal arguments act alike. */
    @Override
    public Object create(Contract contract, Constructor constructor, Object[] arguments) throws Throwable {

        apiPackage = contract.type().getPackageName();
        SplittableRandom random = new SplittableRandom(secret.getAsLong());
        Object[] secretArguments = arguments.clone();
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i] instanceof RandomGenerator given) {
                random = new SplittableRandom(given.nextLong() ^ random.nextLong());
                secretArguments[i] = random.split();
            }
        }
        return Disguise.of(contract.type(), constructor.call(secretArguments), random);
    }

    /** Keeps an exception of the API types. Others lose their message, which could reveal the implementation. */
    @Override
    public Throwable shown(Throwable thrown) {
        if (thrown instanceof OutOfMemoryError) {
            // Memory depends on the machine, so no test may treat this as a result.
            return new EndlessCall("ran out of memory");
        }
        Throwable visible = new IllegalStateException("the call threw an exception");
        if (thrown.getClass().getPackageName().equals(apiPackage)) {
            visible = thrown;
        } else if (thrown instanceof IllegalArgumentException) {
            visible = new IllegalArgumentException();
        } else if (thrown instanceof NoSuchElementException) {
            visible = new NoSuchElementException();
        } else if (thrown instanceof IndexOutOfBoundsException) {
            visible = new IndexOutOfBoundsException();
        } else if (thrown instanceof ArithmeticException) {
            visible = new ArithmeticException();
        } else if (thrown instanceof NullPointerException) {
            visible = new NullPointerException();
        } else if (thrown instanceof UnsupportedOperationException) {
            visible = new UnsupportedOperationException();
        }
        visible.setStackTrace(new StackTraceElement[0]);
        return visible;
    }
}
