package gossipkit.tests.sets.harness;

import static gossipkit.tests.Demands.demandEqual;

import gossipkit.sets.SetReplica;
import gossipkit.tests.CheckStep;
import gossipkit.tests.Contrast;
import gossipkit.tests.Holdings;
import gossipkit.tests.RuleBroken;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What a check insists on. */
public final class Demands {

    private Demands() {}

    /**
     * The replica should hold those elements and no others.
     *
     * @param rule the rule that demands it
     * @param replica called by its name in the message
     */
    public static void demandElements(String rule, SetReplica replica, String... elements) {
        demandElements(rule, replica, found -> false, elements);
    }

    /**
     * The same, in a check that looks for a classic mistake.
     *
     * @param symptom whether wrong elements show that mistake
     */
    public static void demandElements(
            String rule, SetReplica replica, Predicate<Set<String>> symptom, String... elements) {
        Set<String> found = new TreeSet<>(replica.elements());
        Set<String> expected = Set.of(elements);
        if (!expected.equals(found)) {
            Holdings.offer(() -> Holdings.of(replica.toString(), present(found), present(expected)));
            RuleBroken broken = Contrast.broken(
                    Clauses.ofElements(rule, !found.containsAll(expected)), "elements of " + replica, expected, found);
            throw CheckStep.lastAnswer().blame(symptom.test(found) ? broken.asSymptom() : broken);
        }
    }

    /** Fails unless the replica's counter has that value. {@code what} names it in the failure. */
    public static void demandCounter(String rule, String what, long expected, SetReplica replica) {
        CheckStep.nextCall().judge(() -> demandEqual(rule, what, expected, replica.counter()));
    }

    private static Map<String, String> present(Set<String> elements) {
        return elements.stream().collect(Collectors.toMap(Contrast::element, element -> "present"));
    }
}
