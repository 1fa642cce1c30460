package gossipkit.grading.cluster.simulation;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** What happened when, a row each. In JSON it is an object with an array for each column. */
public final class Rows {

    private final Map<String, Column> columns = new LinkedHashMap<>();
    private long lastMillis;
    private int length;

    /** @param names of the columns; the first one holds times */
    public Rows(String... names) {
        for (String name : names) {
            columns.put(name, new Column());
        }
    }

    public void add(long atMillis, long... others) {
        Iterator<Column> column = columns.values().iterator();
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

    @JsonAnyGetter
    Map<String, Column> columns() {
        return columns;
    }
}
