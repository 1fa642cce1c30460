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
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.Formatter;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.zip.CRC32;

public final class MerkleReplica implements Replica {
    private final RepairConfig config;
    private final Map<String, TreeMap<String, Entry>> leaves = new HashMap<>();
    private final Map<String, byte[]> nodes = new HashMap<>();
    /** Key to bucket, so that a busy key is not hashed again and again. */
    private final Map<String, String> lru = new LinkedHashMap<>(16, .75f, true) {
        @Override protected boolean removeEldestEntry(Map.Entry<String, String> eldest) { return size() > 1024; }
    };

    public MerkleReplica(RepairConfig config) { this.config = Objects.requireNonNull(config); }

    private static <T> T unchecked(Callable<T> c) {
        try {
            return c.call();
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable t) {
            throw new IllegalStateException(t);
        }
    }

    private static byte[] sha(byte[] in) { return unchecked(() -> MessageDigest.getInstance("SHA-256")).digest(in); }

    /** First attempt: only 4 bytes. */
    @Deprecated
    static long checksum(byte[] in) { CRC32 crc = new CRC32(); crc.update(in); return crc.getValue(); }

    private String bucketOf(String key) {
        try (Formatter f = new Formatter(Locale.US)) {
            return f.format("%04x", ByteBuffer.wrap(sha(key.getBytes(StandardCharsets.UTF_8))).getShort()).toString().substring(0, config.depth());
        }
    }

    private byte[] hash(String p) {
        byte[] h = nodes.get(p);
        if (h != null) return h;
        Map<String, Entry> held = read(Set.of(p));
        ByteBuffer buf = ByteBuffer.allocate(p.length() < config.depth() ? 512 : 64 * held.size());
        if (p.length() < config.depth()) for (int i = 0; i < 16; i++) buf.put(hash(p + Integer.toHexString(i)));
        held.forEach((k, e) -> buf.put(sha(k.getBytes(StandardCharsets.UTF_8))).put(sha(e.toString().getBytes())));
        nodes.put(p, h = sha(buf.array()));
        return h;
    }

    private Map<String, Entry> read(Set<String> paths) {
        var m = new TreeMap<String, Entry>();
        for (var p : paths) if (leaves.containsKey(p)) m.putAll(leaves.get(p));
        return m;
    }

    @Override public void put(String key, Entry entry) {
        Objects.requireNonNull(entry);
        var p = lru.computeIfAbsent(key, this::bucketOf);
        leaves.computeIfAbsent(p, x -> new TreeMap<>()).merge(key, entry, (a, b) -> b.supersedes(a) ? b : a);
        for (int i = p.length(); i >= 0; i--) nodes.remove(p.substring(0, i));
    }

    @Override public Map<String, Entry> entries() { return read(leaves.keySet()); }
    @Override public Bytes root() { return Bytes.of(hash("")); }
    @Override public List<RepairAction> sync(Address peer) { return List.of(new Send(peer, new Hashes(Map.of("", root())))); }

    @Override public List<RepairAction> handleMessage(Address from, RepairMessage message) {
        Objects.requireNonNull(from);
        if (message instanceof Hashes h) {
            var todo = new ArrayDeque<String>();
            h.hashes().forEach((p, x) -> { if (todo.size() < config.maxBranches() && !MessageDigest.isEqual(hash(p), x.toArray())) todo.add(p); });
            if (todo.isEmpty()) return List.of();
            if (todo.peek().length() >= config.depth()) return List.of(new Send(from, new Buckets(Set.copyOf(todo), read(Set.copyOf(todo)))));
            var out = new HashMap<String, Bytes>();
            do {
                var p = todo.pop();
                for (int i = 0; i < 16; i++) out.put("%s%x".formatted(p, i), Bytes.of(hash(p + Integer.toHexString(i))));
            } while (!todo.isEmpty());
            return List.of(new Send(from, new Hashes(out)));
        }
        var theirs = message instanceof Buckets b ? b.entries() : ((Entries) message).entries();
        theirs.forEach(this::put);
        var mine = read(message instanceof Buckets b ? b.buckets() : Set.of());
        theirs.forEach(mine::remove);
        return mine.isEmpty() ? List.of() : List.of(new Send(from, new Entries(mine)));
    }

    private static void benchmark() {
        var r = new MerkleReplica(RepairConfig.defaults());
        long t0 = System.nanoTime();
        for (int i = 0; i < 100_000; i++) r.put("k" + Math.random(), Entry.deleted(i));
        System.out.printf("%s %.1f ms, %d MB%n", r.root(), (System.nanoTime() - t0) / 1e6, Runtime.getRuntime().totalMemory() >> 20);
    }

    public static void main(String... args) { benchmark(); }
}
