package gossipkit.grading.core.lab;

/**
 * A rule of a lab. A check names the rules that it checks, a failure the rule that is broken, a mutant the rule that it
 * breaks.
 *
 * @param id its number in the instructions: {@code P4}
 * @param number its place among the rules of the lab, from 1
 * @param sentence what it demands
 */
public record Rule(String id, int number, String sentence) implements Comparable<Rule> {

    /** In the order of the instructions, those of the bonus last. */
    @Override
    public int compareTo(Rule other) {
        return Integer.compare(number, other.number);
    }

    @Override
    public String toString() {
        return id;
    }
}
