package gossipkit.exercise.repair;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairAction;
import gossipkit.repair.RepairConfig;
import gossipkit.repair.RepairMessage;
import gossipkit.repair.Replica;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * As slow as a learner would write it. Nothing is kept but the entries: each bucket hashes all keys anew to find its
 * own, and each hash is computed again whenever it is needed.
 */
public final class MerkleReplica implements Replica {

    private static final String DIGITS = "0123456789abcdef";

    private final RepairConfig config;
    private final Map<String, Entry> store = new TreeMap<>();

    public MerkleReplica(RepairConfig config) {
        this.config = Objects.requireNonNull(config);
    }

    @Override
    public void put(String key, Entry entry) {
        Objects.requireNonNull(entry);
        if (!store.containsKey(key) || entry.supersedes(store.get(key))) {
            store.put(key, entry);
        }
    }

    @Override
    public Map<String, Entry> entries() {
        return new TreeMap<>(store);
    }

    @Override
    public Bytes root() {
        return hash("");
    }

    private Bytes hash(String path) {
        StringBuilder text = new StringBuilder();
        if (path.length() == config.depth()) {
            in(List.of(path)).forEach((key, entry) -> {
                text.append(Bytes.utf8(key).hex()).append(' ');
                text.append(entry.version()).append(' ');
                text.append(entry.value().map(Bytes::hex).orElse("deleted")).append('\n');
            });
            return sha(Bytes.utf8(text.toString()));
        }
        for (char digit : DIGITS.toCharArray()) {
            text.append(hash(path + digit).hex());
        }
        return sha(Bytes.parse(text.toString()));
    }

    private Map<String, Entry> in(Iterable<String> buckets) {
        Map<String, Entry> found = new TreeMap<>();
        for (String bucket : buckets) {
            entries().entrySet().stream()
                    .filter(held -> sha(Bytes.utf8(held.getKey())).hex().startsWith(bucket))
                    .forEach(held -> found.put(held.getKey(), held.getValue()));
        }
        return found;
    }

    private static Bytes sha(Bytes bytes) {
        try {
            return Bytes.of(MessageDigest.getInstance("SHA-256").digest(bytes.toArray()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public List<RepairAction> sync(Address peer) {
        return send(peer, new RepairMessage.Hashes(Map.of("", root())));
    }

    private static List<RepairAction> send(Address to, RepairMessage message) {
        return List.of(new RepairAction.Send(to, message));
    }

    @Override
    public List<RepairAction> handleMessage(Address from, RepairMessage message) {
        Objects.requireNonNull(from);
        if (message instanceof RepairMessage.Hashes theirs) {
            return compare(from, theirs.hashes());
        }
        if (message instanceof RepairMessage.Buckets theirs) {
            theirs.entries().forEach(this::put);
            Map<String, Entry> lacking = in(theirs.buckets());
            theirs.entries().forEach(lacking::remove);
            return lacking.isEmpty() ? List.of() : send(from, new RepairMessage.Entries(lacking));
        }
        ((RepairMessage.Entries) message).entries().forEach(this::put);
        return List.of();
    }

    private List<RepairAction> compare(Address from, Map<String, Bytes> theirs) {
        List<String> nodes = new ArrayList<>();
        theirs.forEach((path, hash) -> {
            if (!hash(path).equals(hash) && nodes.size() < config.maxBranches()) {
                nodes.add(path);
            }
        });
        if (nodes.isEmpty()) {
            return List.of();
        }
        if (nodes.get(0).length() == config.depth()) {
            return send(from, new RepairMessage.Buckets(new TreeSet<>(nodes), in(nodes)));
        }
        Map<String, Bytes> children = new TreeMap<>();
        for (String node : nodes) {
            for (char digit : DIGITS.toCharArray()) {
                children.put(node + digit, hash(node + digit));
            }
        }
        return send(from, new RepairMessage.Hashes(children));
    }
}
