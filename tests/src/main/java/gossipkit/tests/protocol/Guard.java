package gossipkit.tests.protocol;

import gossipkit.sim.ProtocolCrash;
import gossipkit.tests.RunState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/** Calls members under test, so that a report shows an exception as their crash, and not as a fault of the check. */
public final class Guard {

    private Guard() {}

    /** Throws {@link ProtocolCrash} if the call throws or returns null. A report shows the call as {@code text}. */
    public static <T> T call(String member, String text, Supplier<T> call) {
        T result;
        try {
            result = call.get();
        } catch (Exception | Error thrown) {
            RunState.current().requireLikeException(thrown);
            throw new ProtocolCrash(member, text, thrown);
        }
        if (result == null) {
            throw ProtocolCrash.returned(member, text, "null");
        }
        return result;
    }

    /** As {@link #call}, but copies the returned list. A null element is a {@link ProtocolCrash} too. */
    @API(status = API.Status.INTERNAL)
    public static <T> List<T> list(String member, String text, Supplier<? extends List<? extends T>> call) {
        List<? extends T> returned = call(member, text, call);
        List<T> copy = call(member, text, () -> new ArrayList<>(returned));
        if (copy.contains(null)) {
            throw ProtocolCrash.returned(member, text, "a list that holds null");
        }
        return Collections.unmodifiableList(copy);
    }
}
