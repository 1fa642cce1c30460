package gossipkit.grading.cluster.metrics;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * How a crash was noticed. Times are virtual milliseconds since the start of the run; what did not happen before the
 * member started again, or the run ended, is empty. A belief that was taken back does not count, and one that began
 * before the crash counts from the crash on.
 *
 * @param member its name
 * @param crashedAt when it crashed
 * @param suspectedAt when the suspicion began that led to its death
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

    /** The stages of a detection, in their order. */
    public enum Stage {
        SUSPECTED("first suspected", Detection::suspectedAt),
        DECLARED("first declared dead", Detection::declaredAt),
        KNOWN("known dead to all", Detection::knownAt);

        private final String title;
        private final Function<Detection, OptionalLong> time;

        Stage(String title, Function<Detection, OptionalLong> time) {
            this.title = title;
            this.time = time;
        }

        public String title() {
            return title;
        }

        public OptionalLong of(Detection crash) {
            return time.apply(crash);
        }
    }

    /** Whether the crash reached a later stage without that one. */
    public boolean skips(Stage stage) {
        return stage.of(this).isEmpty()
                && Stream.of(Stage.values())
                        .skip(stage.ordinal())
                        .anyMatch(later -> later.of(this).isPresent());
    }

    /** The crashes that have reached that stage, or might have if the run had gone on. */
    public static List<Detection> countedFor(Stage stage, List<Detection> crashes) {
        return crashes.stream()
                .filter(crash -> stage.of(crash).isPresent()
                        || !crash.skips(stage) && crash.restartedAt().isEmpty())
                .toList();
    }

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
