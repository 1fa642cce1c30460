package gossipkit.grading.cluster.simulation;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.stream.LongStream;

/** A column of numbers that grows at its end. In JSON it is an array. */
public final class Column {

    private final LongStream.Builder numbers = LongStream.builder();

    public void add(long number) {
        numbers.add(number);
    }

    /** Everything that was added. Nothing can be added any more. */
    @JsonValue
    long[] toArray() {
        return numbers.build().toArray();
    }
}
