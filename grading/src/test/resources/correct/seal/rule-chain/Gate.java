package gossipkit.exercise.seal;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.seal.Keyring;
import gossipkit.seal.Seal;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import java.time.InstantSource;
import java.util.AbstractMap;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

public final class Gate implements Seal {
    @FunctionalInterface
    interface Check { boolean fails(Address from, Sealed message); }

    private final Map<Verdict, Check> rules = new EnumMap<>(Verdict.class);
    private final Map<String, SortedSet<Long>> seen = new HashMap<>();
    private final Map<Optional<Address>, Map.Entry<Long, Long>> buckets = new HashMap<>();
    private final Keyring keys;
    private final SealConfig config;
    private final InstantSource clock;
    private final java.util.PrimitiveIterator.OfLong numbers;

    public Gate(Keyring keys, SealConfig config, InstantSource clock) {
        Stream.of(keys, config, clock).forEach(Objects::requireNonNull);
        this.keys = keys;
        this.config = config;
        this.clock = clock;
        numbers = LongStream.iterate(clock.millis(), n -> n + 1).iterator();
        rules.put(Verdict.STRANGER, (f, m) -> !keys.members().contains(m.origin()));
        rules.put(Verdict.STALE, (f, m) -> StrictMath.abs(m.timeMillis() - clock.millis()) > config.maxAge().toMillis());
        rules.put(Verdict.REPLAYED, (f, m) -> m.origin().equals(keys.self()) || window(m).contains(m.number())
                || !window(m).isEmpty() && window(m).last() - m.number() >= config.window());
        rules.put(Verdict.TOO_MUCH, this::outOfTokens);
        rules.put(Verdict.FORGED, new Check() {
            @Override public boolean fails(Address from, Sealed m) {
                return !keys.verify(m.origin(), Wire.of(config.cluster(), m.origin(), m.number(), m.timeMillis(), m.payload()), m.signature());
            }
        });
    }

    private SortedSet<Long> window(Sealed m) { return seen.computeIfAbsent(m.origin(), o -> new TreeSet<>()); }

    private long level(Optional<Address> who, long rate) {
        var b = buckets.get(who);
        return b == null ? rate * 1000 : Math.min(rate * 1000, b.getValue() + rate * Math.min(1000, clock.millis() - b.getKey()));
    }

    private boolean outOfTokens(Address from, Sealed ignored) {
        long own = level(Optional.of(from), config.peerRate()), all = level(Optional.empty(), config.totalRate());
        if (Math.min(own, all) < 1000) return true;
        buckets.put(Optional.of(from), new AbstractMap.SimpleEntry<>(clock.millis(), own - 1000));
        buckets.put(Optional.empty(), new AbstractMap.SimpleImmutableEntry<>(clock.millis(), all - 1000));
        return false;
    }

    @Override public Sealed seal(Bytes payload) {
        Objects.requireNonNull(payload);
        long n = numbers.nextLong(), t = clock.millis();
        return new Sealed(keys.self(), n, t, payload, keys.sign(Wire.of(config.cluster(), keys.self(), n, t, payload)));
    }

    @Override public Verdict admit(Address from, Sealed m) {
        Objects.requireNonNull(from);
        for (var rule : rules.entrySet()) if (rule.getValue().fails(from, m)) return rule.getKey();
        window(m).add(m.number());
        window(m).headSet(window(m).last() - config.window() + 1).clear();
        return Verdict.ACCEPTED;
    }
}
