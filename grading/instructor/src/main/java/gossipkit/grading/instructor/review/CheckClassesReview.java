package gossipkit.grading.instructor.review;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckMethod;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.Flaw;
import gossipkit.grading.remote.testrunner.TestMethods;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Verifies that a lab's classes of checks fit the tasks and rules in lab.yaml, which all grading needs. */
final class CheckClassesReview {

    private final KitFolder kit;
    private final Lab lab;
    private final List<Flaw> flaws = new ArrayList<>();

    private CheckClassesReview(KitFolder kit, Lab lab) {
        this.kit = kit;
        this.lab = lab;
    }

    static Finding review(KitFolder kit, Lab lab) {
        CheckClassesReview review = new CheckClassesReview(kit, lab);
        List<Class<?>> shown = CheckCatalogue.shownClasses(lab);
        List<Class<?>> hidden = CheckCatalogue.hiddenClasses(lab);
        lab.items().forEach(item -> review.reviewTask(item, shown, hidden));
        Stream.concat(shown.stream(), hidden.stream())
                .sorted(Comparator.comparing(Class::getName))
                .forEach(review::reviewClass);
        if (review.flaws.isEmpty()) {
            review.requireACatalogue();
        }
        return Finding.of("each task has a class of checks", shown.size() + hidden.size() + " classes", review.flaws);
    }

    static Flaw flawIn(KitFolder kit, Method check, String what) {
        return source(kit, check.getDeclaringClass()).flaw(what, " " + check.getName() + "(");
    }

    private static LabFileText source(KitFolder kit, Class<?> type) {
        return LabFileText.read(kit.sourceOf(type));
    }

    /** The catalogue refuses two checks with one id, and guarantees that do not fit lab.yaml. */
    private void requireACatalogue() {
        try {
            CheckCatalogue.of(lab);
        } catch (GraderFault refused) {
            flaws.add(new Flaw(kit.card(lab), refused.getMessage()));
        }
    }

    private void reviewTask(Item item, List<Class<?>> shown, List<Class<?>> hidden) {
        LabStandard.of(lab)
                .problemOfTask(item, countClassesOf(item, shown), countClassesOf(item, hidden))
                .ifPresent(what -> flaws.add(LabFileText.card(kit, lab).flaw(what, " " + item.id() + ":\n")));
    }

    private long countClassesOf(Item item, List<Class<?>> classes) {
        return classes.stream()
                .filter(type -> !ActiveCourse.adds(lab.id(), type))
                .filter(type -> type.getAnnotation(Checks.class).value().equals(item.id())
                        || CheckMethod.in(type).stream()
                                .anyMatch(check -> check.task().equals(item.id())))
                .count();
    }

    private void reviewClass(Class<?> type) {
        String item = type.getAnnotation(Checks.class).value();
        boolean ofGuarantees = lab.item(item).isEmpty() && item.equals(Checks.GUARANTEES);
        if (!item.isEmpty() && lab.item(item).isEmpty() && !ofGuarantees) {
            flaws.add(source(kit, type).flaw("lab.yaml has no task " + item, "@Checks("));
        }
        List<CheckMethod> checks = CheckMethod.in(type);
        if (checks.isEmpty() && type.getDeclaredClasses().length == 0) {
            flaws.add(source(kit, type).flaw("this class has no check", "@Checks("));
        }
        checks.stream()
                .map(CheckMethod::method)
                .sorted(Comparator.comparing(Method::getName))
                .forEach(method ->
                        problemOf(type, method, ofGuarantees).ifPresent(what -> flaws.add(flawIn(kit, method, what))));
    }

    private Optional<String> problemOf(Class<?> type, Method method, boolean isGuarantee) {
        Check check = method.getAnnotation(Check.class);
        boolean isHidden = type.getPackageName().endsWith(".hidden");
        Optional<String> missingRulesProblem = isHidden
                ? Optional.empty()
                : LabStandard.of(lab).unlessOptional("name the rules that it checks: @Check(rules = ...)");
        if (check == null && missingRulesProblem.isEmpty()) {
            return Optional.empty();
        }
        if (isGuarantee && (check == null || check.rules().length > 0)) {
            return Optional.of("a guarantee names no rules: @Check(rules = {})");
        }
        if (check == null || check.rules().length == 0 && !isGuarantee && missingRulesProblem.isPresent()) {
            return missingRulesProblem;
        }
        if (!TestMethods.isTest(method)) {
            return Optional.of("a check needs @Example, @Property, @Test or @ParameterizedTest");
        }
        return Stream.of(check.rules())
                .filter(rule -> lab.rule(lab.clauses().containsKey(rule) ? RuleBroken.ruleOf(rule) : rule)
                        .isEmpty())
                .findFirst()
                .map(rule -> "lab.yaml has no rule " + rule);
    }
}
