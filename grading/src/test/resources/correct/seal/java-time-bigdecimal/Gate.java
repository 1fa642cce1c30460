package gossipkit.exercise.seal;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.seal.Keyring;
import gossipkit.seal.Seal;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

public final class Gate implements Seal {
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneOffset.UTC);
    private final Keyring keys;
    private final SealConfig config;
    private final InstantSource clock;
    private final Map<String, NavigableSet<Long>> windows = new TreeMap<>();
    private final Map<Address, Allowance> peers = new HashMap<>();
    private Allowance total;
    private long number;

    private record Allowance(BigDecimal rate, BigDecimal tokens, Instant at) {
        static Allowance full(int rate, Instant at) { return new Allowance(BigDecimal.valueOf(rate), new BigDecimal(rate), at); }
        Allowance advancedTo(Instant now) {
            BigDecimal seconds = BigDecimal.valueOf(ChronoUnit.MILLIS.between(at, now)).divide(new BigDecimal("1000"), 3, RoundingMode.DOWN);
            return new Allowance(rate, rate.min(tokens.add(rate.multiply(seconds))), now);
        }
        boolean isEmpty() { return tokens.compareTo(BigDecimal.ONE) < 0; }
        Allowance spent() { return new Allowance(rate, tokens.subtract(BigDecimal.ONE), at); }
        @Override public String toString() { return tokens.toPlainString() + " at " + STAMP.format(at); }
    }

    public Gate(Keyring keys, SealConfig config, InstantSource clock) {
        this.keys = Objects.requireNonNull(keys);
        this.config = config;
        this.clock = clock;
        total = Allowance.full(config.totalRate(), clock.instant());
        number = Duration.between(Instant.EPOCH, clock.instant().truncatedTo(ChronoUnit.MILLIS)).toMillis();
    }

    private Bytes signed(String origin, long n, long time, Bytes payload) {
        ByteBuffer cluster = StandardCharsets.UTF_8.encode(config.cluster()), name = StandardCharsets.UTF_8.encode(origin);
        ByteBuffer all = ByteBuffer.allocate(3 * Integer.BYTES + 2 * Long.BYTES + cluster.remaining() + name.remaining() + payload.size()).order(ByteOrder.BIG_ENDIAN);
        all.putInt(cluster.remaining()).put(cluster).putInt(name.remaining()).put(name).putLong(n).putLong(time).putInt(payload.size()).put(payload.toArray()).flip();
        byte[] out = new byte[all.remaining()];
        all.get(out);
        return Bytes.of(out);
    }

    @Override public Sealed seal(Bytes payload) {
        long now = clock.instant().toEpochMilli();
        Bytes signature = keys.sign(signed(keys.self(), number, now, payload));
        return new Sealed(keys.self(), number++, now, payload, signature);
    }

    @Override public Verdict admit(Address from, Sealed m) {
        Objects.requireNonNull(from);
        Instant now = clock.instant(), sent = Instant.ofEpochMilli(m.timeMillis());
        if (!keys.members().contains(m.origin())) return Verdict.STRANGER;
        if (sent.isBefore(now.minus(config.maxAge())) || sent.isAfter(now.plus(config.maxAge()))) return Verdict.STALE;
        NavigableSet<Long> w = windows.computeIfAbsent(m.origin(), o -> new TreeSet<>(Comparator.<Long>reverseOrder()));
        if (keys.self().equals(m.origin()) || w.contains(m.number()) || (!w.isEmpty() && m.number() <= w.first() - config.window())) return Verdict.REPLAYED;
        Allowance mine = peers.getOrDefault(from, Allowance.full(config.peerRate(), now)).advancedTo(now), all = total.advancedTo(now);
        if (mine.isEmpty() || all.isEmpty()) return Verdict.TOO_MUCH;
        peers.put(from, mine.spent());
        total = all.spent();
        if (!keys.verify(m.origin(), signed(m.origin(), m.number(), m.timeMillis(), m.payload()), m.signature())) return Verdict.FORGED;
        w.add(m.number());
        w.tailSet(w.first() - config.window(), true).clear();
        return Verdict.ACCEPTED;
    }
}
