package gossipkit.versions;

import gossipkit.net.Bytes;
import java.util.List;
import java.util.Objects;

/**
 * What a client is told when it reads.
 *
 * @param values the living values, one for each write; copied, unmodifiable, sorted
 * @param context what the client has seen with them
 */
public record Read(List<Bytes> values, Context context) {

    /** @throws NullPointerException if anything is null */
    public Read {
        values = values.stream().map(Objects::requireNonNull).sorted().toList();
        Objects.requireNonNull(context, "context");
    }

    /** {@code [01, 02] {a=3}}. */
    @Override
    public String toString() {
        return values.stream().map(Bytes::visible).toList() + " " + context;
    }
}
