package gossipkit.grading.remote.sequence;

import java.util.List;

/**
 * How a host plays a list of sequences.
 *
 * @param steps the limit for one call
 * @param alone whether each sequence starts with new static fields
 * @param constructors those with which a result may be written, each as its class followed by its descriptor
 * @param tolerance the least one for floating-point results
 * @param ignored what does not count in standard output
 */
public record PlaySettings(
        long steps, boolean alone, List<String> constructors, double tolerance, List<Leniency> ignored) {

    /** These settings with at most so many steps for a call. */
    public PlaySettings limitedTo(long stepsMax) {
        return new PlaySettings(Math.min(steps, stepsMax), alone, constructors, tolerance, ignored);
    }
}
