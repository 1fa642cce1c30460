package gossipkit.tests.repair.harness;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Where keys lie in the hash tree (T1), and how its hashes are made (T3). */
public final class Tree {

    /** The path of the root. */
    public static final String ROOT = "";

    private static final int CHILDREN = 16;

    private Tree() {}

    /** The path of the bucket in which a key lies. */
    public static String bucketOf(String key, int depth) {
        return sha256(Bytes.utf8(key)).hex().substring(0, depth);
    }

    /** The paths of the 16 children of a node. */
    public static List<String> childrenOf(String path) {
        return IntStream.range(0, CHILDREN)
                .mapToObj(digit -> path + Integer.toHexString(digit))
                .toList();
    }

    /** The same for several nodes. */
    public static SortedSet<String> childrenOf(Collection<String> paths) {
        SortedSet<String> children = new TreeSet<>();
        paths.forEach(path -> children.addAll(childrenOf(path)));
        return children;
    }

    /** The nodes directly above those. The root counts as its own parent. */
    static SortedSet<String> parentsOf(Collection<String> paths) {
        SortedSet<String> parents = new TreeSet<>();
        paths.forEach(path -> parents.add(path.substring(0, Math.max(0, path.length() - 1))));
        return parents;
    }

    /** Those of the entries that lie in one of these buckets. */
    public static Map<String, Entry> in(Collection<String> buckets, int depth, Map<String, Entry> entries) {
        Map<String, Entry> found = new TreeMap<>(entries);
        found.keySet().removeIf(key -> !buckets.contains(bucketOf(key, depth)));
        return found;
    }

    /** The keys under which two replicas do not hold the same. */
    public static SortedSet<String> keysThatDiffer(Map<String, Entry> one, Map<String, Entry> other) {
        SortedSet<String> keys = new TreeSet<>(one.keySet());
        keys.addAll(other.keySet());
        keys.removeIf(key -> one.containsKey(key) && one.get(key).equals(other.get(key)));
        return keys;
    }

    /** The nodes that differ between two replicas, at that distance from the root. */
    public static SortedSet<String> nodesThatDiffer(int length, Map<String, Entry> one, Map<String, Entry> other) {
        SortedSet<String> nodes = new TreeSet<>();
        keysThatDiffer(one, other).forEach(key -> nodes.add(bucketOf(key, length)));
        return nodes;
    }

    /** What both hold once they are repaired: the winner for each key. */
    public static Map<String, Entry> merged(Map<String, Entry> one, Map<String, Entry> other) {
        Map<String, Entry> merged = new TreeMap<>(one);
        other.forEach(
                (key, entry) -> merged.merge(key, entry, (held, offered) -> offered.supersedes(held) ? offered : held));
        return merged;
    }

    /** SHA-256 of those hashes, joined; or of any other bytes. */
    public static Bytes sha256(Bytes... parts) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (Bytes part : parts) {
                digest.update(part.toArray());
            }
            return Bytes.of(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
