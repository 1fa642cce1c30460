package gossipkit.sketch;

import gossipkit.net.Bytes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The hash function. All members of a cluster have equal ones.
 *
 * @param chosen items that have a fixed hash, whatever the salt (a number that is hashed with each item). Tests reach
 *     rare cases with them. Copied, unmodifiable, sorted
 */
public record Hasher(Map<Bytes, Hash> chosen) {

    private static final Hasher PLAIN = new Hasher(Map.of());

    /** @throws NullPointerException if anything is null */
    public Hasher {
        chosen.values().forEach(Objects::requireNonNull);
        Map<Bytes, Hash> sorted = new TreeMap<>();
        chosen.forEach(sorted::put);
        chosen = Collections.unmodifiableMap(sorted);
    }

    /** The hasher without chosen items. */
    public static Hasher plain() {
        return PLAIN;
    }

    /**
     * The item's chosen hash, or else the first 16 bytes of SHA-256 over the salt (8 bytes) and the item. Numbers have
     * their highest byte first.
     *
     * @throws NullPointerException if the item is null
     */
    public Hash hash(long salt, Bytes item) {
        Hash fixed = chosen.get(Objects.requireNonNull(item, "item"));
        if (fixed != null) {
            return fixed;
        }
        MessageDigest sha = sha256();
        sha.update(ByteBuffer.allocate(Long.BYTES).putLong(salt).array());
        ByteBuffer bytes = ByteBuffer.wrap(sha.digest(item.toArray()));
        return new Hash(bytes.getLong(), bytes.getLong());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
