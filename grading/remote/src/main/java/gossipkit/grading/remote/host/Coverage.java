package gossipkit.grading.remote.host;

import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import java.io.IOException;
import java.util.BitSet;
import java.util.Optional;

/**
 * Records which probes (coverage points in the bytecode) a run reaches. The grader adds probes only to the copy of a
 * submission in which it looks for suspicious lines, and only the grader knows the line of each probe.
 *
 * <p>Code that runs between calls is left out, such as that of a returned collection: a submission's own process runs
 * it at other times than a check does.
 */
public final class Coverage {

    public static final int PROBES_MAX = Short.MAX_VALUE;

    /** The number of consecutive probes that an {@code observe} method chooses from. */
    public static final int OUTCOMES = 3;

    private static final BitSet REACHED = new BitSet();

    private static boolean inCall;

    private Coverage() {}

    public static void beginCall() {
        inCall = true;
    }

    public static void endCall() {
        inCall = false;
    }

    /** Returns the probes that were reached, and clears them. */
    public static BitSet take() {
        BitSet taken = (BitSet) REACHED.clone();
        REACHED.clear();
        return taken;
    }

    /** Adds the probes that a whole test has reached, here or in another process. */
    public static void add(BitSet probes) {
        REACHED.or(probes);
    }

    /** Called by each probe. */
    public static void reach(int probe) {
        if (inCall) {
            REACHED.set(probe);
        }
    }

    /** Records how two numbers compare: reaches the first probe for less, the next for equal, the third for greater. */
    public static void observe(int left, int right, int firstProbe) {
        observe((long) left - right, firstProbe);
    }

    /** Reaches the first probe for a negative number, the second for zero, and the third for a positive one. */
    public static void observe(long value, int firstProbe) {
        reach(firstProbe + 1 + Long.signum(value));
    }

    /** Reaches the first probe for the same object, and the second for two objects. */
    public static void observe(Object left, Object right, int firstProbe) {
        reach(left == right ? firstProbe : firstProbe + 1);
    }

    /** Reaches the first probe for null or an empty {@link Optional}, and the second for anything else. */
    public static void observe(Object value, int firstProbe) {
        reach(value == null || Optional.empty().equals(value) ? firstProbe : firstProbe + 1);
    }

    public static void write(Encoder to, BitSet probes) {
        to.blob(probes.toByteArray());
    }

    public static BitSet read(Decoder from) throws IOException {
        byte[] bits = from.blob();
        if (bits.length > PROBES_MAX / Byte.SIZE + 1) {
            throw new IOException("more probes than there can be");
        }
        return BitSet.valueOf(bits);
    }
}
