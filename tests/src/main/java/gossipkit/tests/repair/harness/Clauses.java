package gossipkit.tests.repair.harness;

import gossipkit.repair.Entry;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/** Names the broken clause of the lab "repair", from how two sets of entries differ. */
public final class Clauses {

    private Clauses() {}

    /** Returns the clause for a replica that holds the wrong entries after its puts. */
    public static String ofHeld(Map<String, Entry> expected, Map<String, Entry> found) {
        String key = Tree.keysThatDiffer(expected, found).first();
        Entry due = expected.get(key);
        if (due != null && due.value().isEmpty()) {
            return found.containsKey(key) ? "M2.a-deletion-competes" : "M2.a-deletion-is-kept";
        }
        return due != null && found.containsKey(key) ? "M1.the-winner-is-held" : "M1.every-key-is-held";
    }

    /** Returns the clause for two different sets of entries that have the same hash. */
    public static String ofCollision(Map<String, Entry> one, Map<String, Entry> other) {
        SortedSet<String> keys = Tree.keysThatDiffer(one, other);
        Entry mine = one.get(keys.first());
        Entry theirs = other.get(keys.first());
        if (keys.size() == 1 && mine != null && theirs != null) {
            if (mine.value().equals(theirs.value())) {
                return "T2.the-version-counts";
            } else if (mine.version() == theirs.version()) {
                return mine.value().isPresent() == theirs.value().isPresent()
                        ? "T2.the-value-counts"
                        : "T2.a-deletion-is-no-value";
            }
        }
        boolean renamed = one.size() == 1 && List.copyOf(one.values()).equals(List.copyOf(other.values()));
        return renamed ? "T2.the-key-counts" : "T2.other-entries-other-hash";
    }
}
