package gossipkit.sketch;

import java.util.Objects;

/**
 * The settings of a sketch. Two sketches can be merged only if theirs are equal.
 *
 * @param shape the size of the filter. Too few bits give many false positives; too many waste bandwidth
 * @param salt goes into every hash for the filter and the registers; any number will do
 * @param precision p, from 4 to 16: there are 2^p registers. Raising p by 2 halves the error, and takes four
 *     times the bytes
 */
public record SketchSettings(Shape shape, long salt, int precision) {

    /**
     * @throws NullPointerException if the shape is null
     * @throws IllegalArgumentException if the precision is out of its range
     */
    public SketchSettings {
        Objects.requireNonNull(shape, "shape");
        if (precision < Registers.MIN_PRECISION || precision > Registers.MAX_PRECISION) {
            throw new IllegalArgumentException("the precision is 4 to 16, not " + precision);
        }
    }

    /** 9,586 bits and 7 hashes, which suit 1,000 items at 1 % false positives; salt 0; precision 10. */
    public static SketchSettings defaults() {
        return new SketchSettings(new Shape(9586, 7), 0, 10);
    }

    /** These settings with another shape. */
    public SketchSettings withShape(Shape newShape) {
        return new SketchSettings(newShape, salt, precision);
    }

    /** These settings with another salt. */
    public SketchSettings withSalt(long newSalt) {
        return new SketchSettings(shape, newSalt, precision);
    }

    /** These settings with another precision. */
    public SketchSettings withPrecision(int newPrecision) {
        return new SketchSettings(shape, salt, newPrecision);
    }
}
