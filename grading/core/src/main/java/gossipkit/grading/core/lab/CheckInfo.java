package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.remote.testrunner.TestMethods;
import gossipkit.grading.remote.testrunner.TestName;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Property;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * A check, as reports name it.
 *
 * @param lab whose check it is
 * @param id the item's id, a dot, and the method's name in kebab case
 * @param item what it counts for
 * @param rules the rules that it checks; none if it quotes the first page
 * @param essential whether the item is worth nothing without it
 * @param hidden whether learners are not to know more of it than its outcome
 * @param hints from a question to nearly the answer
 * @param type the class that is marked {@code @Checks}
 * @param method the property, example or test
 * @param nested the classes inside {@code type} that lead to the method, the outermost first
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
        Method method,
        List<Class<?>> nested) {

    /** The task's id, with which the id of a check begins. */
    public static String taskOf(String checkId) {
        return checkId.split("\\.", 2)[0];
    }

    /** This check under another id, because its own is taken. */
    CheckInfo renamed(String suffix) {
        return of(lab, item, hidden, source(), suffix);
    }

    CheckMethod source() {
        return new CheckMethod(type, nested, method);
    }

    /** @param suffix what the id ends with, after the method's name */
    static CheckInfo of(Lab lab, Item item, boolean hidden, CheckMethod source, String suffix) {
        String id = source.id() + suffix;
        Optional<Check> check = Optional.ofNullable(source.method().getAnnotation(Check.class));
        List<Rule> rules = check.stream()
                .flatMap(one -> Stream.of(one.rules()))
                .map(RuleBroken::ruleOf)
                .distinct()
                .map(rule -> lab.rule(rule)
                        .orElseThrow(() -> new GraderFault("the check " + id + " names the rule " + rule
                                + ", which the lab.yaml of " + lab + " does not have")))
                .toList();
        Optional<Clause> statement = lab.statement(id);
        return new CheckInfo(
                lab,
                id,
                item,
                statement.isPresent() ? List.of() : rules,
                lab.essential().contains(id) || check.filter(Check::essential).isPresent(),
                hidden,
                statement
                        .map(Clause::hints)
                        .or(() -> Optional.ofNullable(lab.hints().get(id)))
                        .or(() -> check.map(one -> List.of(one.hints())))
                        .orElse(List.of()),
                source.type(),
                source.method(),
                source.nested());
    }

    /** Whether its annotation names that rule, also if it quotes the first page in its place. */
    public boolean isAbout(String rule) {
        return Stream.ofNullable(method.getAnnotation(Check.class))
                .flatMap(check -> Stream.of(check.rules()))
                .map(RuleBroken::ruleOf)
                .anyMatch(rule::equals);
    }

    /** Whether it names a rule that the course adds, and so decides the pass. */
    public boolean isAboutAddedRule() {
        return !item.bonus() && rules.stream().anyMatch(lab.addedRules()::contains);
    }

    /** The rule or clause that a failed assertion blames; empty unless the check names exactly one. */
    public Optional<String> assertedClause() {
        return Optional.ofNullable(method.getAnnotation(Check.class))
                .map(Check::rules)
                .filter(named -> named.length == 1)
                .map(named -> named[0]);
    }

    /** How an engine finds it. */
    public TestName testName() {
        List<String> classes = new ArrayList<>(List.of(type.getName()));
        for (Class<?> inner : nested) {
            if (Modifier.isStatic(inner.getModifiers()) || isOfJqwik() && !source().isInherited()) {
                classes.clear();
            }
            classes.add(inner.getName());
        }
        return new TestName(
                engine(),
                classes,
                method.getName(),
                Stream.of(method.getParameterTypes()).map(Class::getTypeName).collect(Collectors.joining(",")));
    }

    private String engine() {
        if (isOfJqwik()) {
            return "jqwik";
        }
        return TestMethods.isVintage(method) ? "junit-vintage" : "junit-jupiter";
    }

    /** Whether it is a property or an example of jqwik. */
    public boolean isOfJqwik() {
        return AnnotationSupport.isAnnotated(method, Property.class);
    }

    /**
     * Whether it is an ordinary test, which only its own engine can run: with fixtures, and with any arguments. So its
     * token holds the seed alone, and a replay runs all of it.
     */
    public boolean isPlain() {
        return !isMarkedProperty() || isOfJqwik() && !DirectCallPolicy.allowsDirectCalls(this);
    }

    /** Whether it is a property or an example with {@link Check}, directly in its class of checks. */
    public boolean isMarkedProperty() {
        return !lab.isImported()
                && nested.isEmpty()
                && method.isAnnotationPresent(Check.class)
                && (isOfJqwik() || !AnnotationSupport.isAnnotated(method, Testable.class));
    }

    /** Whether the kit ships it. Any other check is a teacher's, and so is a course's copy of a built-in one. */
    public boolean isBuiltIn() {
        Checks marked = type.getAnnotation(Checks.class);
        return marked != null && marked.builtIn() && !ActiveCourse.has(type) && !ActiveCourse.adds(lab.id(), type);
    }

    /** Whether it is about a guarantee, and so decides the pass but no points. */
    public boolean isGuarantee() {
        return item.equals(Item.GUARANTEES);
    }

    /** That name of a method or class as a part of an id: small letters, digits and hyphens. */
    public static String kebab(String camel) {
        return Normalizer.normalize(camel, Normalizer.Form.NFD)
                .replaceAll("\\p{M}", "")
                .replaceAll("([a-z0-9])([A-Z])", "$1-$2")
                .replaceAll("([A-Z])([A-Z][a-z])", "$1-$2")
                .replace('_', '-')
                .toLowerCase(Locale.ROOT)
                .chars()
                .mapToObj(letter -> letter == '-' || letter <= 'z' && Character.isLetterOrDigit(letter)
                        ? Character.toString(letter)
                        : Integer.toHexString(letter))
                .collect(Collectors.joining());
    }

    /** Whether correct code may fail it by chance, however rarely. */
    public boolean involvesChance() {
        Check marked = method().getAnnotation(Check.class);
        return marked != null && marked.falseAlarm() > 0;
    }
}
