package gossipkit.grading.instructor.review;

import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.CheckMethod;
import gossipkit.grading.core.lab.ClassicMistake;
import gossipkit.grading.core.lab.Clause;
import gossipkit.grading.core.lab.Guarantee;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.lab.TaskPoints;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.Flaw;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Property;
import org.junit.platform.commons.support.AnnotationSupport;

/** Checks for {@code kit verify} that the points, rules, hints and classic mistakes in lab.yaml fit the checks. */
final class LabYamlReview {

    private static final int HINTS = 3;
    private static final int HINT_CHARS_MIN = 30;
    private static final int HINT_CHARS_MAX = 180;
    private static final double FALSE_ALARM_MAX = 1e-9; // the chance that correct code fails in one grade
    private static final Pattern RULE = Pattern.compile("\\b[A-Z]\\d+\\b");
    private static final Pattern ASSUMES_EXCEPTION = Pattern.compile("makes your code throw|that the exception names");

    private final KitFolder kit;
    private final Lab lab;
    private final CheckCatalogue checks;
    private final LabFileText card;
    private final List<Flaw> flaws = new ArrayList<>();

    private LabYamlReview(KitFolder kit, CheckCatalogue checks) {
        this.kit = kit;
        this.lab = checks.lab();
        this.checks = checks;
        this.card = LabFileText.card(kit, lab);
    }

    static Finding review(KitFolder kit, CheckCatalogue checks) {
        LabYamlReview review = new LabYamlReview(kit, checks);
        checks.lab().parts().forEach(review::reviewPart);
        review.reviewHints();
        review.reviewClauses();
        review.reviewDeterminism();
        review.reviewGuarantees();
        review.reviewClassicMistakes();
        return Finding.of("lab.yaml fits the checks", checks.checks().size() + " checks", review.flaws);
    }

    private void reviewPart(Part part) {
        String section = part.equals(lab.exercise()) ? "\nexercise:" : "\nbonus:";
        BigDecimal stated = TaskPoints.sum(part.statedPoints().values().stream());
        if (!stated.equals(TaskPoints.ALL)) {
            // Scaling does no harm where no page quotes the points.
            LabStandard.of(lab)
                    .unlessOptional("the tasks have " + stated + " points, not " + TaskPoints.ALL)
                    .ifPresent(what -> flaws.add(card.flaw(what, section, " items:")));
        }
        for (Item item : part.items()) {
            boolean hasEssential = lab.essential().stream().anyMatch(id -> id.startsWith(item.id() + "."));
            if (hasEssential
                    && checks.of(item).stream()
                            .noneMatch(check -> lab.essential().contains(check.id()))) {
                String what = "the task " + item.id() + " has no such check. It has " + namesOfChecks(item);
                flaws.add(card.flaw(what, yamlKeyOf(item), " essential:"));
            }
        }
        for (Rule rule : part.rules()) {
            if (checks.checks().stream().noneMatch(check -> check.rules().contains(rule))) {
                flaws.add(card.flaw("no check names the rule " + rule.id(), section, " " + rule.id() + ":"));
            }
        }
        List<CheckInfo> properties = Stream.concat(
                        part.items().stream().flatMap(item -> checks.of(item).stream()),
                        checks.guarantees().stream().filter(check -> part.equals(lab.exercise())))
                .toList();
        properties = properties.stream().filter(CheckInfo::isMarkedProperty).toList();
        double falseAlarm = properties.stream()
                .mapToDouble(check -> falseAlarmInAGrade(check.method()))
                .sum();
        if (falseAlarm >= FALSE_ALARM_MAX) {
            properties.stream()
                    .map(CheckInfo::method)
                    .max(Comparator.comparingDouble(method -> tries(method) * falseAlarm(method)))
                    .ifPresent(worst -> flaws.add(CheckClassesReview.flawIn(
                            kit,
                            worst,
                            "a correct submission fails by chance with probability " + falseAlarm + ", mostly in this"
                                    + " check. The limit is " + FALSE_ALARM_MAX)));
        }
    }

    private String namesOfChecks(Item item) {
        return checks.of(item).stream()
                .map(check -> nameWithoutTask(check.id()))
                .collect(Collectors.joining(", "));
    }

    /** The chance that the check fails correct code in one grade. Also adds a flaw for invalid settings. */
    private double falseAlarmInAGrade(Method check) {
        if (tries(check) < 1 && falseAlarm(check) > 0) {
            flaws.add(CheckClassesReview.flawIn(kit, check, "say how often it runs: @Property(tries = ...)"));
        }
        if (falseAlarm(check) < 0) {
            flaws.add(CheckClassesReview.flawIn(kit, check, "falseAlarm is a probability, and cannot be negative"));
        }
        return tries(check) * falseAlarm(check);
    }

    /** A jqwik {@code @Example} counts as a property with one try. */
    private static int tries(Method check) {
        return AnnotationSupport.findAnnotation(check, Property.class)
                .orElseThrow()
                .tries();
    }

    private static double falseAlarm(Method check) {
        return check.getAnnotation(Check.class).falseAlarm();
    }

