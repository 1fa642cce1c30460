package gossipkit.grading.core.lab;

import gossipkit.grading.remote.wire.Contract;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * What a lab asks of one class of the learner's.
 *
 * @param className its name, without the package
 * @param type the interface that it implements; {@code Object} if an imported lab demands none
 * @param constructor the parameters of its one public constructor
 * @param rules the rules that it has to follow, in the order of the instructions
 * @param items what it is marked by, in that order
 * @param statedPoints the points of each item in lab.yaml, by its id, before they are scaled to add up to 100
 * @param view the method that checks ask after most calls, if there is one: it takes no arguments and changes nothing
 * @param queries the names of the methods that only read an object's state
 * @param calls the ids of those items that call what only this part of the lab has
 * @param determinism empty if no rule demands equal answers in every JVM
 * @param imported empty unless the checks use the class directly, as ordinary tests do
 */
public record Part(
        String className,
        Class<?> type,
        List<Class<?>> constructor,
        List<Rule> rules,
        List<Item> items,
        Map<String, BigDecimal> statedPoints,
        List<String> queries,
        List<String> calls,
        Optional<String> view,
        Optional<Determinism> determinism,
        Optional<Imported> imported) {

    /**
     * What {@code lab import} has made of an exercise.
     *
     * @param project its files
     * @param leftOut the ids of the tests that are no checks
     * @param limitFactor multiplies the limits of steps and calls
     * @param locale the default locale of the tests, as a language tag
     * @param testsOnly whether learners get the reference, and write tests for it
     */
    public record Imported(
            Project project,
            Set<String> leftOut,
            int limitFactor,
            CheckWeights weights,
            String locale,
            boolean testsOnly) {}

    /**
     * What it costs if answers depend on an order or a hash code that the JVM chooses.
     *
     * @param rule the id of the rule that demands equal answers in every JVM
     * @param check the id of the check that fails
     */
    public record Determinism(String rule, String check) {}

    /** The same with other points. The items that stay keep their numbers. */
    Part with(Function<Item, BigDecimal> points, CourseTerms terms) {
        List<Item> set = items.stream()
                .filter(item -> !terms.drops(item.id()))
                .map(item -> new Item(item.id(), item.bonus(), item.number(), item.category(), points.apply(item)))
                .toList();
        return new Part(
                className, type, constructor, rules, set, statedPoints, queries, calls, view, determinism, imported);
    }

    /** What can be called on the class, as both ends of a pipe know it. */
    public Contract contract() {
        return new Contract(type, constructor, view.orElse(null));
    }

    /** A sentence for each constructor and method that uses what cannot go over a pipe. */
    public List<String> whatCannotCross() {
        return Contract.problems(type, constructor);
    }

    /** The file that the class is in. */
    public String file() {
        return className + ".java";
    }

    /** The call of the constructor, for messages. */
    public String constructorCall() {
        return "new " + className + "(...)";
    }

    /** What all its items are worth. */
    public BigDecimal points() {
        return TaskPoints.sum(items.stream().map(Item::points));
    }
}
