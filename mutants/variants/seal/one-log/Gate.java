package gossipkit.exercise.seal;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.seal.Keyring;
import gossipkit.seal.Seal;
import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * As slow as a learner would write it. One list holds each message whose signature was checked. Repetitions, the highest
 * number and the tokens are computed from that list anew for each message.
 */
public final class Gate implements Seal {

    private static final long THOUSAND = 1_000;

    private final Keyring keys;
    private final SealConfig config;
    private final InstantSource clock;
    private final List<Checked> log = new ArrayList<>();
    private long next;

    private record Checked(long atMillis, Address from, Sealed message, boolean accepted) {}

    public Gate(Keyring keys, SealConfig config, InstantSource clock) {
        this.keys = keys;
        this.config = config;
        this.clock = clock;
        this.next = clock.millis();
    }

    @Override
    public Sealed seal(Bytes payload) {
        Sealed unsigned = new Sealed(keys.self(), next, clock.millis(), payload, Bytes.of());
        return new Sealed(keys.self(), next++, clock.millis(), payload, keys.sign(bytes(unsigned)));
    }

    private Bytes bytes(Sealed message) {
        return Bytes.parse(counted(Bytes.utf8(config.cluster()))
                + counted(Bytes.utf8(message.origin()))
                + String.format("%016x%016x", message.number(), message.timeMillis())
                + counted(message.payload()));
    }

    private static String counted(Bytes field) {
        StringBuilder text = new StringBuilder(String.format("%08x", field.size()));
        for (byte one : field.toArray()) {
            text.append(String.format("%02x", one));
        }
        return text.toString();
    }

    @Override
    public Verdict admit(Address from, Sealed message) {
        Objects.requireNonNull(from);
        long now = clock.millis();
        if (!new ArrayList<>(keys.members()).contains(message.origin())) {
            return Verdict.STRANGER;
        }
        if (Math.abs(now - message.timeMillis()) > config.maxAge().toMillis()) {
            return Verdict.STALE;
        }
        if (message.origin().equals(keys.self()) || mayHaveAccepted(message)) {
            return Verdict.REPLAYED;
        }
        if (!hasToken(config.peerRate(), from::equals, now) || !hasToken(config.totalRate(), anybody -> true, now)) {
            return Verdict.TOO_MUCH;
        }
        boolean genuine = keys.verify(message.origin(), bytes(message), message.signature());
        log.add(new Checked(now, from, message, genuine));
        return genuine ? Verdict.ACCEPTED : Verdict.FORGED;
    }

    private boolean mayHaveAccepted(Sealed message) {
        return log.stream()
                .filter(old -> old.accepted() && old.message().origin().equals(message.origin()))
                .map(old -> old.message().number() - message.number())
                .anyMatch(distance -> distance == 0 || distance >= config.window());
    }

    /** Follows a bucket from the start, in thousandths of a token. */
    private boolean hasToken(int rate, Predicate<Address> pays, long now) {
        long level = rate * THOUSAND;
        long last = 0;
        for (Checked old : log) {
            if (pays.test(old.from())) {
                level = filled(level, rate, old.atMillis() - last) - THOUSAND;
                last = old.atMillis();
            }
        }
        return filled(level, rate, now - last) >= THOUSAND;
    }

    private static long filled(long level, int rate, long millis) {
        return Math.min(rate * THOUSAND, level + rate * Math.min(millis, THOUSAND));
    }
}
