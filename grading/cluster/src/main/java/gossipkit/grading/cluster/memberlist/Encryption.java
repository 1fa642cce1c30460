package gossipkit.grading.cluster.memberlist;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** AES-GCM with a key that all members of a cluster have: a version, a nonce, the message, and its tag. */
public final class Encryption {

    /** How many bytes longer a message gets. */
    static final int OVERHEAD = 29;

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final byte PADDED = 0;
    private static final byte PLAIN = 1;

    private final SecretKeySpec key;
    private final SecureRandom random = new SecureRandom();

    private Encryption(SecretKeySpec key) {
        this.key = key;
    }

    /**
     * With that key.
     *
     * @param base64 16, 24 or 32 bytes, as {@code serf keygen} prints them
     * @throws IllegalArgumentException if it is something else
     */
    public static Encryption of(String base64) {
        byte[] key = Base64.getDecoder().decode(base64);
        if (key.length != 16 && key.length != 24 && key.length != 32) {
            throw new IllegalArgumentException("a key of " + key.length + " bytes: it must have 16, 24 or 32");
        }
        return new Encryption(new SecretKeySpec(key, "AES"));
    }

    /** @param context what goes beside it in the clear, and must not be changed either */
    byte[] encrypt(byte[] message, byte... context) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        try {
            byte[] secret = cipher(Cipher.ENCRYPT_MODE, nonce, context).doFinal(message);
            return ByteBuffer.allocate(1 + NONCE_BYTES + secret.length)
                    .put(PLAIN)
                    .put(nonce)
                    .put(secret)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java cannot encrypt", e);
        }
    }

    /** @throws Malformed if it was not encrypted with this key, or changed */
    byte[] decrypt(byte[] message, byte... context) throws Malformed {
        if (message.length < 1 + NONCE_BYTES + TAG_BYTES || message[0] != PADDED && message[0] != PLAIN) {
            throw new Malformed("not encrypted");
        }
        int start = 1 + NONCE_BYTES;
        try {
            byte[] clear = cipher(Cipher.DECRYPT_MODE, Arrays.copyOfRange(message, 1, start), context)
                    .doFinal(message, start, message.length - start);
            return message[0] == PLAIN ? clear : withoutPadding(clear);
        } catch (GeneralSecurityException e) {
            throw new Malformed("encrypted with another key", e);
        }
    }

    /** The last byte says how many there are. */
    private static byte[] withoutPadding(byte... clear) throws Malformed {
        int padding = clear.length == 0 ? 0 : clear[clear.length - 1];
        if (padding < 1 || padding > clear.length) {
            throw new Malformed("no padding");
        }
        return Arrays.copyOf(clear, clear.length - padding);
    }

    private Cipher cipher(int mode, byte[] nonce, byte... context) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
        cipher.updateAAD(context);
        return cipher;
    }
}
