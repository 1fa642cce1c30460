package gossipkit.grading.remote.host;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the recursive calls behind a stack overflow, for the report. The text is the same at any stack size. */
public final class RecursionSummary {

    /** The newest frames may belong to any helper that happened to be running. */
    private static final int FRAMES_SKIPPED = 200;

    private static final int REPEATS_MIN = 3;
    private static final int CALLS_SHOWN_MAX = 4;

    private RecursionSummary() {}

    /** A text such as {@code merge (Node.java:12) repeats}; empty unless the submission's recursion overflowed. */
    public static Optional<String> in(Throwable thrown, Predicate<String> isOfSubmission) {
        if (!(thrown instanceof StackOverflowError)) {
            return Optional.empty();
        }
        Map<String, Long> counts = Stream.of(ThrownText.stackOf(thrown))
                .skip(FRAMES_SKIPPED)
                .filter(frame -> isOfSubmission.test(frame.getClassName()) && frame.getLineNumber() > 0)
                .collect(Collectors.groupingBy(RecursionSummary::name, TreeMap::new, Collectors.counting()));
        counts.values().removeIf(count -> count < REPEATS_MIN);
        String more = counts.size() > CALLS_SHOWN_MAX ? " and others" : "";
        return counts.keySet().stream()
                .limit(CALLS_SHOWN_MAX)
                .reduce((first, second) -> first + ", " + second)
                .map(calls -> calls + more + (counts.size() == 1 ? " repeats" : " repeat"));
    }

    /** Compilers differ in how they number lambdas. */
    private static String name(StackTraceElement frame) {
        String method =
                frame.getMethodName().replaceFirst("^lambda\\$.*", "a lambda").replace("<init>", "a constructor");
        return method + " (" + frame.getFileName() + ":" + frame.getLineNumber() + ")";
    }
}
