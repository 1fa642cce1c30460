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
 * An item that a "sketch" check adds or looks up. {@code chosen} holds the one hash that the check forces on it, or is
 * empty. It is a list because a replay token can hold no {@code Optional}.
 */
public record Item(Bytes bytes, List<Hash> chosen) {

    public static Item plain(String name) {
        return new Item(Bytes.utf8(name), List.of());
    }

    /** An item that has the given hash with every salt. */
    public static Item chosen(String name, long first, long second) {
        return new Item(Bytes.utf8(name), List.of(new Hash(first, second)));
    }

    public static List<Item> named(String... names) {
        return Stream.of(names).map(Item::plain).toList();
    }

    /** Plain items named {@code item0}, {@code item1}, and so on, for the prefix {@code item}. */
    public static List<Item> numbered(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> plain(prefix + number))
                .toList();
    }

    /** Returns the bytes of the items, in their order, as an argument for a call. */
    public static Set<Bytes> setOf(Collection<Item> items) {
        return new LinkedHashSet<>(items.stream().map(Item::bytes).toList());
    }

    public static Hasher hasherOf(Collection<Item> items) {
        Map<Bytes, Hash> hashes = new HashMap<>();
        items.forEach(item -> item.chosen.forEach(hash -> hashes.put(item.bytes, hash)));
        return new Hasher(hashes);
    }
}
