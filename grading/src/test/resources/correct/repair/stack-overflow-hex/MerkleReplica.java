package gossipkit.exercise.repair;

import gossipkit.net.*;
import gossipkit.repair.*;
import java.nio.charset.*;
import java.security.*;
import java.util.*;

public class MerkleReplica implements Replica {
    private static final char[] HEX_ARRAY = "0123456789abcdef".toCharArray();
    private RepairConfig config;
    private TreeMap<String, Entry> data = new TreeMap<>();
    private HashMap<String, TreeSet<String>> keysIn = new HashMap<>();
    private HashMap<String, Bytes> cache = new HashMap<>();

    public MerkleReplica(RepairConfig config) { this.config = Objects.requireNonNull(config, "config"); }

    // from the internet
    public static String sha256(byte[] input) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(input);
            StringBuffer hex = new StringBuffer();
            for (int i = 0; i < hash.length; i++) hex.append(Integer.toString((hash[i] & 0xff) + 0x100, 16).substring(1));
            return hex.toString();
        } catch (Exception ex) {
            ex.printStackTrace();
            throw new RuntimeException(ex);
        }
    }

    public void put(String key, Entry entry) {
        if (key == null || entry == null) throw new NullPointerException();
        if (data.containsKey(key) && !entry.supersedes(data.get(key))) return;
        data.put(key, entry);
        String b = sha256(key.getBytes(StandardCharsets.UTF_8)).substring(0, config.depth());
        if (!keysIn.containsKey(b)) keysIn.put(b, new TreeSet<>());
        keysIn.get(b).add(key);
        for (int i = 0; i <= b.length(); i++) cache.remove(b.substring(0, i));
    }

    private TreeMap<String, Entry> inBuckets(Set<String> paths) {
        TreeMap<String, Entry> result = new TreeMap<>();
        for (String p : paths) if (keysIn.containsKey(p)) for (String k : keysIn.get(p)) result.put(k, data.get(k));
        return result;
    }

    private Bytes hashOf(String path) {
        if (cache.containsKey(path)) return cache.get(path);
        String s = "";
        byte[] input;
        if (path.length() >= config.depth()) {
            for (String k : inBuckets(Set.of(path)).keySet()) s += k.length() + "|" + k + "|" + data.get(k) + "\n";
            input = s.getBytes(StandardCharsets.UTF_8);
        } else {
            for (char c : HEX_ARRAY) s += hashOf(path + c);
            input = new byte[s.length() / 2];
            for (int i = 0; i < s.length(); i += 2) input[i / 2] = (byte) ((Character.digit(s.charAt(i), 16) << 4) + Character.digit(s.charAt(i + 1), 16));
        }
        cache.put(path, Bytes.parse(sha256(input)));
        return cache.get(path);
    }

    public Map<String, Entry> entries() { return new TreeMap<>(data); }
    public Bytes root() { return hashOf(""); }
    public List<RepairAction> sync(Address peer) { return Arrays.asList(new RepairAction.Send(peer, new RepairMessage.Hashes(Map.of("", root())))); }

    public List<RepairAction> handleMessage(Address from, RepairMessage message) {
        if (from == null || message == null) throw new NullPointerException();
        List<RepairAction> out = new ArrayList<>();
        if (message instanceof RepairMessage.Hashes) {
            Map<String, Bytes> theirs = ((RepairMessage.Hashes) message).hashes();
            TreeSet<String> diff = new TreeSet<>();
            for (String p : theirs.keySet()) if (diff.size() < config.maxBranches() && !hashOf(p).equals(theirs.get(p))) diff.add(p);
            if (diff.size() == 0) return out;
            if (diff.first().length() >= config.depth()) {
                out.add(new RepairAction.Send(from, new RepairMessage.Buckets(diff, inBuckets(diff))));
            } else {
                HashMap<String, Bytes> kids = new HashMap<>();
                for (String p : diff) for (char c : HEX_ARRAY) kids.put(p + c, hashOf(p + c));
                out.add(new RepairAction.Send(from, new RepairMessage.Hashes(kids)));
            }
        } else if (message instanceof RepairMessage.Buckets) {
            RepairMessage.Buckets b = (RepairMessage.Buckets) message;
            for (String k : b.entries().keySet()) put(k, b.entries().get(k));
            TreeMap<String, Entry> mine = inBuckets(b.buckets());
            for (String k : b.entries().keySet()) mine.remove(k, b.entries().get(k));
            if (!mine.isEmpty()) out.add(new RepairAction.Send(from, new RepairMessage.Entries(mine)));
        } else {
            ((RepairMessage.Entries) message).entries().forEach(this::put);
        }
        return out;
    }
}
