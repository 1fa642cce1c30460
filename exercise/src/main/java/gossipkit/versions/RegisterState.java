package gossipkit.versions;

import gossipkit.net.Bytes;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * What replicas tell each other, and what is saved.
 *
 * @param context the events that the register knows
 * @param values the living values, by the names of their writes; copied, unmodifiable, sorted by name
 */
public record RegisterState(Context context, Map<Dot, Bytes> values) {

    private static final RegisterState EMPTY = new RegisterState(Context.empty(), Map.of());

    /**
     * @throws NullPointerException if anything is null
     * @throws IllegalArgumentException if the context does not cover the write of a value
     */
    public RegisterState {
        Objects.requireNonNull(context, "context");
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        for (Map.Entry<Dot, Bytes> value : values.entrySet()) {
            Objects.requireNonNull(value.getValue(), "value");
            if (value.getKey().number() > context.upTo(value.getKey().replica())) {
                throw new IllegalArgumentException("the context " + context + " does not cover " + value.getKey());
            }
        }
    }

    /** The state of a register that knows nothing. */
    public static RegisterState empty() {
        return EMPTY;
    }

    /** {@code {a:1=01, b:1=02} {a=3, b=1}}. */
    @Override
    public String toString() {
        Map<Dot, String> texts = new TreeMap<>();
        values.forEach((dot, value) -> texts.put(dot, value.visible()));
        return texts + " " + context;
    }
}
