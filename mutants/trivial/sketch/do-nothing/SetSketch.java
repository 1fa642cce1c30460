package gossipkit.exercise.sketch;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.Registers;
import gossipkit.sketch.Shape;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import java.util.Set;

/** Answers every call, and does nothing. */
public final class SetSketch implements Sketch {

    private final SketchSettings settings;

    public SetSketch(SketchSettings settings, Hasher hasher) {
        this.settings = settings;
    }

    @Override
    public void add(Bytes item) {}

    @Override
    public boolean mightContain(Bytes item) {
        return false;
    }

    @Override
    public Filter filter() {
        return new Filter(settings.shape(), settings.salt(), Bytes.of(new byte[settings.shape().bytes()]));
    }

    @Override
    public Shape shapeFor(long items, double rate) {
        return settings.shape();
    }

    @Override
    public Registers registers() {
        return new Registers(Bytes.of(new byte[1 << settings.precision()]));
    }

    @Override
    public long estimate() {
        return 0;
    }

    @Override
    public boolean merge(Filter filter, Registers registers) {
        return false;
    }

    @Override
    public Filter digest(Set<Bytes> items, double rate) {
        return filter();
    }

    @Override
    public Set<Bytes> lacking(Filter digest, Set<Bytes> items) {
        return Set.of();
    }
}
