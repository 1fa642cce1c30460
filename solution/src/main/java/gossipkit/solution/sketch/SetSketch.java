package gossipkit.solution.sketch;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.Registers;
import gossipkit.sketch.Shape;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import java.util.Set;
import java.util.TreeSet;

/** A Bloom filter and a HyperLogLog that are given the same items. */
public final class SetSketch implements Sketch {

    private final SketchSettings settings;
    private final Hasher hasher;
    private final Bloom bloom;
    private final Ranks ranks;

    /** The number of digests so far. It never repeats, so it serves as their salt (D2). */
    private long digests;

    /** Starts the sketch of an empty set. */
    public SetSketch(SketchSettings settings, Hasher hasher) {
        this.settings = settings;
        this.hasher = hasher;
        this.bloom = new Bloom(settings.shape(), settings.salt(), hasher);
        this.ranks = new Ranks(settings.precision());
    }

    @Override
    public void add(Bytes item) {
        bloom.add(item);
        // Also if the filter seemed to have the item: that may be a false positive (H3).
        ranks.add(hasher.hash(settings.salt(), item).first());
    }

    @Override
    public boolean mightContain(Bytes item) {
        return bloom.mightContain(item);
    }

    @Override
    public Filter filter() {
        return bloom.toFilter();
    }

    @Override
    public Shape shapeFor(long items, double rate) {
        return Bloom.shapeFor(items, rate);
    }

    @Override
    public Registers registers() {
        return ranks.toRegisters();
    }

    @Override
    public long estimate() {
        return ranks.estimate();
    }

    @Override
    public boolean merge(Filter filter, Registers registers) {
        // Both arguments are examined before either is taken in (M3, R1).
        SketchSettings theirs = new SketchSettings(filter.shape(), filter.salt(), registers.precision());
        if (!theirs.equals(settings)) {
            return false;
        }
        bloom.merge(filter);
        ranks.merge(registers);
        return true;
    }

    @Override
    public Filter digest(Set<Bytes> items, double rate) {
        Shape shape = shapeFor(items.size(), rate);
        digests++;
        Bloom digest = new Bloom(shape, digests, hasher);
        items.forEach(digest::add);
        return digest.toFilter();
    }

    @Override
    public Set<Bytes> lacking(Filter digest, Set<Bytes> items) {
        Bloom theirs = new Bloom(digest.shape(), digest.salt(), hasher);
        theirs.merge(digest);
        Set<Bytes> lacking = new TreeSet<>(items);
        lacking.removeIf(theirs::mightContain);
        return lacking;
    }
}
