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
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.*;

public final class MerkleReplica implements Replica {
    private static final List<String> DIGITS = "0123456789abcdef".chars().mapToObj(Character::toString).collect(toList());
    /** Hash of an empty subtree, by height. */
    private static final Bytes[] EMPTY = new Bytes[5];

    static {
        EMPTY[0] = sha(new byte[0]);
        for (int i = 1; i < EMPTY.length; i++) EMPTY[i] = sha(HexFormat.of().parseHex(String.join("", Collections.nCopies(16, EMPTY[i - 1].hex()))));
    }

    private record Item(String digest, String key, Entry entry) {}

    private final RepairConfig config;
    private final NavigableMap<String, Item> byDigest = new TreeMap<>();

    public MerkleReplica(RepairConfig config) { this.config = Optional.of(config).get(); }

    private static Bytes sha(byte[] data) {
        try {
            return Bytes.of(MessageDigest.getInstance("SHA-256").digest(data));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e.getLocalizedMessage(), e);
        }
    }

    private Collection<Item> under(String path) { return byDigest.subMap(path, path + Character.MAX_VALUE).values(); }
    private static Stream<String> children(String path) { return DIGITS.stream().map(path::concat); }
    private static Map<String, Entry> asMap(Stream<Item> items) { return items.collect(toMap(Item::key, Item::entry, (a, b) -> a, TreeMap::new)); }

    private Bytes hash(String path) {
        int height = Math.max(0, config.depth() - path.length());
        if (under(path).isEmpty()) return EMPTY[height];
        return sha(height == 0 ? under(path).stream().map(i -> i.digest() + i.entry()).collect(joining(";")).getBytes(UTF_8)
                : HexFormat.of().parseHex(children(path).map(this::hash).map(Object::toString).collect(joining())));
    }

    @Override public void put(String key, Entry entry) {
        var item = new Item(sha(key.getBytes(UTF_8)).hex(), key, Objects.requireNonNull(entry));
        byDigest.merge(item.digest(), item, (a, b) -> b.entry().supersedes(a.entry()) ? b : a);
    }

    @Override public Map<String, Entry> entries() { return asMap(byDigest.values().stream()); }
    @Override public Bytes root() { return hash(""); }
    @Override public List<RepairAction> sync(Address peer) { return List.of(new Send(peer, new Hashes(Map.of("", root())))); }

    @Override public List<RepairAction> handleMessage(Address from, RepairMessage message) {
        Objects.requireNonNull(from);
        return Stream.ofNullable(reply(message)).map(m -> new Send(from, m)).map(RepairAction.class::cast).collect(toUnmodifiableList());
    }

    private RepairMessage reply(RepairMessage message) {
        if (message instanceof Hashes h) {
            var paths = h.hashes().entrySet().stream().filter(e -> !hash(e.getKey()).equals(e.getValue())).map(Map.Entry::getKey).limit(config.maxBranches()).collect(toSet());
            if (paths.isEmpty()) return null;
            return paths.stream().allMatch(p -> p.length() >= config.depth())
                    ? new Buckets(paths, asMap(paths.stream().flatMap(p -> under(p).stream())))
                    : new Hashes(paths.stream().flatMap(MerkleReplica::children).collect(toMap(Function.identity(), this::hash)));
        }
        if (message instanceof Buckets b) {
            b.entries().forEach(this::put);
            var newer = asMap(b.buckets().stream().flatMap(p -> under(p).stream()).filter(i -> !i.entry().equals(b.entries().get(i.key()))));
            return newer.isEmpty() ? null : new Entries(newer);
        }
        Entries.class.cast(message).entries().forEach(this::put);
        return null;
    }
}
