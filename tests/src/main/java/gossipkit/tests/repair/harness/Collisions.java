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

/**
 * Finds out why two different sets of entries have the same root hash in the lab "repair". It uses new replicas, so the
 * run that a report draws stays unchanged.
 */
public final class Collisions {

    private static final RepairConfig DEPTH_ONE = RepairConfig.defaults().withDepth(1);

    private Collisions() {}

    /** Whether keys affect the root hash: one entry is hashed under two keys of the same bucket. */
    public static boolean seesKeys() {
        Entry entry = Entry.of(1, Bytes.of((byte) 1));
        return !rootOf(Map.of("eve", entry)).equals(rootOf(Map.of("leo", entry)));
    }

    /** Whether keys affect the root at all, and removing the given key changes the root of the content. */
    public static boolean seesKey(RepairConfig config, Map<String, Entry> content, String key) {
        Map<String, Entry> rest = new TreeMap<>(content);
        rest.remove(key);
        return seesKeys() && !rootOf(config, content).equals(rootOf(config, rest));
    }

    /**
     * Whether a part of the pair's difference alone changes the root. If so, the hash omits no field, but joins fields
     * so that the rest of the difference cancels that part.
     */
    public static boolean runsTogether(Pair pair) {
        Bytes root = rootOf(pair.one());
        return partialChanges(pair).anyMatch(content -> !rootOf(content).equals(root));
    }

    /** Of several entries in pair.one(), keeps the first. A single entry gets one field at a time from pair.other(). */
    private static Stream<Map<String, Entry>> partialChanges(Pair pair) {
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

    /** Whether a new replica computes another root for the content. If so, the given root is an outdated cached one. */
    public static boolean isStale(RepairConfig config, Map<String, Entry> content, Bytes root) {
        return !root.equals(rootOf(config, content));
    }

    private static Bytes rootOf(Map<String, Entry> content) {
        return rootOf(DEPTH_ONE, content);
    }

    private static Bytes rootOf(RepairConfig config, Map<String, Entry> content) {
        Replica replica = Subject.make(Replica.class, config);
        new TreeMap<>(content).forEach(replica::put);
        return replica.root();
    }
}
