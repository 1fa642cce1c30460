package gossipkit.solution.quorum;

import gossipkit.net.Address;
import gossipkit.quorum.Authority;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Group;
import gossipkit.quorum.QuorumMessage;
import gossipkit.quorum.Slot;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;

/** Decides which messages a member looks at. It remembers nothing of them, so a refused one leaves no trace (A4). */
final class Admission {

    private final Group group;
    private final Set<Address> members;
    private final Authority authority;
    private final InstantSource clock;
    private final Set<Long> revoked = new HashSet<>();

    Admission(Group group, Authority authority, InstantSource clock) {
        this.group = group;
        this.members = new HashSet<>(group.members());
        this.authority = authority;
        this.clock = clock;
    }

    /** A1 to A3 and L1. The signature comes last, because it costs most. */
    boolean admits(Address from, QuorumMessage message) {
        Certificate certificate = message.certificate();
        return members.contains(from)
                && isWithinLimits(message)
                && isCurrent(certificate)
                && isGenuine(certificate, from);
    }

    /** A5: this changes neither n nor f. Members that counted with different numbers could be split. */
    void revoke(long serial) {
        revoked.add(serial);
    }

    /** L1. */
    private boolean isWithinLimits(QuorumMessage message) {
        Slot slot = message.slot();
        return members.contains(slot.origin())
                && slot.number() >= 0
                && slot.number() < group.maxBroadcasts()
                && message.payload().size() <= group.maxPayload();
    }

    /** A3. */
    private boolean isCurrent(Certificate certificate) {
        return clock.instant().isBefore(certificate.expires()) && !revoked.contains(certificate.serial());
    }

    /** A2: each message shows its sender's certificate, so everybody has copies of the others'. */
    private boolean isGenuine(Certificate certificate, Address from) {
        return certificate.holder().equals(from)
                && certificate.group().equals(group.name())
                && authority.verify(certificate);
    }
}
