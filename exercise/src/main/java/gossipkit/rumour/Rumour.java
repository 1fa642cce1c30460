package gossipkit.rumour;

import java.time.Instant;
import java.util.Objects;

/**
 * A piece of news. Nobody changes it on its way.
 *
 * @param id no other rumour ever has the same
 * @param expires from then on, the rumour is over, and nobody needs it any more
 * @param text what has happened
 */
public record Rumour(String id, Instant expires, String text) {

    /** @throws NullPointerException if anything is null */
    public Rumour {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(expires, "expires");
        Objects.requireNonNull(text, "text");
    }

    /** Only the id: {@code cake}. */
    @Override
    public String toString() {
        return id;
    }

    /** An id in the text of a message or an action. A blank one gets quotes, so that a reader sees it. */
    static String visible(String id) {
        return id.isBlank() ? '"' + id + '"' : id;
    }
}
