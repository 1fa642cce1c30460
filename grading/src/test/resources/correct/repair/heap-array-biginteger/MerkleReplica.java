package gossipkit.exercise.repair;

import gossipkit.net.*;
import gossipkit.repair.*;
import gossipkit.repair.RepairAction.*;
import gossipkit.repair.RepairMessage.*;
import java.math.*;
import java.nio.charset.*;
import java.security.*;
import java.util.*;

public final class MerkleReplica implements Replica {
    private static final int B = 16;
    private final int depth, limit;
    private final byte[][][] tree; // tree[level][index], null = dirty
    private final TreeMap<String, Entry>[] leaf;
    private final TreeMap<String, Entry> kv = new TreeMap<>(String::compareTo);

    @SuppressWarnings("unchecked")
    public MerkleReplica(RepairConfig config) {
        depth = config.depth();
        limit = config.maxBranches();
        tree = new byte[depth + 1][][];
        Arrays.setAll(tree, l -> new byte[(int) Math.pow(B, l)][]);
        leaf = (TreeMap<String, Entry>[]) new TreeMap<?, ?>[1 << 4 * depth];
    }

    private static MessageDigest md() {
        try { return MessageDigest.getInstance("SHA-256"); } catch (NoSuchAlgorithmException e) { throw new Error(e); }
    }

    private static int idx(String p) { return p.isEmpty() ? 0 : Integer.parseInt(p, B); }

    private byte[] h(int l, int i) {
        if (tree[l][i] == null) {
            MessageDigest md = md();
            if (l < depth) for (int c = 0; c < B; c++) md.update(h(l + 1, i * B + c), 0, md.getDigestLength());
            else if (leaf[i] != null) leaf[i].forEach((k, e) -> {
                md.update((Bytes.utf8(k) + "=" + e).getBytes(StandardCharsets.US_ASCII));
                md.update((byte) 0);
            });
            tree[l][i] = md.digest();
        }
        return tree[l][i];
    }

    public void put(String k, Entry e) {
        int i = new BigInteger(1, md().digest(Bytes.utf8(k).toArray())).shiftRight(256 - 4 * depth).intValueExact();
        Objects.requireNonNull(e);
        if (kv.get(k) != null && !e.supersedes(kv.get(k))) return;
        kv.put(k, e);
        if (leaf[i] == null) leaf[i] = new TreeMap<>();
        leaf[i].put(k, e);
        for (int l = depth; l >= 0; l--, i /= B) tree[l][i] = null;
    }

    private Map<String, Entry> collect(Set<String> ps) {
        Map<String, Entry> m = new TreeMap<>();
        for (String p : ps) if (p.length() == depth && leaf[idx(p)] != null) m.putAll(leaf[idx(p)]);
        return m;
    }

    public Map<String, Entry> entries() { return new LinkedHashMap<>(kv); }
    public Bytes root() { return Bytes.parse(String.format("%064x", new BigInteger(1, h(0, 0)))); }
    public List<RepairAction> sync(Address peer) { return Collections.singletonList(new Send(peer, new Hashes(Collections.singletonMap("", root())))); }

    public List<RepairAction> handleMessage(Address from, RepairMessage msg) {
        Objects.requireNonNull(from);
        RepairMessage ans = null;
        if (msg instanceof Hashes x) {
            Set<String> bs = new TreeSet<>();
            Map<String, Bytes> hs = new TreeMap<>();
            int n = 0;
            scan:
            for (String p : x.hashes().keySet()) {
                int l = p.length();
                if (l > depth || Arrays.mismatch(h(l, idx(p)), x.hashes().get(p).toArray()) < 0) continue scan;
                if (n++ == limit) break scan;
                if (l == depth) bs.add(p);
                else for (int c = 0; c < B; c++) hs.put(p + Integer.toHexString(c), Bytes.of(h(l + 1, idx(p) * B + c)));
            }
            ans = !bs.isEmpty() ? new Buckets(bs, collect(bs)) : !hs.isEmpty() ? new Hashes(hs) : null;
        } else if (msg instanceof Buckets x) {
            x.entries().forEach(this::put);
            Map<String, Entry> m = collect(x.buckets());
            m.entrySet().removeAll(x.entries().entrySet());
            if (m.size() > 0) ans = new Entries(m);
        } else ((Entries) msg).entries().forEach(this::put);
        return ans == null ? Collections.emptyList() : Collections.singletonList(new Send(from, ans));
    }
}
