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
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

public final class MerkleReplica implements Replica {
    private final RepairConfig config;
    private final Map<Class<? extends RepairMessage>, Function<RepairMessage, Optional<RepairMessage>>> handlers = new HashMap<>();
    private final Map<String, SortedMap<String, Entry>> buckets = new HashMap<>();
    private final Map<String, Bytes> memo = new HashMap<>();

    public MerkleReplica(RepairConfig config) {
        this.config = Objects.requireNonNull(config);
        on(Hashes.class, this::onHashes);
        on(Buckets.class, this::onBuckets);
        on(Entries.class, m -> { m.entries().forEach(this::put); return Optional.empty(); });
    }

    private <M extends RepairMessage> void on(Class<M> type, Function<M, Optional<RepairMessage>> handler) { handlers.put(type, handler.compose(type::cast)); }

    @Override public void put(String key, Entry entry) {
        Objects.requireNonNull(entry);
        String path = Hasher.SHA_256.hash(Bytes.utf8(key)).hex().substring(0, config.depth());
        buckets.computeIfAbsent(path, p -> new TreeMap<>()).compute(key, (k, old) -> old == null || entry.supersedes(old) ? entry : old);
        IntStream.rangeClosed(0, path.length()).mapToObj(i -> path.substring(0, i)).forEach(memo::remove);
    }

    private Map<String, Entry> select(Set<String> paths) {
        Map<String, Entry> m = new TreeMap<>();
        paths.stream().map(buckets::get).filter(Objects::nonNull).forEach(m::putAll);
        return m;
    }

    private static List<String> children(String p) { return IntStream.range(0, 16).mapToObj(i -> p + HexFormat.of().toLowHexDigit(i)).toList(); }

    private Bytes hash(String p) {
        if (!memo.containsKey(p)) {
            Stream<Bytes> parts = p.length() < config.depth() ? children(p).stream().map(this::hash)
                    : select(Set.of(p)).entrySet().stream().map(e -> Bytes.utf8(Base64.getUrlEncoder().withoutPadding().encodeToString(Bytes.utf8(e.getKey()).toArray()) + ' ' + e.getValue() + '\n'));
            memo.put(p, Hasher.SHA_256.hash(parts.toArray(Bytes[]::new)));
        }
        return memo.get(p);
    }

    private Optional<RepairMessage> onHashes(Hashes m) {
        TreeSet<String> paths = new TreeSet<>(m.hashes().keySet());
        paths.removeIf(p -> hash(p).compareTo(m.hashes().get(p)) == 0);
        while (paths.size() > config.maxBranches()) paths.pollLast();
        if (paths.isEmpty()) return Optional.empty();
        if (paths.first().length() >= config.depth()) return Optional.of(new Buckets(paths, select(paths)));
        return Optional.of(new Hashes(paths.stream().flatMap(p -> children(p).stream()).collect(Collectors.toMap(p -> p, this::hash))));
    }

    private Optional<RepairMessage> onBuckets(Buckets m) {
        m.entries().forEach(this::put);
        Map<String, Entry> mine = select(m.buckets());
        m.entries().forEach(mine::remove);
        return Optional.of(mine).filter(x -> !x.isEmpty()).map(Entries::new);
    }

    @Override public Map<String, Entry> entries() { return select(buckets.keySet()); }
    @Override public Bytes root() { return hash(""); }
    @Override public List<RepairAction> sync(Address peer) { return List.of(new Send(peer, new Hashes(Map.of("", root())))); }

    @Override public List<RepairAction> handleMessage(Address from, RepairMessage message) {
        Objects.requireNonNull(from);
        List<RepairAction> out = new ArrayList<>(1);
        handlers.get(message.getClass()).apply(message).ifPresent(m -> out.add(new Send(from, m)));
        return out;
    }
}
