package gossipkit.grading.mutation;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Where a result in the mutation report comes from: this run, a {@link FailureRecord}, the cache or PIT's file. */
public enum ResultOrigin {
    NOW("run now"),
    RECORD("from the record"),
    RECORD_AND_NOW("from the record with the course's checks run now"),
    RECORD_AND_CACHE("from the record with the course's checks from the cache"),
    CACHE("from the cache"),
    PIT_FILE("from a mutations.xml");

    private final String text;

    ResultOrigin(String text) {
        this.text = text;
    }

    /** For example {@code from the record, not run now}, or {@code results: 2 run now, 129 from the record}. */
    public static String describe(List<ResultOrigin> results) {
        Map<ResultOrigin, Long> counts =
                results.stream().collect(Collectors.groupingBy(origin -> origin, TreeMap::new, Collectors.counting()));
        if (counts.size() == 1) {
            return results.get(0).text + (List.of(NOW, RECORD_AND_NOW).contains(results.get(0)) ? "" : ", not run now");
        }
        return counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey().text)
                .collect(Collectors.joining(", ", "results: ", ""));
    }

    public static boolean areAllNow(List<ResultOrigin> results) {
        return results.stream().allMatch(NOW::equals);
    }
}
