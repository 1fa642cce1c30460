package gossipkit.exercise.repair;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairAction;
import gossipkit.repair.RepairConfig;
import gossipkit.repair.RepairMessage;
import gossipkit.repair.Replica;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One map, and no tree: each hash is computed from all entries whenever somebody asks, at whatever cost. Of too many
 * nodes, the last ones are taken.
 */
public final class MerkleReplica implements Replica {

    private final RepairConfig config;
    private final HashMap<String, Entry> store = new HashMap<>();

    public MerkleReplica(RepairConfig config) {
        this.config = Objects.requireNonNull(config);
    }

    @Override
    public void put(String key, Entry entry) {
        Objects.requireNonNull(key);
        Entry old = store.get(key);
        if (old == null || Objects.requireNonNull(entry).supersedes(old)) {
            store.put(key, Objects.requireNonNull(entry));
        }
    }

    @Override
    public Map<String, Entry> entries() {
        return Collections.unmodifiableMap(new TreeMap<>(store));
    }

    @Override
    public Bytes root() {
        return hash("", byBucket());
    }

    private Map<String, Map<String, Entry>> byBucket() {
        Map<String, Map<String, Entry>> buckets = new HashMap<>();
        store.forEach((key, entry) -> {
            String bucket = sha(key.getBytes(StandardCharsets.UTF_8)).hex().substring(0, config.depth());
            buckets.computeIfAbsent(bucket, first -> new TreeMap<>()).put(key, entry);
        });
        return buckets;
    }

    private Bytes hash(String node, Map<String, Map<String, Entry>> buckets) {
        StringBuilder text = new StringBuilder();
        if (node.length() == config.depth()) {
            buckets.getOrDefault(node, Map.of()).forEach((key, entry) -> {
                text.append(key.length()).append(':').append(key);
                text.append(entry.version()).append(':');
                text.append(entry.value().map(Bytes::hex).orElse("x")).append(';');
            });
            return sha(text.toString().getBytes(StandardCharsets.UTF_8));
        }
        for (char digit : "0123456789abcdef".toCharArray()) {
            text.append(hash(node + digit, buckets));
        }
        return sha(Bytes.parse(text.toString()).toArray());
    }

    private static Bytes sha(byte[] bytes) {
        try {
            return Bytes.of(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public List<RepairAction> sync(Address peer) {
        return say(peer, new RepairMessage.Hashes(Map.of("", root())));
    }

    private static List<RepairAction> say(Address to, RepairMessage message) {
        List<RepairAction> actions = new ArrayList<>();
        actions.add(new RepairAction.Send(to, message));
        return actions;
    }

    @Override
    public List<RepairAction> handleMessage(Address from, RepairMessage message) {
        Objects.requireNonNull(from);
        if (Objects.requireNonNull(message) instanceof RepairMessage.Hashes hashes) {
            TreeSet<String> nodes = new TreeSet<>();
            Map<String, Map<String, Entry>> buckets = byBucket();
            hashes.hashes().forEach((node, hash) -> {
                if (!hash(node, buckets).equals(hash)) {
                    nodes.add(node);
                }
            });
            while (nodes.size() > config.maxBranches()) {
                nodes.pollFirst();
            }
            return nodes.isEmpty() ? new ArrayList<>() : say(from, deeper(nodes, buckets));
        }
        if (message instanceof RepairMessage.Entries news) {
            news.entries().forEach(this::put);
            return new ArrayList<>();
        }
        RepairMessage.Buckets theirs = (RepairMessage.Buckets) message;
        theirs.entries().forEach(this::put);
        Map<String, Entry> missing = in(theirs.buckets());
        theirs.entries().forEach((key, entry) -> missing.remove(key, entry));
        return missing.isEmpty() ? new ArrayList<>() : say(from, new RepairMessage.Entries(missing));
    }

    private RepairMessage deeper(TreeSet<String> nodes, Map<String, Map<String, Entry>> buckets) {
        if (nodes.first().length() == config.depth()) {
            return new RepairMessage.Buckets(nodes, in(nodes));
        }
        Map<String, Bytes> hashes = new HashMap<>();
        for (String node : nodes) {
            for (char digit : "0123456789abcdef".toCharArray()) {
                hashes.put(node + digit, hash(node + digit, buckets));
            }
        }
        return new RepairMessage.Hashes(hashes);
    }

    private Map<String, Entry> in(Iterable<String> buckets) {
        Map<String, Entry> found = new HashMap<>();
        Map<String, Map<String, Entry>> all = byBucket();
        buckets.forEach(bucket -> found.putAll(all.getOrDefault(bucket, Map.of())));
        return found;
    }
}
