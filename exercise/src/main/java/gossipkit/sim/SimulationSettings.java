package gossipkit.sim;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * The settings of a {@link Cluster}. The same settings, the same protocol and the same calls on the cluster give the
 * same run, in this JVM and in any other.
 *
 * @param members how many there are, 1 to {@value #MEMBERS_MAX}
 * @param config the settings of the protocol, the same for all members; none for its defaults
 * @param seed the random seed, for the simulation and the protocols
 * @param latencyMin the shortest time that a message takes, in whole milliseconds, rounded up
 * @param latencyMax the longest time that a message takes, at most a day. If it is longer than {@code latencyMin},
 *     messages can overtake each other.
 * @param loss the probability that a message is lost, 0 to 1
 * @param duplication the probability that a message that is not lost arrives twice, 0 to 1
 * @param shuffleTies whether events of the same millisecond happen in random order, instead of first-in-first-out
 * @param eventBudget how many events may happen before the run ends in {@link BudgetExhausted}; positive
 */
public record SimulationSettings(
        int members,
        Optional<Record> config,
        long seed,
        Duration latencyMin,
        Duration latencyMax,
        double loss,
        double duplication,
        boolean shuffleTies,
        long eventBudget) {

    /** The most members a run can have. */
    public static final int MEMBERS_MAX = 100_000;

    private static final int PERCENT = 100;
    private static final Duration LATENCY_LIMIT = Duration.ofDays(1);
    private static final long DEFAULT_EVENT_BUDGET = 10_000_000;

    /**
     * @throws NullPointerException if anything is null
     * @throws IllegalArgumentException naming the field, if one is out of range
     */
    public SimulationSettings {
        Objects.requireNonNull(config, "config");
        require(members >= 1 && members <= MEMBERS_MAX, "members must be 1 to " + MEMBERS_MAX, members);
        requireLatency(latencyMin, latencyMax);
        requireProbability("loss", loss);
        requireProbability("duplication", duplication);
        require(eventBudget > 0, "eventBudget must be positive", eventBudget);
    }

    /**
     * A run without faults: the defaults of the protocol, latency 1 to 20 ms, no loss, no duplication,
     * first-in-first-out, ten million events.
     */
    public static SimulationSettings of(int members, long seed) {
        return new SimulationSettings(
                members,
                Optional.empty(),
                seed,
                Duration.ofMillis(1),
                Duration.ofMillis(20),
                0,
                0,
                false,
                DEFAULT_EVENT_BUDGET);
    }

    static void requireLatency(Duration min, Duration max) {
        require(!min.isNegative(), "latencyMin must not be negative", min);
        require(max.compareTo(min) >= 0, "latencyMax must not be below latencyMin", max);
        require(max.compareTo(LATENCY_LIMIT) <= 0, "latencyMax must not be above a day", max);
    }

    static void requireProbability(String field, double value) {
        require(value >= 0 && value <= 1, field + " must be 0 to 1", value);
    }

    private static void require(boolean holds, String rule, Object value) {
        if (!holds) {
            throw new IllegalArgumentException(rule + ": " + value);
        }
    }

    /** This, with another {@link #members}. */
    public SimulationSettings withMembers(int value) {
        return new SimulationSettings(
                value, config, seed, latencyMin, latencyMax, loss, duplication, shuffleTies, eventBudget);
    }

    /** This, with another {@link #seed}. */
    public SimulationSettings withSeed(long value) {
        return new SimulationSettings(
                members, config, value, latencyMin, latencyMax, loss, duplication, shuffleTies, eventBudget);
    }

    /** This, with another {@link #config}. */
    public SimulationSettings withConfig(Record value) {
        return new SimulationSettings(
                members, Optional.of(value), seed, latencyMin, latencyMax, loss, duplication, shuffleTies, eventBudget);
    }

    /** This, with another {@link #latencyMin} and {@link #latencyMax}. */
    public SimulationSettings withLatency(Duration min, Duration max) {
        return new SimulationSettings(members, config, seed, min, max, loss, duplication, shuffleTies, eventBudget);
    }

    /** This, with another {@link #loss}. */
    public SimulationSettings withLoss(double value) {
        return new SimulationSettings(
                members, config, seed, latencyMin, latencyMax, value, duplication, shuffleTies, eventBudget);
    }

    /** This, with another {@link #duplication}. */
    public SimulationSettings withDuplication(double value) {
        return new SimulationSettings(
                members, config, seed, latencyMin, latencyMax, loss, value, shuffleTies, eventBudget);
    }

    /** This, with another {@link #shuffleTies}. */
    public SimulationSettings withShuffledTies(boolean value) {
        return new SimulationSettings(
                members, config, seed, latencyMin, latencyMax, loss, duplication, value, eventBudget);
    }

    /** This, with another {@link #eventBudget}. */
    public SimulationSettings withEventBudget(long value) {
        return new SimulationSettings(
                members, config, seed, latencyMin, latencyMax, loss, duplication, shuffleTies, value);
    }

    /** All but those of the protocol, as the header of a trace tells them. */
    String text() {
        return members + " members, seed " + seed + ", latency " + latencyMin.toMillis() + " to "
                + latencyMax.toMillis() + " ms" + percent(", loss ", loss) + percent(", duplication ", duplication)
                + (shuffleTies ? ", ties shuffled" : "");
    }

    private static String percent(String what, double probability) {
        return probability == 0 ? "" : what + Math.round(probability * PERCENT) + " %";
    }
}
