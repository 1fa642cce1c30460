package gossipkit.tests.quorum.model;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.Authority;
import gossipkit.quorum.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Issues the certificates of the "quorum" checks. It caches them, because histories show the same ones often. */
public final class Certificates {

    public static final Authority AUTHORITY = new Authority(Bytes.utf8("the key of the authority"));

    /** The expiry of a certificate, unless a history tests expiry. */
    public static final Instant USUAL_EXPIRY = Instant.EPOCH.plus(Duration.ofDays(30));

    /** Later than any clock of a history, and too late for a long that counts nanoseconds. */
    public static final Instant DISTANT_EXPIRY = Instant.parse("3000-01-01T00:00:00Z");

    private static final Map<List<Object>, Certificate> ISSUED = new ConcurrentHashMap<>();

    private Certificates() {}

    public static Certificate issue(String group, Address holder, long serial, Instant expires) {
        return ISSUED.computeIfAbsent(
                List.of(group, holder, serial, expires), fields -> AUTHORITY.issue(group, holder, serial, expires));
    }

    static boolean isGenuine(Certificate shown) {
        return shown.equals(issue(shown.group(), shown.holder(), shown.serial(), shown.expires()));
    }

    /** Returns the certificate with another serial and expiry. A forged certificate is returned unchanged. */
    static Certificate reissued(Certificate old, long serial, Instant expires) {
        return isGenuine(old) ? issue(old.group(), old.holder(), serial, expires) : old;
    }
}
