package gossipkit.grading.cluster.simulation;

/**
 * Something that a user said about a run.
 *
 * @param key what it is about
 * @param value the value as it was written
 * @param where for an error message: {@code --loss}, or {@code storm.yaml, line 3: loss}
 */
public record Said(Key key, String value, String where) {}
