package gossipkit.exercise.seal;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.seal.Keyring;
import gossipkit.seal.Seal;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;

public final class Gate implements Seal {
    private final Keyring keys;
    private final SealConfig config;
    private final InstantSource clock;
    private final Map<String, TreeSet<Long>> accepted = new HashMap<>();
    private final Map<Address, TokenBucket> buckets = new HashMap<>();
    private final TokenBucket total;
    private long next;

    private class TokenBucket {
        final int rate;
        long milliTokens;
        long last = clock.millis();

        TokenBucket(int rate) { this.rate = rate; milliTokens = rate * 1000L; }

        boolean available() {
            milliTokens = Math.min(rate * 1000L, milliTokens + Math.min(1000, clock.millis() - last) * rate);
            last = clock.millis();
            return milliTokens >= 1000;
        }
    }

    public Gate(Keyring keys, SealConfig config, InstantSource clock) {
        this.keys = Objects.requireNonNull(keys, "keys");
        this.config = Objects.requireNonNull(config, "config");
        this.clock = Objects.requireNonNull(clock, "clock");
        total = new TokenBucket(config.totalRate());
        next = clock.millis();
    }

    private Bytes encode(String origin, long number, long time, Bytes payload) {
        try (ByteArrayOutputStream bytes = new ByteArrayOutputStream(); DataOutputStream out = new DataOutputStream(bytes)) {
            for (String name : new String[] {config.cluster(), origin}) {
                byte[] utf8 = name.getBytes(StandardCharsets.UTF_8);
                out.writeInt(utf8.length);
                out.write(utf8);
            }
            out.writeLong(number);
            out.writeLong(time);
            out.writeInt(payload.size());
            out.write(payload.toArray());
            out.flush();
            return Bytes.of(bytes.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Sealed seal(Bytes payload) {
        Bytes signature = keys.sign(encode(keys.self(), next, clock.millis(), payload));
        return new Sealed(keys.self(), next++, clock.millis(), payload, signature);
    }

    @Override
    public Verdict admit(Address from, Sealed m) {
        Objects.requireNonNull(from, "from");
        if (!keys.members().contains(m.origin())) return Verdict.STRANGER;
        if (Math.abs(clock.millis() - m.timeMillis()) > config.maxAge().toMillis()) return Verdict.STALE;
        TreeSet<Long> seen = accepted.computeIfAbsent(m.origin(), o -> new TreeSet<>());
        if (m.origin().equals(keys.self()) || seen.contains(m.number()) || !seen.isEmpty() && seen.last() - m.number() >= config.window()) return Verdict.REPLAYED;
        TokenBucket peer = buckets.computeIfAbsent(from, a -> new TokenBucket(config.peerRate()));
        if (!peer.available() || !total.available()) return Verdict.TOO_MUCH;
        peer.milliTokens -= 1000;
        total.milliTokens -= 1000;
        if (!keys.verify(m.origin(), encode(m.origin(), m.number(), m.timeMillis(), m.payload()), m.signature())) return Verdict.FORGED;
        seen.add(m.number());
        while (seen.last() - seen.first() >= config.window()) seen.pollFirst();
        return Verdict.ACCEPTED;
    }
}
