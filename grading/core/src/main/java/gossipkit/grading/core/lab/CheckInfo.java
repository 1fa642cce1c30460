package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.tests.Check;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A check, as reports name it.
 *
 * @param lab whose check it is
 * @param id the item's id, a dot, and the method's name in kebab case
 * @param item what it counts for
 * @param rules the rules that it checks
 * @param essential whether the item is worth nothing without it
 * @param hidden whether learners are not to know more of it than its outcome
 * @param hints from a question to nearly the answer
 * @param type the class that declares it
 * @param method the property or example
 */
public record CheckInfo(
        Lab lab,
        String id,
        Item item,
        List<Rule> rules,
        boolean essential,
        boolean hidden,
        List<String> hints,
        Class<?> type,
        Method method) {

    static CheckInfo of(Lab lab, Item item, boolean hidden, Class<?> type, Method method) {
        String id = item.id() + "." + kebab(method.getName());
        Check check = method.getAnnotation(Check.class);
        List<Rule> rules = Stream.of(check.rules())
                .map(rule -> lab.rule(rule)
                        .orElseThrow(() -> new GraderFault("the check " + id + " names the rule " + rule
                                + ", which the card of " + lab + " does not have")))
                .toList();
        return new CheckInfo(
                lab,
                id,
                item,
                rules,
                lab.essential().contains(id) || check.essential(),
                hidden,
                lab.hints().getOrDefault(id, List.of(check.hints())),
                type,
                method);
    }

    /** Whether it is about a guarantee, and so decides the pass but no points. */
    public boolean isGuarantee() {
        return item.equals(Item.GUARANTEES);
    }

    private static String kebab(String camel) {
        return camel.replaceAll("([a-z0-9])([A-Z])", "$1-$2")
                .replaceAll("([A-Z])([A-Z][a-z])", "$1-$2")
                .replace('_', '-')
                .toLowerCase(Locale.ROOT);
    }
}
