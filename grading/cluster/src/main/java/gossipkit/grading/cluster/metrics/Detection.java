package gossipkit.grading.cluster.metrics;

import java.util.OptionalLong;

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

    static Detection of(String member, long crashedAt) {
        OptionalLong not = OptionalLong.empty();
        return new Detection(member, crashedAt, not, not, not, not);
    }

    Detection suspect(long atMillis) {
        return new Detection(member, crashedAt, first(suspectedAt, atMillis), declaredAt, knownAt, restartedAt);
    }

    Detection declare(long atMillis) {
        return new Detection(member, crashedAt, suspectedAt, first(declaredAt, atMillis), knownAt, restartedAt);
    }

    Detection know(long atMillis) {
        return new Detection(member, crashedAt, suspectedAt, declaredAt, first(knownAt, atMillis), restartedAt);
    }

    Detection restart(long atMillis) {
        return new Detection(member, crashedAt, suspectedAt, declaredAt, knownAt, first(restartedAt, atMillis));
    }

    private static OptionalLong first(OptionalLong before, long atMillis) {
        return before.isPresent() ? before : OptionalLong.of(atMillis);
    }
}
