package gossipkit.grading.remote.disguise;

import gossipkit.grading.remote.host.Contract;
import gossipkit.grading.remote.host.EndlessCall;
import gossipkit.grading.remote.host.Wrapper;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** Puts all members in {@link Disguise}. */
public final class DisguisingWrapper implements Wrapper {

    private final LongSupplier secret;

    /** @param secret gives the secret number of the run that is under way */
    public DisguisingWrapper(LongSupplier secret) {
        this.secret = secret;
    }

    /** A member's random numbers follow from the secret and the test's own: equal arguments give equal members. */
    @Override
    public Object create(Contract contract, Constructor constructor, Object[] arguments) throws Throwable {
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

    /** Only what the rules speak of: null was refused, or a list cannot be changed. A message could name the class. */
    @Override
    public Throwable shown(Throwable thrown) {
        if (thrown instanceof OutOfMemoryError) {
            // That depends on the machine, so no test may take it for an answer.
            return new EndlessCall("ran out of memory");
        }
        Throwable kind = new IllegalStateException("the call threw an exception");
        if (thrown instanceof NullPointerException) {
            kind = new NullPointerException();
        } else if (thrown instanceof UnsupportedOperationException) {
            kind = new UnsupportedOperationException();
        }
        kind.setStackTrace(new StackTraceElement[0]);
        return kind;
    }
}
