package gossipkit.exercise.seal;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.seal.Keyring;
import gossipkit.seal.Seal;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

public final class Gate implements Seal {
    private static final String HMAC = "HmacSHA256";
    private final transient Keyring keys;
    private final SealConfig config;
    private final InstantSource clock;
    private final Map<String, ReplayWindow> windows = new HashMap<>();
    private final Map<Address, long[]> peers = new HashMap<>();
    private final long[] total = new long[2];
    private long nonce;

    /** As in IPsec: bit i says whether highest - i was accepted. */
    private final class ReplayWindow {
        long highest = -1;
        BitSet bits = new BitSet();

        boolean rejects(long n) { return n <= highest && (highest - n >= config.window() || bits.get((int) (highest - n))); }

        void mark(long n) {
            if (n > highest) {
                BitSet moved = new BitSet();
                long shift = n - highest;
                if (highest >= 0) bits.stream().filter(i -> shift < config.window() - i).forEach(i -> moved.set((int) (i + shift)));
                bits = moved;
                highest = n;
            }
            bits.set((int) (highest - n));
        }
    }

    public Gate(Keyring keys, SealConfig config, InstantSource clock) {
        this.keys = Objects.requireNonNull(keys);
        this.config = Objects.requireNonNull(config);
        this.clock = clock;
        this.nonce = clock.millis() << 10;
    }

    private byte[] transcript(String origin, long n, long time, Bytes payload) {
        byte[] c = config.cluster().getBytes(StandardCharsets.UTF_8), o = origin.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(28 + c.length + o.length + payload.size()).putInt(c.length).put(c).putInt(o.length).put(o)
                .putLong(n).putLong(time).putInt(payload.size()).put(payload.toArray()).array();
    }

    private boolean authentic(Sealed m) {
        byte[] key = keys.keys().get(m.origin()).toArray();
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            // constant-time comparison
            return MessageDigest.isEqual(mac.doFinal(transcript(m.origin(), m.number(), m.timeMillis(), m.payload())), m.signature().toArray());
        } catch (GeneralSecurityException e) {
            throw new SecurityException(e);
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }

    private boolean hasToken(long[] spentAndTime, long rate) {
        spentAndTime[0] = Math.max(0, spentAndTime[0] - rate * Math.min(1000, clock.millis() - spentAndTime[1]));
        spentAndTime[1] = clock.millis();
        return spentAndTime[0] <= (rate - 1) * 1000;
    }

    @Override public Sealed seal(Bytes payload) {
        Bytes tag = keys.sign(Bytes.of(transcript(keys.self(), nonce, clock.millis(), payload)));
        return new Sealed(keys.self(), nonce++, clock.millis(), payload, tag);
    }

    @Override public Verdict admit(Address from, Sealed m) {
        Objects.requireNonNull(from);
        if (!keys.members().contains(m.origin())) return Verdict.STRANGER;
        if (Long.compareUnsigned(Math.abs(m.timeMillis() - clock.millis()), config.maxAge().toMillis()) > 0) return Verdict.STALE;
        ReplayWindow w = windows.computeIfAbsent(m.origin(), o -> new ReplayWindow());
        if (m.origin().equals(keys.self()) || w.rejects(m.number())) return Verdict.REPLAYED;
        long[] peer = peers.computeIfAbsent(from, a -> new long[2]);
        if (!hasToken(peer, config.peerRate()) || !hasToken(total, config.totalRate())) return Verdict.TOO_MUCH;
        peer[0] += 1000;
        total[0] += 1000;
        if (!authentic(m)) return Verdict.FORGED;
        w.mark(m.number());
        return Verdict.ACCEPTED;
    }
}
