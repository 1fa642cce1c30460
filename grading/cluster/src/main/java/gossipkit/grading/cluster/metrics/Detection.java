package gossipkit.grading.cluster.metrics;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * How a crash was noticed. Times are virtual milliseconds since the start of the run; what did not happen before the
 * member started again, or the run ended, is empty.
 *
 * @param member its name
 * @param crashedAt when it crashed
 * @param suspectedAt when the first member suspected it
 * @param declaredAt when the first member declared it dead
 * @param knownAt when all that are up held it dead, or no longer knew it
 * @param restartedAt when it started again
 */
public record Detection(
        String member,
        long crashedAt,
        OptionalLong suspectedAt,
        OptionalLong declaredAt,
        OptionalLong knownAt,
        OptionalLong restartedAt) {

    /** Those of the crashes that count: whoever starts again at once was not there to be found missing. */
    public static List<Detection> lasting(List<Detection> crashes) {
        return crashes.stream()
                .filter(crash ->
                        crash.restartedAt().isEmpty() || crash.knownAt().isPresent())
                .toList();
    }

    /** Milliseconds from the middle one of some crashes until then; one that never got there counts as the slowest. */
    public static OptionalLong medianDelay(List<Detection> crashes, Function<Detection, OptionalLong> when) {
        long never = Long.MAX_VALUE;
        long[] delays = crashes.stream()
                .mapToLong(crash ->
                        when.apply(crash).isPresent() ? when.apply(crash).getAsLong() - crash.crashedAt() : never)
                .sorted()
                .toArray();
        long median = delays.length == 0 ? never : delays[(delays.length - 1) / 2];
        return median == never ? OptionalLong.empty() : OptionalLong.of(median);
    }

    /** As {@link #knownAt}, but empty if all were right only because nobody had heard of the member. */
    public OptionalLong learnedAt() {
        return declaredAt.isPresent() ? knownAt : OptionalLong.empty();
    }
}