    private void reviewHints() {
        for (CheckInfo check : checks.checks()) {
            if (!check.hidden() && !ActiveCourse.adds(lab.id(), check.type())) {
                problemOfCheckHints(check)
                        .flatMap(LabStandard.of(lab)::unlessOptional)
                        .ifPresent(what -> flaws.add(card.flaw(
                                nameWithoutTask(check.id()) + " " + what,
                                yamlKeyOf(check.item()),
                                " hints:",
                                " " + nameWithoutTask(check.id()) + ":")));
            }
        }
        for (String id : lab.hints().keySet()) {
            boolean optional =
                    lab.guarantees().stream().map(Guarantee::checkAtScale).anyMatch(id::equals);
            if (checks.check(id).isEmpty() && !optional) {
                String item = id.substring(0, id.indexOf('.'));
                flaws.add(card.flaw("there is no check " + id, " " + item + ":\n", " " + nameWithoutTask(id) + ":"));
            }
        }
    }

    /** A check whose rules have clauses uses the clauses' hints, and may add one hint of its own. */
    private Optional<String> problemOfCheckHints(CheckInfo check) {
        if (check.hints().size() > 1 || lab.clauses().isEmpty()) {
            return problemOfStandaloneHints(check.hints());
        }
        return check.rules().stream()
                .filter(rule ->
                        lab.clauses().keySet().stream().map(RuleBroken::ruleOf).noneMatch(rule.id()::equals))
                .findFirst()
                .map(rule -> "needs three hints, or lab.yaml needs a clause of the rule " + rule);
    }

    private void reviewClauses() {
        for (Clause clause : lab.clauses().values()) {
            problemOfCountOrWording(clause.hints())
                    .ifPresent(what ->
                            flaws.add(card.flaw(clause.id() + " " + what, " clauses:", " " + clause.id() + ":")));
        }
    }

    static Optional<String> problemOfCountOrWording(List<String> hints) {
        if (hints.size() != HINTS || Set.copyOf(hints).size() != HINTS) {
            return Optional.of(
                    "needs three different hints, and has " + Set.copyOf(hints).size());
        }
        for (int number = 1; number <= HINTS; number++) {
            String hint = hints.get(number - 1);
            if (hint.length() < HINT_CHARS_MIN || hint.length() > HINT_CHARS_MAX) {
                return Optional.of("has %d characters in hint %d: write %d to %d"
                        .formatted(hint.length(), number, HINT_CHARS_MIN, HINT_CHARS_MAX));
            }
            if (ASSUMES_EXCEPTION.matcher(hint).find()) {
                return Optional.of("speaks of an exception in hint " + number + ", but a check can fail without one");
            }
        }
        return Optional.empty();
    }

    /** Standalone hints belong to a check, not to a clause. So they must ask a question and name the rule. */
    private static Optional<String> problemOfStandaloneHints(List<String> hints) {
        Optional<String> basicProblem = problemOfCountOrWording(hints);
        if (basicProblem.isPresent()) {
            return basicProblem;
        }
        if (!hints.get(0).contains("?")) {
            return Optional.of("needs a question as its first hint");
        }
        return RULE.matcher(hints.get(1)).find()
                ? Optional.empty()
                : Optional.of("must name a rule in its second hint");
    }

    private void reviewDeterminism() {
        lab.parts().stream()
                .flatMap(part -> part.determinism().stream())
                .filter(named -> checks.check(named.check()).isEmpty())
                .forEach(named -> flaws.add(card.flaw("there is no check " + named.check(), " determinism:")));
    }

    private void reviewGuarantees() {
        if (lab.item(Checks.GUARANTEES).isEmpty()) {
            CheckCatalogue.shownClasses(lab).stream()
                    .flatMap(type -> CheckMethod.in(type).stream())
                    .filter(check -> check.task().equals(Checks.GUARANTEES))
                    .map(CheckMethod::id)
                    .filter(id -> lab.guarantee(id).isEmpty())
                    .sorted()
                    .forEach(id -> flaws.add(
                            card.flaw("none of its guarantees has the check " + id + ", so that does not run")));
        }
        for (Guarantee guarantee : lab.guarantees()) {
            String name = nameWithoutTask(guarantee.check());
            problemOfStandaloneHints(lab.hints().get(guarantee.check()))
                    .ifPresent(what -> flaws.add(card.flaw(name + " " + what, "\nguarantees:", " " + name + ":")));
        }
    }

    private void reviewClassicMistakes() {
        if (lab.classicMistakes().isEmpty()) {
            LabStandard.of(lab)
                    .unlessOptional(card.flaw("name at least one classic mistake", "\nclassicMistakes:"))
                    .ifPresent(flaws::add);
        }
        for (ClassicMistake mistake : lab.classicMistakes()) {
            String key = mistake.marked() ? " symptomIn:" : " checks:";
            Consumer<String> addFlaw =
                    what -> flaws.add(card.flaw(what, "\nclassicMistakes:", " " + mistake.letter() + ":", key));
            if (mistake.checks().isEmpty()) {
                addFlaw.accept("name a check that finds this mistake");
            }
            for (String id : mistake.checks()) {
                Optional<CheckInfo> check = checks.check(id);
                if (check.isEmpty()) {
                    addFlaw.accept("there is no check " + id);
                } else if (!check.get().rules().contains(mistake.rule())) {
                    addFlaw.accept(
                            id + " does not check the rule " + mistake.rule().id());
                }
            }
        }
    }

    private static String yamlKeyOf(Item item) {
        return " " + item.id() + ":\n";
    }

    private static String nameWithoutTask(String id) {
        return id.substring(id.indexOf('.') + 1);
    }
}
