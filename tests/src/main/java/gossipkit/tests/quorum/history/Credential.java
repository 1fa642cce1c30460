package gossipkit.tests.quorum.history;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.Authority;
import gossipkit.quorum.Certificate;
import gossipkit.tests.quorum.model.Certificates;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The valid and invalid certificates that a sender can show in a "quorum" history. Replay tokens hold the names. */
public enum Credential {
    /** The holder's normal certificate. Its serial is the holder's number. */
    USUAL,
    /** Valid, with another serial. */
    SECOND,
    /** Valid, with a serial that has the same low 32 bits as that of {@link #USUAL}. */
    SAME_LOW_BITS,
    /** Valid for a thousand years. Its serial is 0 or negative. */
    DISTANT,
    /** Valid until {@link Instant#MAX}. Its serial is too large for a double. */
    ENDLESS,
    /** Valid until {@link Moment#SHORT_EXPIRY}. */
    SHORT,
    /** Valid, with the serial of {@link #SHORT}. */
    RENEWED,
    /** Expired before the clock starts. */
    EXPIRED,
    /** Expired at {@link Instant#MIN}. */
    ANCIENT,
    /** Signed with another key. This and all later constants break rule A2: signature, group or holder is wrong. */
    FORGED,
    UNSIGNED,
    /** {@link #USUAL}, altered to a later expiry. */
    EXTENDED,
    /** {@link #USUAL}, altered to another serial. */
    RENUMBERED,
    /** Another member's certificate, altered to name the sender. */
    RENAMED,
    /** Another group's certificate, altered to name this group. */
    REGROUPED,
    /** Genuine, for a group whose name has the same hash code. */
    OTHER_GROUP,
    /** Genuine, for a group whose name differs in case. */
    UPPER_CASE_GROUP,
    /** Genuine, for a group whose name has one more space. */
    LONGER_GROUP,
    /** Genuine, for a group whose name is a prefix of this group's name. */
    SHORTER_GROUP,
    /** A copy of the next member's certificate. */
    OTHER_HOLDER,
    /** A copy of the certificate of node1, the receiver. */
    RECEIVERS,
    /** A copy of the certificate of the slot's origin. */
    ORIGINS,
    /** Genuine, for an address that differs from the sender's only in the port. */
    OTHER_PORT,
    /** {@link #USUAL}, altered to an expiry in the past. */
    BACKDATED;

    private static final Authority FORGER = new Authority(Bytes.utf8("a guess"));
    private static final int HASH_FACTOR = 31;

    /** The certificates that break A2. */
    static List<Credential> bad() {
        return Stream.of(values()).filter(one -> one.compareTo(FORGED) >= 0).toList();
    }

    /** The credentials to try instead when a failing history is shrunk. */
    List<Credential> simpler() {
        return Stream.of(USUAL, SECOND, EXPIRED, FORGED, OTHER_GROUP, OTHER_HOLDER)
                .filter(tame -> tame.compareTo(this) < 0)
                .toList();
    }

    Optional<String> awkward() {
        return Optional.ofNullable(
                switch (this) {
                    case SAME_LOW_BITS -> "a serial that does not fit into an int";
                    case ENDLESS -> "a certificate that expires at Instant.MAX, with a serial near Long.MAX_VALUE";
                    case DISTANT -> "a certificate that expires in the year 3000, with a serial below 1";
                    case ANCIENT -> "a certificate that expired at Instant.MIN";
                    case UNSIGNED -> "an empty signature";
                    case EXTENDED, BACKDATED, RENUMBERED, RENAMED, REGROUPED ->
                        "a genuine certificate in which one field was changed";
                    case OTHER_PORT -> "a holder on the same host as the sender";
                    default -> null;
                });
    }

    /** Builds the certificate that the sender shows in a slot (broadcast) that belongs to {@code origin}. */
    Certificate of(GroupSetup setup, int sender, int origin) {
        int who = setup.node(sender);
        Address holder = setup.address(who);
        String name = setup.group().name();
        Certificate usual = setup.usualCertificate(who);
        long serial = usual.serial();
        Instant expires = usual.expires();
        return switch (this) {
            case USUAL -> usual;
            case SECOND -> Certificates.issue(name, holder, 1_000 + serial, expires);
            case SAME_LOW_BITS -> Certificates.issue(name, holder, (1L << Integer.SIZE) + serial, expires);
            case DISTANT -> Certificates.issue(name, holder, 1 - serial, Certificates.DISTANT_EXPIRY);
            case ENDLESS -> Certificates.issue(name, holder, Long.MAX_VALUE - serial + 1, Instant.MAX);
            case SHORT -> Certificates.issue(name, holder, 2_000 + serial, Moment.SHORT_EXPIRY.instant());
            case RENEWED -> Certificates.issue(name, holder, 2_000 + serial, expires);
            case EXPIRED -> Certificates.issue(name, holder, 3_000 + serial, Instant.EPOCH.minusSeconds(1));
            case ANCIENT -> Certificates.issue(name, holder, 4_000 + serial, Instant.MIN);
            case FORGED -> FORGER.issue(name, holder, serial, expires);
            case UNSIGNED -> new Certificate(name, holder, serial, expires, Bytes.of());
            case EXTENDED -> new Certificate(name, holder, serial, Certificates.DISTANT_EXPIRY, usual.signature());
            case BACKDATED -> new Certificate(name, holder, serial, Instant.EPOCH.minusSeconds(1), usual.signature());
            case RENUMBERED -> new Certificate(name, holder, 5_000 + serial, expires, usual.signature());
            case RENAMED -> {
                Certificate stolen = OTHER_HOLDER.of(setup, sender, origin);
                yield new Certificate(name, holder, stolen.serial(), expires, stolen.signature());
            }
            case REGROUPED ->
                new Certificate(
                        name,
                        holder,
                        serial,
                        expires,
                        OTHER_GROUP.of(setup, sender, origin).signature());
            case OTHER_GROUP -> Certificates.issue(withSameHashCode(name), holder, serial, expires);
            case UPPER_CASE_GROUP -> Certificates.issue(name.toUpperCase(Locale.ROOT), holder, serial, expires);
            case LONGER_GROUP -> Certificates.issue(name + " ", holder, serial, expires);
            case SHORTER_GROUP -> Certificates.issue(name.substring(0, name.length() - 1), holder, serial, expires);
            case OTHER_HOLDER -> setup.usualCertificate(Math.abs(who) + 1);
            case RECEIVERS -> setup.own();
            case ORIGINS -> setup.usualCertificate(origin);
            case OTHER_PORT -> Certificates.issue(name, new Address(holder.host(), holder.port() + 1), serial, expires);
        };
    }

    private static String withSameHashCode(String name) {
        return "" + (char) (name.charAt(0) + 1) + (char) (name.charAt(1) - HASH_FACTOR) + name.substring(2);
    }
}
