package gossipkit.grading.remote.objects;

import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.IntSupplier;
import java.util.function.IntUnaryOperator;

/** Draws its numbers from a {@link Random} on the other side, which may be a test's own subclass. */
final class ForwardingRandom extends Random {

    private static final long serialVersionUID = 1L;

    private final transient Object[] parts;

    ForwardingRandom(Object[] parts) {
        super(0);
        this.parts = parts;
    }

    static Object[] partsOf(Random random) {
        return Shape.parts(
                (IntSupplier) random::nextInt,
                (IntUnaryOperator) random::nextInt,
                (DoubleSupplier) random::nextDouble,
                (BooleanSupplier) random::nextBoolean);
    }

    @Override
    protected int next(int bits) {
        return ((IntSupplier) parts[0]).getAsInt() >>> Integer.SIZE - bits;
    }

    @Override
    public int nextInt(int bound) {
        return ((IntUnaryOperator) parts[1]).applyAsInt(bound);
    }

    @Override
    public double nextDouble() {
        return ((DoubleSupplier) parts[2]).getAsDouble();
    }

    @Override
    public boolean nextBoolean() {
        return ((BooleanSupplier) parts[3]).getAsBoolean();
    }
}
