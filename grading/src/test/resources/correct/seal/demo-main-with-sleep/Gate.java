package gossipkit.exercise.seal;

import gossipkit.net.*;
import gossipkit.seal.*;
import java.nio.*;
import java.time.*;
import java.util.*;

public class Gate implements Seal {
    private static boolean verbose;
    private final Keyring keys;
    private final SealConfig config;
    private final InstantSource clock;
    private final Map<String, LinkedList<Long>> recent = new HashMap<>();
    private final Map<Address, Bucket> buckets = new HashMap<>();
    private final Bucket shared;
    private long number;

    public Gate(Keyring keys, SealConfig config, InstantSource clock) {
        this.keys = Objects.requireNonNull(keys);
        this.config = config;
        this.clock = clock;
        shared = new Bucket(config.totalRate(), clock.instant());
        number = clock.instant().getEpochSecond() * 1000 + clock.instant().getNano() / 1_000_000;
    }

    private static byte[] concat(byte[]... parts) {
        byte[] all = {};
        for (byte[] p : parts) {
            all = Arrays.copyOf(all, all.length + p.length);
            System.arraycopy(p, 0, all, all.length - p.length, p.length);
        }
        return all;
    }

    private static byte[] sized(Bytes b) { return concat(ByteBuffer.allocate(4).putInt(b.size()).array(), b.toArray()); }
    private static byte[] eight(long x) { return ByteBuffer.allocate(Long.SIZE / Byte.SIZE).putLong(0, x).array(); }

    private Bytes data(String origin, long n, long t, Bytes payload) {
        byte[] all = concat(sized(Bytes.utf8(config.cluster())), sized(Bytes.utf8(origin)), eight(n), eight(t), sized(payload));
        if (verbose) System.out.println("signing " + Base64.getEncoder().encodeToString(all));
        return Bytes.of(all);
    }

    @Override
    public Sealed seal(Bytes payload) {
        Bytes sig = keys.sign(data(keys.self(), number, clock.millis(), payload));
        return new Sealed(keys.self(), number++, clock.millis(), payload, sig);
    }

    @Override
    public Verdict admit(Address from, Sealed m) {
        Objects.requireNonNull(from);
        if (!keys.members().contains(m.origin())) return Verdict.STRANGER;
        if (Math.abs(m.timeMillis() - clock.millis()) > config.maxAge().toMillis()) return Verdict.STALE;
        LinkedList<Long> list = recent.computeIfAbsent(m.origin(), o -> new LinkedList<>());
        if (m.origin().equals(keys.self()) || list.indexOf(m.number()) != -1) return Verdict.REPLAYED;
        if (list.peekLast() != null && list.getLast() - m.number() >= config.window()) return Verdict.REPLAYED;
        Bucket b = buckets.computeIfAbsent(from, a -> new Bucket(config.peerRate(), clock.instant()));
        if (!b.check(clock.instant()) || !shared.check(clock.instant())) return Verdict.TOO_MUCH;
        b.tokens--;
        shared.tokens--;
        if (!keys.verify(m.origin(), data(m.origin(), m.number(), m.timeMillis(), m.payload()), m.signature())) return Verdict.FORGED;
        list.addLast(m.number());
        list.sort(null);
        while (list.getLast() - list.getFirst() >= config.window()) list.removeFirst();
        return Verdict.ACCEPTED;
    }

    // quick manual test
    public static void main(String[] args) throws InterruptedException {
        verbose = args.length > 0;
        Map<String, Bytes> k = Map.of("a", Bytes.utf8("one"), "b", Bytes.utf8("two"));
        Gate a = new Gate(new Keyring("a", k), SealConfig.defaults(), Clock.systemUTC());
        Gate b = new Gate(new Keyring("b", k), SealConfig.defaults(), InstantSource.system());
        Sealed s = a.seal(Bytes.utf8(UUID.randomUUID().toString()));
        Thread.sleep(100);
        System.out.println(b.admit(new Address("a", 1), s));
    }
}
