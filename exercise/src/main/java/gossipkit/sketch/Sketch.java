package gossipkit.sketch;

import gossipkit.net.Bytes;
import java.util.Set;

/**
 * A summary of a set, of a fixed size: a Bloom filter and a HyperLogLog. Its host keeps the items, makes one call at a
 * time, and carries filters and registers between members: late, twice, in any order, or never.
 *
 * <p>No call throws an exception for well-formed arguments. If an argument is null, the call throws
 * {@link NullPointerException} and changes nothing (rule R1).
 */
public interface Sketch {

    /** Sets the item's bit positions in the {@link Filter} (F1, F2), and updates the {@link Registers} (H1, H2, H3). */
    void add(Bytes item);

    /** Whether all positions of the item are set (F3). False means that it was certainly never added. */
    boolean mightContain(Bytes item);

    /** The filter as it is now, with the shape and salt of the settings (F2). */
    Filter filter();

    /**
     * The shape that suits this number of items (S1, S2). The settings play no part.
     *
     * @param items how many items the filter will hold; not negative
     * @param rate the share of false positives that is wanted, from 1e-9 to 0.5
     */
    Shape shapeFor(long items, double rate);

    /** The registers as they are now (H3). */
    Registers registers();

    /** About how many different items were added, here and in the sketches that were merged (E1, E2, E3). */
    long estimate();

    /**
     * Takes in the filter and the registers of another sketch (M1, M2).
     *
     * @return whether their shape, salt and precision are those of the settings. If not, nothing has changed (M3)
     */
    boolean merge(Filter filter, Registers registers);

    /**
     * A digest tells a peer "this is what I have": a new filter of these items, with a salt that no earlier digest had
     * (D1, D2, D4). The salt is a number that goes into every hash.
     *
     * @param items the host's items, whether or not they were added; do not change the set
     * @param rate as for {@link #shapeFor}
     */
    Filter digest(Set<Bytes> items, double rate);

    /**
     * "Of my items, you lack these": those that have a clear position in the digest (D3, D4).
     *
     * @param digest from another member, with any shape and salt
     * @param items the host's items; do not change the set
     */
    Set<Bytes> lacking(Filter digest, Set<Bytes> items);
}
