package gossipkit.grading.cluster.simulation;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.LongStream;

/** What happened when, a row each. In JSON it is an object with an array for each column. */
public final class Rows {

    private final Map<String, LongStream.Builder> columns = new LinkedHashMap<>();
    private long lastMillis;
    private int length;

    /** @param names of the columns; the first one holds times */
    public Rows(String... names) {
        for (String name : names) {
            columns.put(name, LongStream.builder());
        }
    }

    public void add(long atMillis, long... others) {
        Iterator<LongStream.Builder> column = columns.values().iterator();
        // The distance from the row before has fewer digits.
        column.next().add(atMillis - lastMillis);
        lastMillis = atMillis;
        for (long number : others) {
            column.next().add(number);
        }
        length++;
    }

    public int length() {
        return length;
    }

    /** Everything that was added. Nothing can be added any more. */
    @JsonAnyGetter
    Map<String, long[]> columns() {
        Map<String, long[]> arrays = new LinkedHashMap<>();
        columns.forEach((name, column) -> arrays.put(name, column.build().toArray()));
        return arrays;
    }
}
