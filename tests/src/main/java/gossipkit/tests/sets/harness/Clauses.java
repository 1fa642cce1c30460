package gossipkit.tests.sets.harness;

import gossipkit.sets.Dot;
import java.util.Map;
import java.util.Optional;

/** Names the broken clause of a "sets" rule, from how the result differs. A rule without clauses names itself. */
public final class Clauses {

    private Clauses() {}

    /** @param missing true if an element is missing, false if there is an extra element */
    static String ofElements(String rule, boolean missing) {
        return switch (rule) {
            case "E2" -> "E2.element-is-in";
            case "E4" -> missing ? "E4.others-stay" : "E4.element-is-gone";
            case "M1" -> missing ? "M1.new-dot-lives" : "M1.dead-dot-dies";
            default -> rule;
        };
    }

    /** Returns the clause that is broken if the dot (id of an add) is wrongly alive, dead (removed) or unseen. */
    static String ofDot(String rule, Dot dot, Meaning expected, Meaning found) {
        boolean shouldLive = isAlive(dot, expected);
        boolean shouldBeDead = !shouldLive && expected.dots().containsKey(dot);
        return switch (rule) {
            case "E2" -> "E2.old-dots-die";
            case "E4" ->
                !shouldBeDead ? "E4.others-stay" : isAlive(dot, found) ? "E4.element-is-gone" : "E4.dot-stays-seen";
            case "M1" ->
                shouldLive
                        ? "M1.new-dot-lives"
                        : shouldBeDead && isAlive(dot, found) ? "M1.dead-dot-dies" : "M1.seen-dots-are-kept";
            case "D1" -> expected.dots().containsKey(dot) ? "D1.all-that-changed" : "D1.nothing-else";
            default -> rule;
        };
    }

    public static String ofDelta(Meaning expected, Meaning found) {
        boolean complete = hasAll(found.dots(), expected.dots())
                && hasAll(found.increments(), expected.increments())
                && hasAll(found.decrements(), expected.decrements());
        return complete ? "D1.nothing-else" : "D1.all-that-changed";
    }

    /** Returns the clause of rule M3 that requires {@code merge} to return the given value. */
    public static String ofAnswer(boolean changed) {
        return changed ? "M3.news-is-true" : "M3.no-news-is-false";
    }

    private static boolean isAlive(Dot dot, Meaning meaning) {
        return meaning.dots().getOrDefault(dot, Optional.empty()).isPresent();
    }

    private static <K, V> boolean hasAll(Map<K, V> all, Map<K, V> some) {
        return all.entrySet().containsAll(some.entrySet());
    }
}
