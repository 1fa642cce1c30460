package gossipkit.exercise.seal;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.seal.Keyring;
import gossipkit.seal.Seal;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

public final class Gate implements Seal {
    private final Keyring keys;
    private final SealConfig config;
    private final InstantSource clock;
    private final Map<String, TreeMap<Long, Boolean>> history = new HashMap<>();
    private final Map<Address, Limiter> limiters = new HashMap<>();
    private final Limiter global;
    private final int[] statistics = new int[Verdict.values().length];
    private long sequence;

    public Gate(Keyring keys, SealConfig config, InstantSource clock) {
        this.keys = Objects.requireNonNull(keys);
        this.config = config;
        this.clock = clock;
        global = new Limiter(config.totalRate());
        sequence = clock.millis();
    }

    private static byte[] bigEndian(long value, int width) {
        byte[] raw = BigInteger.valueOf(value).toByteArray(), out = new byte[width];
        System.arraycopy(raw, 0, out, width - raw.length, raw.length);
        return out;
    }

    private Bytes serialize(String origin, long number, long time, Bytes payload) {
        Charset utf8 = Charset.forName("UTF-8");
        byte[] c = config.cluster().getBytes(utf8), o = origin.getBytes(utf8);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Stream.of(bigEndian(c.length, 4), c, bigEndian(o.length, 4), o, bigEndian(number, 8), bigEndian(time, 8),
                bigEndian(payload.size(), 4), payload.toArray()).forEach(out::writeBytes);
        return Bytes.of(out.toByteArray());
    }

    @Override
    public Sealed seal(Bytes payload) {
        Bytes signature = keys.sign(serialize(keys.self(), sequence, clock.millis(), payload));
        return new Sealed(keys.self(), sequence++, clock.millis(), payload, signature);
    }

    private static void require(boolean condition, Verdict otherwise) throws RejectedException {
        if (!condition) throw new RejectedException(otherwise);
    }

    @Override
    public Verdict admit(Address from, Sealed m) {
        Objects.requireNonNull(from);
        Objects.requireNonNull(m);
        Verdict verdict = Verdict.ACCEPTED;
        long now = clock.millis();
        try {
            require(keys.members().contains(m.origin()), Verdict.STRANGER);
            require(Math.absExact(Math.subtractExact(m.timeMillis(), now)) <= config.maxAge().toMillis(), Verdict.STALE);
            TreeMap<Long, Boolean> h = history.computeIfAbsent(m.origin(), k -> new TreeMap<>());
            require(!m.origin().equals(keys.self()) && !h.containsKey(m.number()), Verdict.REPLAYED);
            require(h.isEmpty() || h.lastKey() - m.number() < config.window(), Verdict.REPLAYED);
            Limiter peer = limiters.computeIfAbsent(from, k -> new Limiter(config.peerRate()));
            require(peer.ready(now) && global.ready(now), Verdict.TOO_MUCH);
            peer.take();
            global.take();
            require(keys.verify(m.origin(), serialize(m.origin(), m.number(), m.timeMillis(), m.payload()), m.signature()), Verdict.FORGED);
            h.put(m.number(), Boolean.TRUE);
            h.headMap(h.lastKey() - config.window(), true).clear();
        } catch (RejectedException e) {
            verdict = e.getVerdict();
        } catch (ArithmeticException e) {
            verdict = Verdict.STALE;
        } finally {
            statistics[verdict.ordinal()]++;
        }
        return verdict;
    }
}

class Limiter {
    private final long rate;
    private long debt, last;

    Limiter(int rate) { this.rate = rate; }
    void take() { debt += 1000; }

    boolean ready(long now) {
        debt = Math.max(0, debt - rate * Math.min(1000, now - last));
        last = now;
        return debt + 1000 <= rate * 1000;
    }
}
