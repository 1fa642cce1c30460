package gossipkit.quorum;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs certificates, and checks their signatures. An HMAC-SHA256 stands in for a public-key signature: assume that no
 * liar (a member that breaks the protocol) has the key.
 *
 * @param key the secret; not empty
 */
public record Authority(Bytes key) {

    private static final String ALGORITHM = "HmacSHA256";

    /** The signed numbers: four ints (two lengths, port, nanoseconds) and two longs (serial, seconds). */
    private static final int NUMBERS_BYTES = 4 * Integer.BYTES + 2 * Long.BYTES;

    /**
     * @throws NullPointerException if {@code key} is null
     * @throws IllegalArgumentException if it is empty
     */
    public Authority {
        if (key.size() == 0) {
            throw new IllegalArgumentException("the key must not be empty");
        }
    }

    /**
     * Makes a genuine certificate. This is for hosts and tests: a member needs only {@link #verify}.
     *
     * @throws NullPointerException if anything is null
     */
    public Certificate issue(String group, Address holder, long serial, Instant expires) {
        return new Certificate(group, holder, serial, expires, Bytes.of(sign(group, holder, serial, expires)));
    }

    /**
     * Whether this authority has signed exactly these fields. It does not say whether the certificate is for your
     * group, belongs to the sender, has expired or was revoked.
     *
     * @throws NullPointerException if {@code certificate} is null
     */
    public boolean verify(Certificate certificate) {
        byte[] expected = sign(certificate.group(), certificate.holder(), certificate.serial(), certificate.expires());
        // The comparison takes constant time, so a forger cannot learn how much of a guess is correct.
        return MessageDigest.isEqual(expected, certificate.signature().toArray());
    }

    private byte[] sign(String group, Address holder, long serial, Instant expires) {
        int textBytes = Character.BYTES * (group.length() + holder.host().length());
        ByteBuffer fields = ByteBuffer.allocate(textBytes + NUMBERS_BYTES);
        putText(fields, group);
        putText(fields, holder.host());
        fields.putInt(holder.port()).putLong(serial);
        fields.putLong(expires.getEpochSecond()).putInt(expires.getNano());
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key.toArray(), ALGORITHM));
            return mac.doFinal(fields.array());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has " + ALGORITHM, e);
        }
    }

    /** Writes chars, because UTF-8 gives the same bytes for different malformed texts. */
    private static void putText(ByteBuffer fields, String text) {
        fields.putInt(text.length());
        for (char next : text.toCharArray()) {
            fields.putChar(next);
        }
    }

    /** The key is never printed. */
    @Override
    public String toString() {
        return "Authority";
    }
}
