package gossipkit.grading.core.lab;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Nobody passes with such a mistake, whatever the score. The checks see only its symptom, which missing code may have too.
 *
 * @param letter its letter in the instructions
 * @param name in a few words
 * @param rule the rule that it breaks
 * @param checks the ids of the checks that notice it
 * @param marked whether these checks mark the symptom. If not, each of their failures that blames the rule shows it
 */
public record ClassicMistake(String letter, String name, Rule rule, List<String> checks, boolean marked) {

    /**
     * Whether a failure shows it.
     *
     * @param blamed the id of the rule that the failure blames
     * @param symptom whether the check has marked it as a symptom
     */
    public boolean isShownBy(String check, String blamed, boolean symptom) {
        return checks.contains(check) && rule.id().equals(blamed) && (symptom || !marked);
    }

    /** The ids of the items of its checks. */
    Stream<String> items() {
        return checks.stream().map(CheckInfo::taskOf);
    }

    /** Whether no check looks for it once the tasks and checks with those ids are dropped. */
    boolean isUnseenWithout(Set<String> dropped) {
        return !dropped.isEmpty()
                && checks.stream().allMatch(id -> dropped.contains(id) || dropped.contains(CheckInfo.taskOf(id)));
    }

    /** As reports name it: {@code no indirect probe (A)}. */
    @Override
    public String toString() {
        return name + " (" + letter + ")";
    }
}
