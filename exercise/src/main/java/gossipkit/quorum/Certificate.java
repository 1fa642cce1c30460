package gossipkit.quorum;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import java.time.Instant;
import java.util.Objects;

/**
 * Says that an address may vote in a group. Anybody can write one: only {@link Authority#verify} tells whether it is
 * genuine.
 *
 * @param group the name of the group
 * @param holder who may show it
 * @param serial the number by which it is revoked
 * @param expires the first instant at which it is no longer good
 * @param signature of the authority, on the four other fields
 */
public record Certificate(String group, Address holder, long serial, Instant expires, Bytes signature) {

    /** @throws NullPointerException if anything is null */
    public Certificate {
        Objects.requireNonNull(group, "group");
        Objects.requireNonNull(holder, "holder");
        Objects.requireNonNull(expires, "expires");
        Objects.requireNonNull(signature, "signature");
    }
}
