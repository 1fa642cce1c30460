package gossipkit.exercise.seal;

import gossipkit.net.*;
import gossipkit.seal.*;
import java.time.*;
import java.util.*;
import java.util.function.*;
import static gossipkit.seal.Verdict.*;

public final class Gate implements Seal {
    private final Keyring keys;
    private final SealConfig cfg;
    private final LongSupplier now;
    private final Map<String, Set<Long>> seen = new HashMap<>();
    private final Map<String, Long> top = new HashMap<>();
    private final Map<Object, long[]> buckets = new HashMap<>(); // [level, time]
    private long n;

    public Gate(Keyring keys, SealConfig config, InstantSource clock) {
        this.keys = Objects.requireNonNull(keys);
        cfg = Objects.requireNonNull(config);
        now = clock::millis;
        n = now.getAsLong() * (long) Math.pow(10, 3);
    }

    private static String field(Bytes b) { return String.format("%08x%s", b.size(), b.hex()); }

    private Bytes text(String origin, long number, long time, Bytes payload) {
        String t = Long.toHexString(time);
        return Bytes.parse(field(Bytes.utf8(cfg.cluster())).concat(field(Bytes.utf8(origin)))
                + String.format(Locale.ROOT, "%016X", number).toLowerCase(Locale.ROOT) + "0".repeat(16 - t.length()) + t + field(payload));
    }

    public Sealed seal(Bytes payload) {
        var sig = keys.sign(text(keys.self(), n, now.getAsLong(), payload));
        return new Sealed(keys.self(), n++, now.getAsLong(), payload, sig);
    }

    private long[] bucket(Object key, long rate) {
        long t = now.getAsLong();
        long[] b = buckets.computeIfAbsent(key, k -> new long[] {rate * 1000, t});
        b[0] = Long.min(rate * 1000, b[0] + rate * Long.min(1000, t - b[1]));
        b[1] = t;
        return b;
    }

    public Verdict admit(Address from, Sealed m) {
        Objects.requireNonNull(from);
        var o = m.origin();
        if (keys.members().stream().noneMatch(o::equals)) return STRANGER;
        if (Duration.ofMillis(m.timeMillis() - now.getAsLong()).abs().compareTo(cfg.maxAge()) > 0) return STALE;
        seen.putIfAbsent(o, new HashSet<>());
        if (o.equals(keys.self()) || seen.get(o).contains(m.number()) || top.containsKey(o) && top.get(o) - m.number() >= cfg.window()) return REPLAYED;
        long[][] both = {bucket(from, cfg.peerRate()), bucket("*", cfg.totalRate())};
        if (Arrays.stream(both).anyMatch(b -> b[0] < 1e3)) return TOO_MUCH;
        for (long[] b : both) b[0] -= 1000;
        if (!keys.verify(o, text(o, m.number(), m.timeMillis(), m.payload()), m.signature())) return FORGED;
        seen.get(o).add(m.number());
        long hi = top.merge(o, m.number(), Math::max);
        seen.get(o).removeIf(x -> hi - x >= cfg.window());
        return ACCEPTED;
    }
}
