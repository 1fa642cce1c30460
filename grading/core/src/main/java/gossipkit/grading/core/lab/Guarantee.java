package gossipkit.grading.core.lab;

/**
 * What the class of a lab is for. Nobody passes unless it holds in a whole run, whatever the score.
 *
 * @param check the id of the check that plays that run
 * @param sentence such as {@code no write is lost}
 */
public record Guarantee(String check, String sentence) {}
