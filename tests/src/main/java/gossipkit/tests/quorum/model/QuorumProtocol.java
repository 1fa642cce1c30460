package gossipkit.tests.quorum.model;

import gossipkit.net.Address;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Group;
import gossipkit.quorum.Quorum;
import gossipkit.quorum.QuorumAction;
import gossipkit.quorum.QuorumMessage;
import gossipkit.tests.protocol.Protocol;
import gossipkit.tests.simulation.Maker;
import java.util.function.Function;

/** Tells the shared harness how to create and call the members of a "quorum" group. */
public final class QuorumProtocol {

    private QuorumProtocol() {}

    /** @param certificates returns the certificate of the member at an address */
    public static Protocol<Quorum> of(Group group, Function<Address, Certificate> certificates, Maker maker) {
        return Protocol.of(
                        Quorum.class,
                        QuorumAction.class,
                        (self, random, clock) -> maker.make(
                                Quorum.class, group, certificates.apply(self), Certificates.AUTHORITY, clock),
                        (member, from, message) -> member.handleMessage(from, (QuorumMessage) message))
                .withSettings(text(group))
                .withWords(new QuorumWords(group.name()));
    }

    /** {@code n = 4, f = 1}, and the limits if they are not the usual ones. */
    public static String text(Group group) {
        boolean usual = group.maxBroadcasts() == History.USUAL_MAX_BROADCASTS
                && group.maxPayload() == History.USUAL_MAX_PAYLOAD;
        return "n = " + group.members().size() + ", f = " + group.faults()
                + (usual ? "" : ", maxBroadcasts " + group.maxBroadcasts() + ", maxPayload " + group.maxPayload());
    }
}
