package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.ClusterMismatch;
import gossipkit.grading.cluster.memberlist.Envelope;
import gossipkit.grading.cluster.memberlist.IpAddress;
import gossipkit.grading.cluster.memberlist.Malformed;
import gossipkit.grading.cluster.memberlist.Packet;
import gossipkit.grading.cluster.memberlist.Packet.Exchange;
import gossipkit.grading.cluster.memberlist.PacketReader;
import gossipkit.grading.cluster.memberlist.PacketWriter;
import gossipkit.grading.cluster.memberlist.TlsFrame;
import gossipkit.grading.cluster.tls.HandshakeDiagnosis;
import gossipkit.grading.cluster.tls.MutualTls;
import gossipkit.net.Address;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;

/** Exchanges member lists with a peer over TCP (memberlist's push/pull), and explains any failure to the user. */
final class ExchangeClient {

    private static final String CHECK_PORT = "Check that this is its gossip port, not its HTTP or RPC port.";

    private final Envelope envelope;
    private final Optional<MutualTls> tls;
    private final Traffic traffic;
    private final Duration timeout;
    private final BoundedConnections open = new BoundedConnections(Integer.MAX_VALUE);

    ExchangeClient(Envelope envelope, Optional<MutualTls> tls, Traffic traffic, Duration timeout) {
        this.envelope = envelope;
        this.tls = tls;
        this.traffic = traffic;
        this.timeout = timeout;
    }

    /** @throws IOException with a message that names the likely cause; "it" is the other member */
    Exchange exchange(Address to, Exchange mine) throws IOException {
        try (Socket stream = new Socket()) {
            open.add(stream);
            open.closeAfter(stream, 3 * timeout.toMillis());
            connect(stream, to);
            Packet reply = sendAndReadReply(tls.isPresent() ? startTls(stream, to) : stream, to, mine)
                    .orElse(null);
            if (reply instanceof Exchange theirs) {
                traffic.receive(theirs);
                return theirs;
            }
            throw new IOException(
                    reply instanceof Packet.Refusal refusal
                            ? "it refuses: " + refusal.reason()
                            : "its answer is not a list of members. " + CHECK_PORT);
        }
    }

    private void connect(Socket stream, Address to) throws IOException {
        try {
            stream.setSoTimeout((int) timeout.toMillis());
            stream.connect(IpAddress.socket(to), (int) timeout.toMillis());
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException(
                    "cannot connect. Check the address, that the member is running, and that no firewall blocks it.",
                    e);
        }
    }

    private Socket startTls(Socket stream, Address to) throws IOException {
        try {
            return tls.orElseThrow().connect(stream, to);
        } catch (SocketTimeoutException e) {
            throw timeoutError(e);
        } catch (IOException e) {
            throw new IOException(HandshakeDiagnosis.explain(e).orElse(HandshakeDiagnosis.USES_NO_TLS), e);
        }
    }

    private IOException timeoutError(SocketTimeoutException cause) {
        return new IOException("it did not answer within " + timeout.toSeconds() + " s. " + CHECK_PORT, cause);
    }

    private Optional<Packet> sendAndReadReply(Socket stream, Address to, Exchange mine) throws IOException {
        try {
            if (tls.isPresent()) {
                stream.getOutputStream().write(TlsFrame.STREAM.bytes());
            }
            stream.getOutputStream().write(new PacketWriter(envelope).request(mine));
            traffic.send(mine);
            return new PacketReader(envelope).reply(stream.getInputStream());
        } catch (ClusterMismatch e) {
            throw e;
        } catch (Malformed e) {
            throw new IOException("its answer is not a memberlist message (" + e.getMessage() + "). " + CHECK_PORT, e);
        } catch (SocketTimeoutException e) {
            // Older Alertmanagers leave a connection without TLS open, and say nothing.
            throw tls.isEmpty() && usesTls(to) ? new IOException(HandshakeDiagnosis.USES_TLS, e) : timeoutError(e);
        } catch (IOException e) {
            throw new IOException(whyClosed(to, e), e);
        }
    }

    /** memberlist reports a wrong key, but hangs up on a wrong label, and on a request without TLS. */
    private String whyClosed(Address to, IOException failure) {
        String closed = "it closed the connection without an answer. ";
        if (tls.isEmpty()) {
            return usesTls(to) ? HandshakeDiagnosis.USES_TLS : closed + labelAdvice();
        }
        // TLS 1.3 refuses a certificate after the handshake, and a reset may overtake that message.
        return HandshakeDiagnosis.explain(failure).orElse(closed + "Check --tls-cert and --label.");
    }

    private boolean usesTls(Address to) {
        try (Socket probe = new Socket()) {
            connect(probe, to);
            return HandshakeDiagnosis.answersHello(probe);
        } catch (IOException hungUp) {
            return false;
        }
    }

    private String labelAdvice() {
        return envelope.label().isEmpty()
                ? "Its cluster probably has a label: give it with --label."
                : "Its cluster probably does not have " + envelope.describeLabel() + ": correct or remove --label.";
    }
}
