package gossipkit.exercise.sketch;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.Registers;
import gossipkit.sketch.Shape;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import java.util.Set;

/**
 * A Bloom filter and a HyperLogLog of one set: the class that you write. {@code exercise/sketch/README.md} has the tasks
 * and the rules (F1, S1, …). {@link Sketch} describes each call.
 *
 * <p>Replace each {@code throw new UnsupportedOperationException(…)} with your code, and delete its {@code TODO}
 * comments when they are done. Helper classes in this package are welcome. Run {@code grading/kit grade sketch} as often
 * as you like.
 */
public final class SetSketch implements Sketch {

    private final SketchSettings settings;
    private final Hasher hasher;

    /**
     * Starts the sketch of an empty set.
     *
     * @param settings the shape of the filter, the salt, and the precision of the registers
     * @param hasher gives every hash that you need
     */
    public SetSketch(SketchSettings settings, Hasher hasher) {
        this.settings = settings;
        this.hasher = hasher;
    }

    /** Tasks 1 and 3, filter and registers: rules F1, F2, H1, H2 and H3. */
    @Override
    public void add(Bytes item) {
        // TODO 1: set the item's positions.
        // TODO 3: raise the item's register to its rank.
        throw new UnsupportedOperationException("TODO 1: add");
    }

    /** Task 1, filter: rule F3. */
    @Override
    public boolean mightContain(Bytes item) {
        // TODO 1: look at the item's positions.
        throw new UnsupportedOperationException("TODO 1: mightContain");
    }

    /** Task 1, filter: rule F2. */
    @Override
    public Filter filter() {
        // TODO 1: the bits, with the shape and the salt of the settings.
        throw new UnsupportedOperationException("TODO 1: filter");
    }

    /** Task 2, size: rules S1 and S2. */
    @Override
    public Shape shapeFor(long items, double rate) {
        // TODO 2: first the bits, and from them the hashes.
        throw new UnsupportedOperationException("TODO 2: shapeFor");
    }

    /** Task 3, registers: rule H3. */
    @Override
    public Registers registers() {
        // TODO 3: one byte for each register.
        throw new UnsupportedOperationException("TODO 3: registers");
    }

    /** Task 4, merge: rules M1, M2 and M3. */
    @Override
    public boolean merge(Filter filter, Registers registers) {
        // TODO 4: decide whether they fit, and then take in both or neither.
        throw new UnsupportedOperationException("TODO 4: merge");
    }

    /** Task 5, estimate: rules E1, E2 and E3. */
    @Override
    public long estimate() {
        // TODO 5: the raw estimate, or the one for small counts.
        throw new UnsupportedOperationException("TODO 5: estimate");
    }

    /** Task 6, digest: rules D1, D2 and D4. */
    @Override
    public Filter digest(Set<Bytes> items, double rate) {
        // TODO 6: a new filter of these items, with a new salt.
        throw new UnsupportedOperationException("TODO 6: digest");
    }

    /** Task 6, digest: rules D3 and D4. */
    @Override
    public Set<Bytes> lacking(Filter digest, Set<Bytes> items) {
        // TODO 6: the items that are certainly not in the digest.
        throw new UnsupportedOperationException("TODO 6: lacking");
    }
}
