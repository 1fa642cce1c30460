package gossipkit.exercise.repair;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import gossipkit.repair.RepairAction;
import gossipkit.repair.RepairAction.Send;
import gossipkit.repair.RepairConfig;
import gossipkit.repair.RepairMessage;
import gossipkit.repair.RepairMessage.Buckets;
import gossipkit.repair.RepairMessage.Entries;
import gossipkit.repair.RepairMessage.Hashes;
import gossipkit.repair.Replica;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;

public final class MerkleReplica implements Replica {
    // MessageDigest is not thread-safe. It is reset before each use.
    private final ThreadLocal<MessageDigest> digest = ThreadLocal.withInitial(MerkleReplica::newDigest);
    private final ConcurrentSkipListMap<String, Entry> store = new ConcurrentSkipListMap<>();
    private final ConcurrentMap<String, Set<String>> index = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, Bytes> cache = new ConcurrentHashMap<>();
    private final AtomicInteger hashesComputed = new AtomicInteger();
    private final RepairConfig config;

    public MerkleReplica(RepairConfig config) { this.config = Objects.requireNonNull(config); }

    private static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            Logger.getLogger(MerkleReplica.class.getName()).log(Level.SEVERE, null, e);
            throw new IllegalStateException(e);
        }
    }

    private Bytes sha(byte[] data) {
        hashesComputed.incrementAndGet();
        digest.get().reset();
        return Bytes.of(digest.get().digest(data));
    }

    @Override public synchronized void put(String key, Entry entry) {
        store.merge(key, entry, (a, b) -> b.supersedes(a) ? b : a);
        StringBuilder path = new StringBuilder(sha(key.getBytes(StandardCharsets.UTF_8)).hex());
        path.setLength(config.depth());
        index.computeIfAbsent(path.toString(), p -> new ConcurrentSkipListSet<>()).add(key);
        for (; path.length() > 0; path.deleteCharAt(path.length() - 1)) cache.remove(path.toString());
        cache.remove("");
    }

    private Map<String, Entry> slice(Collection<String> paths) {
        Map<String, Entry> m = new TreeMap<>();
        for (String p : paths) for (String k : index.getOrDefault(p, Collections.emptySet())) m.put(k, store.get(k));
        return m;
    }

    private Bytes hash(String path) {
        Bytes h = cache.get(path);
        if (h != null) return h;
        ByteArrayOutputStream buffer = new ByteArrayOutputStream(512);
        if (path.length() < config.depth()) for (int i = 0; i < 16; i++) buffer.writeBytes(hash(path + Integer.toString(i, 16)).toArray());
        else slice(List.of(path)).forEach((k, e) -> buffer.writeBytes((k.length() + ":" + k + e + ";").getBytes(StandardCharsets.UTF_16BE)));
        cache.putIfAbsent(path, h = sha(buffer.toByteArray()));
        return h;
    }

    @Override public synchronized Map<String, Entry> entries() { return store.clone(); }
    @Override public synchronized Bytes root() { return hash(""); }
    @Override public List<RepairAction> sync(Address peer) { return List.of(new Send(peer, new Hashes(Map.of("", root())))); }

    @Override public synchronized List<RepairAction> handleMessage(Address from, RepairMessage message) {
        Objects.requireNonNull(from);
        if (message instanceof Entries e) {
            e.entries().forEach(this::put);
            return List.of();
        } else if (message instanceof Buckets b) {
            b.entries().forEach(this::put);
            Map<String, Entry> rest = slice(b.buckets());
            rest.keySet().removeIf(k -> store.get(k).equals(b.entries().get(k)));
            return rest.isEmpty() ? List.of() : List.of(new Send(from, new Entries(rest)));
        }
        List<String> paths = new ArrayList<>();
        ((Hashes) message).hashes().forEach((p, h) -> { if (!h.equals(hash(p)) && paths.size() < config.maxBranches()) paths.add(p); });
        if (paths.isEmpty()) return List.of();
        if (paths.get(0).length() >= config.depth()) return List.of(new Send(from, new Buckets(new HashSet<>(paths), slice(paths))));
        Map<String, Bytes> below = new HashMap<>();
        for (String p : paths) for (int i = 0; i < 16; i++) below.computeIfAbsent(p + Integer.toString(i, 16), this::hash);
        return List.of(new Send(from, new Hashes(below)));
    }
}
