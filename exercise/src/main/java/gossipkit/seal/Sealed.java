package gossipkit.seal;

import gossipkit.net.Bytes;
import java.util.Objects;

/**
 * A message as it travels.
 *
 * @param origin the name of the member that sealed it; not blank
 * @param number tells it from the other messages of its origin; 0 or more
 * @param timeMillis when it was sealed, by the clock of its origin: milliseconds since 1970; 0 or more
 * @param payload what it says
 * @param signature proves that its origin has said that, under that number and at that time
 */
public record Sealed(String origin, long number, long timeMillis, Bytes payload, Bytes signature) {

    /**
     * @throws NullPointerException if anything is null
     * @throws IllegalArgumentException if the origin is blank, or the number or the time is negative
     */
    public Sealed {
        if (origin.isBlank()) {
            throw new IllegalArgumentException("the name of the origin must not be blank");
        }
        if (number < 0 || timeMillis < 0) {
            throw new IllegalArgumentException("number and time must not be negative: " + number + ", " + timeMillis);
        }
        Objects.requireNonNull(payload, "payload");
        Objects.requireNonNull(signature, "signature");
    }

    /** Without the signature: {@code bob:3 68656c6c6f}. */
    @Override
    public String toString() {
        return origin + ":" + number + " " + payload.visible();
    }
}
