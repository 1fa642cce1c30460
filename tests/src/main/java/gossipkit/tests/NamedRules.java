package gossipkit.tests;

import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/** Tells the grader which rule and clause ids a check uses, because only the grader knows which ids exist. */
@API(status = API.Status.INTERNAL)
public final class NamedRules {

    private static volatile Listener listener = (name, tasks) -> {};

    private NamedRules() {}

    /** Is called on the thread of the check. */
    public interface Listener {
        /** @param tasks the numbers of the tasks in which a breach of the named rule or clause fails the check */
        void named(String name, IntPredicate tasks);
    }

    public static <T> T reportingTo(Listener next, Supplier<T> checks) {
        Listener before = listener;
        listener = next;
        try {
            return checks.get();
        } finally {
            listener = before;
        }
    }

    /** Announces that the running check expects the model to judge those rules or clauses in those tasks. */
    public static void report(IntPredicate tasks, String... names) {
        for (String name : names) {
            listener.named(name, tasks);
        }
    }
}
