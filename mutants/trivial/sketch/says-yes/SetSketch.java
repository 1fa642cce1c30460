package gossipkit.exercise.sketch;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.Registers;
import gossipkit.sketch.Shape;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import java.util.Set;

/** Plays safe: it might contain everything, accepts every merge, and sends every item. */
public final class SetSketch implements Sketch {

    private final SketchSettings settings;
    private long digests;

    public SetSketch(SketchSettings settings, Hasher hasher) {
        this.settings = settings;
    }

    @Override
    public void add(Bytes item) {}

    @Override
    public boolean mightContain(Bytes item) {
        return true;
    }

    @Override
    public Filter filter() {
        return new Filter(settings.shape(), settings.salt(), Bytes.of(new byte[settings.shape().bytes()]));
    }

    @Override
    public Shape shapeFor(long items, double rate) {
        return new Shape(2, 1);
    }

    @Override
    public Registers registers() {
        return new Registers(Bytes.of(new byte[1 << settings.precision()]));
    }

    @Override
    public long estimate() {
        return 1;
    }

    @Override
    public boolean merge(Filter filter, Registers registers) {
        return true;
    }

    @Override
    public Filter digest(Set<Bytes> items, double rate) {
        return new Filter(new Shape(2, 1), digests++, Bytes.parse("00"));
    }

    @Override
    public Set<Bytes> lacking(Filter digest, Set<Bytes> items) {
        return items;
    }
}
