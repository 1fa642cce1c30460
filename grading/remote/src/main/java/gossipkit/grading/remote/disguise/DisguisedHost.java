package gossipkit.grading.remote.disguise;

import gossipkit.grading.remote.host.Contract;
import gossipkit.grading.remote.host.Decoder;
import gossipkit.grading.remote.host.Host;
import gossipkit.grading.remote.host.Wrapper;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** A host whose members are all in {@link Disguise}. The request to load an implementation brings a secret number. */
public final class DisguisedHost implements Wrapper {

    private final long secret;

    DisguisedHost(long secret) {
        this.secret = secret;
    }

    /** Serves the grader at the other end of the standard streams. */
    public static void main(String[] arguments) throws IOException {
        Host.serve(DisguisedHost::read);
    }

    private static Wrapper read(Decoder request) throws IOException {
        // What an implementation prints could name it.
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        System.setOut(nowhere);
        System.setErr(nowhere);
        return new DisguisedHost(request.i64());
    }

    /** A member's random numbers follow from the secret and the test's own: equal arguments give equal members. */
    @Override
    public Object create(Contract contract, Constructor constructor, Object[] arguments) throws Throwable {
        SplittableRandom chance = new SplittableRandom(secret);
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
