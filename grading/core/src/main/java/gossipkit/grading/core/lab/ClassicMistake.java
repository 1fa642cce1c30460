package gossipkit.grading.core.lab;

import java.util.List;

/**
 * Nobody passes with such a mistake, whatever the score. A class makes it if one of the checks fails and blames that
 * rule.
 *
 * @param letter its letter in the instructions
 * @param name in a few words
 * @param rule the rule that it breaks
 * @param checks the ids of the checks that notice it
 */
public record ClassicMistake(String letter, String name, Rule rule, List<String> checks) {

    /** As reports name it: {@code no indirect probe (A)}. */
    @Override
    public String toString() {
        return name + " (" + letter + ")";
    }
}
