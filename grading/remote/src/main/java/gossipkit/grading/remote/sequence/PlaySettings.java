package gossipkit.grading.remote.sequence;

import java.util.List;

/**
 * The settings with which the sandbox process plays a list of call sequences.
 *
 * @param steps the step limit for one call
 * @param alone whether each sequence starts with new static fields, and its last answer is always put into words
 * @param constructors those with which an expected object may be written, each as class name plus descriptor
 * @param tolerance the minimum tolerance for floating-point results
 * @param ignored the differences in standard output that do not count
 */
public record PlaySettings(
        long steps, boolean alone, List<String> constructors, double tolerance, List<OutputLeniency> ignored) {

    public PlaySettings limitedTo(long stepsMax) {
        return new PlaySettings(Math.min(steps, stepsMax), alone, constructors, tolerance, ignored);
    }
}
