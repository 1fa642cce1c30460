package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.Envelope;
import gossipkit.grading.cluster.memberlist.Packet;
import gossipkit.grading.cluster.tls.MutualTls;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.swim.MemberState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A client without a certificate, with which {@code node --cluster} shows that mutual TLS keeps outsiders out. */
public final class UncertifiedClient {

    static final String NAME = "stranger";

    private final Envelope envelope;
    private final MutualTls tls;

    /** @param ofMembers the members' TLS setup, of which only the certificate authority is used */
    public UncertifiedClient(Envelope envelope, MutualTls ofMembers) {
        this.envelope = envelope;
        this.tls = ofMembers.withoutCertificate();
    }

    /** Tries to join through the member, with and without TLS. Returns whether it got the member list. */
    boolean joins(Address member) {
        return joins(member, Optional.of(tls)) || joins(member, Optional.empty());
    }

    private boolean joins(Address member, Optional<MutualTls> clientTls) {
        try {
            Packet.Alive self =
                    new Packet.Alive(NAME, 1, LocalCluster.freeAddress(), Bytes.of(), new Application().versions());
            new ExchangeClient(envelope, clientTls, new Traffic(), Duration.ofMillis(Transport.PATIENCE_MILLIS))
                    .exchange(
                            member,
                            new Packet.Exchange(List.of(new Packet.Entry(self, MemberState.ALIVE)), true, Bytes.of()));
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
