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
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

public final class MerkleReplica implements Replica {
    private final RepairConfig config;
    private final SortedMap<String, Entry> all = new TreeMap<>();
    private final MessageDigest md;
    private final Node root = new Node(0);

    private final class Node {
        final int level;
        final Node[] children = new Node[16];
        final SortedMap<String, Entry> content = new TreeMap<>();
        byte[] hash;

        Node(int level) { this.level = level; }
        Node child(int i) { return children[i] != null ? children[i] : (children[i] = new Node(level + 1)); }

        byte[] hash() {
            if (hash != null) return hash;
            if (level < config.depth()) for (int i = 0; i < 16; i++) child(i).hash();
            try (var out = new DataOutputStream(new DigestOutputStream(OutputStream.nullOutputStream(), md))) {
                if (level < config.depth()) for (Node c : children) out.write(c.hash);
                for (var e : content.entrySet()) {
                    out.writeInt(e.getKey().length());
                    out.writeChars(e.getKey());
                    out.writeLong(e.getValue().version());
                    Optional<Bytes> value = e.getValue().value();
                    out.writeInt(value.map(Bytes::size).orElse(-1));
                    if (value.isPresent()) out.write(value.get().toArray());
                }
            } catch (IOException impossible) {
                throw new AssertionError(impossible);
            }
            return hash = md.digest();
        }
    }

    public MerkleReplica(RepairConfig config) {
        this.config = Objects.requireNonNull(config);
        try {
            md = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new InternalError(e);
        }
    }

    private Node at(String path) {
        Node n = root;
        for (char c : path.toCharArray()) n = n.child(Character.getNumericValue(c));
        return n;
    }

    private Map<String, Entry> contentOf(Collection<String> paths) {
        Map<String, Entry> m = new HashMap<>();
        paths.forEach(p -> m.putAll(at(p).content));
        return m;
    }

    @Override public void put(String key, Entry entry) {
        byte[] h = md.digest(key.getBytes(StandardCharsets.UTF_8));
        Entry winner = all.merge(key, entry, (old, neu) -> neu.supersedes(old) ? neu : old);
        Node n = root;
        for (int i = 0; i < config.depth(); i++) {
            n.hash = null;
            n = n.child(Byte.toUnsignedInt(h[i / 2]) >>> (i % 2 == 0 ? 4 : 0) & 0xF);
        }
        n.hash = null;
        n.content.put(key, winner);
    }

    @Override public Map<String, Entry> entries() { return Collections.unmodifiableSortedMap(new TreeMap<>(all)); }
    @Override public Bytes root() { return Bytes.of(root.hash().clone()); }
    @Override public List<RepairAction> sync(Address peer) { return List.of(new Send(peer, new Hashes(Map.of("", root())))); }

    @Override public List<RepairAction> handleMessage(Address from, RepairMessage message) {
        Objects.requireNonNull(from);
        if (message instanceof Hashes h) {
            List<String> differ = h.hashes().keySet().stream().filter(p -> !Arrays.equals(at(p).hash(), h.hashes().get(p).toArray())).limit(config.maxBranches()).toList();
            if (differ.isEmpty()) return List.of();
            if (differ.get(0).length() >= config.depth()) return List.of(new Send(from, new Buckets(Set.copyOf(differ), contentOf(differ))));
            Map<String, Bytes> next = new HashMap<>();
            for (String p : differ) for (int i = 0; i < 16; i++) next.put(p + Character.forDigit(i, 16), Bytes.of(at(p).child(i).hash()));
            return List.of(new Send(from, new Hashes(next)));
        }
        if (message instanceof Buckets b) {
            b.entries().forEach(this::put);
            Map<String, Entry> lacking = contentOf(b.buckets());
            b.entries().forEach(lacking::remove);
            return lacking.isEmpty() ? List.of() : List.of(new Send(from, new Entries(lacking)));
        }
        ((Entries) message).entries().forEach(this::put);
        return List.of();
    }
}
