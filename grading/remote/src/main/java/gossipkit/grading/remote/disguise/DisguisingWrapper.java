package gossipkit.grading.remote.disguise;

import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.Wrapper;
import gossipkit.grading.remote.wire.Contract;
import java.lang.reflect.Constructor;
import java.util.NoSuchElementException;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** Puts all members in {@link Disguise}. */
public final class DisguisingWrapper implements Wrapper {

    private final LongSupplier secret;
    private String vocabulary = "";

    /** @param secret gives the secret number of the run that is under way */
    public DisguisingWrapper(LongSupplier secret) {
        this.secret = secret;
    }

    /** A member's random numbers follow from the secret and the test's own: equal arguments give equal members. */
    @Override
    public Object create(Contract contract, Constructor constructor, Object[] arguments) throws Throwable {

        vocabulary = contract.type().getPackageName();
        SplittableRandom chance = new SplittableRandom(secret.getAsLong());
        Object[] secretArguments = arguments.clone();
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i] instanceof RandomGenerator given) {
                chance = new SplittableRandom(given.nextLong() ^ chance.nextLong());
                secretArguments[i] = chance.split();
            }
        }
        return Disguise.of(contract.type(), constructor.call(secretArguments), chance);
    }

    /** Only what rules speak of: an exception of the vocabulary, or the kind of one of the JDK. A message could name the class. */
    @Override
    public Throwable shown(Throwable thrown) {
        if (thrown instanceof OutOfMemoryError) {
            // That depends on the machine, so no test may take it for an answer.
            return new EndlessCall("ran out of memory");
        }
        Throwable kind = new IllegalStateException("the call threw an exception");
        if (thrown.getClass().getPackageName().equals(vocabulary)) {
            kind = thrown;
        } else if (thrown instanceof IllegalArgumentException) {
            kind = new IllegalArgumentException();
        } else if (thrown instanceof NoSuchElementException) {
            kind = new NoSuchElementException();
        } else if (thrown instanceof IndexOutOfBoundsException) {
            kind = new IndexOutOfBoundsException();
        } else if (thrown instanceof ArithmeticException) {
            kind = new ArithmeticException();
        } else if (thrown instanceof NullPointerException) {
            kind = new NullPointerException();
        } else if (thrown instanceof UnsupportedOperationException) {
            kind = new UnsupportedOperationException();
        }
        kind.setStackTrace(new StackTraceElement[0]);
        return kind;
    }
}
