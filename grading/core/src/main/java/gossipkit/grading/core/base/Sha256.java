package gossipkit.grading.core.base;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The SHA-256 of all that is added, until the hash is asked for. */
public final class Sha256 {

    private final MessageDigest digest;

    public Sha256() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new GraderFault("this Java has no SHA-256", e);
        }
    }

    /** Adds the text in UTF-8. */
    public Sha256 add(String text) {
        return add(text.getBytes(StandardCharsets.UTF_8));
    }

    public Sha256 add(byte[] bytes) {
        digest.update(bytes);
        return this;
    }

    /** Adds one of several texts: "ab", "c" has another hash than "a", "bc". */
    public Sha256 addPart(String text) {
        return addPart(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Adds one of several parts, with its length. */
    public Sha256 addPart(byte[] bytes) {
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes.length));
        return add(bytes);
    }

    public byte[] bytes() {
        return digest.digest();
    }

    /** The hash in hexadecimal digits. */
    public String hex() {
        return HexFormat.of().formatHex(bytes());
    }

    /** The first 64 bits of the hash. */
    public long number() {
        return ByteBuffer.wrap(bytes()).getLong();
    }
}
