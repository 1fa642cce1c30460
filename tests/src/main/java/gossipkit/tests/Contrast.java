package gossipkit.tests;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Formats an expected and an actual value for a failure message, so that the difference is easy to see. */
public final class Contrast {

    /** Of larger collections only the elements that differ are printed: a report would cut them off. */
    private static final int PRINTED_IN_FULL_MAX = 10;

    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\w.:-]+");

    private Contrast() {}

    /** @param what names the compared value; the message begins with it */
    public static RuleBroken broken(String rule, String what, Object expected, Object found) {
        String demanded = text(expected, found);
        String shown = text(found, expected);
        if (demanded.equals(shown)) {
            demanded += " (" + typeOf(expected) + ")";
            shown += " (" + typeOf(found) + ")";
        }
        return new RuleBroken(rule, what + ": " + demanded, shown);
    }

    private static String typeOf(Object value) {
        return value == null ? "no object" : value.getClass().getSimpleName();
    }

    /** Formats {@code value}. If either is a large collection, lists only the elements that {@code other} lacks. */
    public static String text(Object value, Object other) {
        if (!(value instanceof Collection<?> || value instanceof Map<?, ?>)) {
            return String.valueOf(value);
        }
        List<String> all = elements(value);
        List<String> others = elements(other);
        if (Math.max(all.size(), others.size()) <= PRINTED_IN_FULL_MAX) {
            return enclosed(value, all);
        }
        List<String> unshared = new ArrayList<>(all);
        others.forEach(unshared::remove);
        if (unshared.isEmpty() && all.size() == others.size() && !all.equals(others)) {
            int place = Arrays.mismatch(all.toArray(), others.toArray());
            return all.get(place) + " at index " + place;
        }
        int sharedCount = all.size() - unshared.size();
        return enclosed(value, unshared) + (sharedCount == 0 ? "" : " and the " + sharedCount + " that both have");
    }

    private static String enclosed(Object collection, List<String> elements) {
        String joined = String.join(", ", elements);
        return collection instanceof Map<?, ?> ? "{" + joined + "}" : "[" + joined + "]";
    }

    /** The elements of a set are sorted: many sets have another order each time Java starts. */
    private static List<String> elements(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> element(entry.getKey()) + "=" + element(entry.getValue()))
                    .toList();
        }
        Stream<String> texts = value instanceof Collection<?> all ? all.stream().map(Contrast::element) : Stream.of();
        return (value instanceof Set<?> ? texts.sorted() : texts).toList();
    }

    /** Quotes a string that could be overlooked, or mistaken for two elements or for null. */
    public static String element(Object element) {
        return element instanceof String text && (!NEEDS_NO_QUOTES.matcher(text).matches() || text.equals("null"))
                ? '"' + text + '"'
                : String.valueOf(element).isEmpty() ? "(empty)" : String.valueOf(element);
    }
}
