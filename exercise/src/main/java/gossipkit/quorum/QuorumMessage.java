package gossipkit.quorum;

import gossipkit.net.Bytes;
import java.util.Objects;

/**
 * What members send each other.
 *
 * @param kind which phase of the broadcast it is
 * @param slot which broadcast it is about
 * @param payload what is broadcast; may be empty
 * @param certificate the sender's certificate. The sender is often not the member that started the broadcast
 */
public record QuorumMessage(Kind kind, Slot slot, Bytes payload, Certificate certificate) {

    /** @throws NullPointerException if anything is null */
    public QuorumMessage {
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(slot, "slot");
        Objects.requireNonNull(payload, "payload");
        Objects.requireNonNull(certificate, "certificate");
    }

    /** Shows only the serial of the certificate: {@code ECHO bob:7946#0 78, certificate 3}. */
    @Override
    public String toString() {
        return kind + " " + slot + " " + payload.visible() + ", certificate " + certificate.serial();
    }
}
