package gossipkit.grading.core.base;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.OptionalLong;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * What all randomness comes from.
 *
 * @param value the number
 * @param fingerprint tells hidden seeds apart, without helping to find the number or the secret; none if everybody may
 *     know the number
 */
public record Seed(long value, Optional<String> fingerprint) {

    /** Makes it slow to try likely secrets until one fits a fingerprint: a fifth of a second for each. */
    private static final int ROUNDS = 50_000;

    private static final byte[] SALT = "gossipkit hidden seed".getBytes(StandardCharsets.UTF_8);

    /** One that may be known. */
    public static Seed of(long value) {
        return new Seed(value, Optional.empty());
    }

    /** One that only those know who have the secret. The same secret always gives the same seed. */
    public static Seed hidden(String secret) {
        PBEKeySpec spec = new PBEKeySpec(secret.toCharArray(), SALT, ROUNDS, 2 * Long.SIZE);
        try {
            byte[] key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(spec)
                    .getEncoded();
            ByteBuffer numbers = ByteBuffer.wrap(key);
            return new Seed(numbers.getLong(), Optional.of("%016x".formatted(numbers.getLong())));
        } catch (GeneralSecurityException e) {
            throw new GraderFault("this Java cannot derive a hidden seed: " + e.getMessage(), e);
        }
    }

    /** Whether nobody who reads results is to know the number. */
    public boolean hidden() {
        return fingerprint.isPresent();
    }

    /** What may be kept: of a hidden seed, the fingerprint without the number. */
    public Seed withoutSecret() {
        return hidden() ? new Seed(0, fingerprint) : this;
    }

    /** The number, if it may be told. */
    public OptionalLong told() {
        return hidden() ? OptionalLong.empty() : OptionalLong.of(value);
    }

    /** The seed for learners' tests. Reports and tests can print it, so it must not reveal a hidden seed. */
    public long forOwnTests() {
        return told().orElseGet(() -> new Sha256().add(value + " own tests").number());
    }

    /** As a part of a file's name: different for different seeds, whether hidden or not. */
    @Override
    public String toString() {
        return fingerprint.map("hidden-"::concat).orElse(Long.toString(value));
    }
}
