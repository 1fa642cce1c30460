package gossipkit.tests.sketch.model;

import gossipkit.net.Bytes;
import gossipkit.sketch.Hash;
import gossipkit.sketch.Hasher;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An item of a run.
 *
 * @param chosen its chosen hash, or none: a replay token can hold a list, but no {@code Optional}
 */
public record Item(Bytes bytes, List<Hash> chosen) {

    /** An item that is hashed with SHA-256. */
    public static Item plain(String name) {
        return new Item(Bytes.utf8(name), List.of());
    }

    /** An item that has that hash with every salt. */
    public static Item chosen(String name, long first, long second) {
        return new Item(Bytes.utf8(name), List.of(new Hash(first, second)));
    }

    /** Plain items with those names. */
    public static List<Item> named(String... names) {
        return Stream.of(names).map(Item::plain).toList();
    }

    /** So many plain items: {@code item0}, {@code item1}, and so on. */
    public static List<Item> numbered(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> plain(prefix + number))
                .toList();
    }

    /** Those items as an argument of a call, in their order. */
    public static Set<Bytes> setOf(Collection<Item> items) {
        return new LinkedHashSet<>(items.stream().map(Item::bytes).toList());
    }

    /** The hasher that knows the chosen hashes of those items. */
    public static Hasher hasherOf(Collection<Item> items) {
        Map<Bytes, Hash> hashes = new HashMap<>();
        items.forEach(item -> item.chosen.forEach(hash -> hashes.put(item.bytes, hash)));
        return new Hasher(hashes);
    }
}
