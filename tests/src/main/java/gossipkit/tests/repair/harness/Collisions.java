package gossipkit.tests.repair.harness;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairConfig;
import gossipkit.repair.Replica;
import gossipkit.tests.Subject;
import gossipkit.tests.repair.harness.Pairs.Pair;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds out why two contents have one root. It asks replicas of its own, so the run that a report draws stays as it is. */
public final class Collisions {

    private static final RepairConfig FLAT = RepairConfig.defaults().withDepth(1);

    private Collisions() {}

    /** Whether another key in the same bucket gives another root. */
    public static boolean seesKeys() {
        Entry entry = Entry.of(1, Bytes.of((byte) 1));
        return !rootOf(Map.of("eve", entry)).equals(rootOf(Map.of("leo", entry)));
    }

    /** Whether keys count at all, and that content has another root without that key. */
    public static boolean seesKey(RepairConfig config, Map<String, Entry> content, String key) {
        Map<String, Entry> rest = new TreeMap<>(content);
        rest.remove(key);
        return seesKeys() && !rootOf(config, content).equals(rootOf(config, rest));
    }

    /**
     * Whether a part of the difference alone gives another root. If so, the hash does not just leave that part out: the
     * rest of the difference makes up for it.
     */
    public static boolean runsTogether(Pair pair) {
        Bytes root = rootOf(pair.one());
        return halfway(pair).anyMatch(content -> !rootOf(content).equals(root));
    }

    /** The first of two entries alone, or the only entry with one field of the other content. */
    private static Stream<Map<String, Entry>> halfway(Pair pair) {
        Map.Entry<String, Entry> one = new TreeMap<>(pair.one()).firstEntry();
        if (pair.one().size() > 1) {
            return Stream.of(Map.ofEntries(one));
        }
        Map.Entry<String, Entry> other = new TreeMap<>(pair.other()).firstEntry();
        Entry mine = one.getValue();
        Entry theirs = other.getValue();
        return Stream.of(
                Map.of(other.getKey(), mine),
                Map.of(one.getKey(), new Entry(theirs.version(), mine.value())),
                Map.of(one.getKey(), new Entry(mine.version(), theirs.value())));
    }

    /** Whether a new replica has another root for that content. If so, the given root is one that was kept too long. */
    public static boolean isStale(RepairConfig config, Map<String, Entry> content, Bytes root) {
        return !root.equals(rootOf(config, content));
    }

    private static Bytes rootOf(Map<String, Entry> content) {
        return rootOf(FLAT, content);
    }

    private static Bytes rootOf(RepairConfig config, Map<String, Entry> content) {
        Replica replica = Subject.make(Replica.class, config);
        new TreeMap<>(content).forEach(replica::put);
        return replica.root();
    }
}
