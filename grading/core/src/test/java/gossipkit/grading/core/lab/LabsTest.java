package gossipkit.grading.core.lab;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Example;
import net.jqwik.api.Property;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.AnnotationSupport;

/** The card of each lab fits its checks. */
class LabsTest {

    static List<Lab> labs() {
        return Labs.all();
    }

    private static List<CheckInfo> checks(Lab lab) {
        return CheckCatalogue.of(lab).checks();
    }

    @ParameterizedTest
    @MethodSource("labs")
    void theItemsOfEachPartAreWorthAHundredPoints(Lab lab) {
        assertThat(lab.parts()).extracting(Part::points).containsOnly(100);
    }

    @ParameterizedTest
    @MethodSource("labs")
    void everyItemHasOneEssentialCheck(Lab lab) {
        CheckCatalogue catalogue = CheckCatalogue.of(lab);
        for (Item item : lab.items()) {
            assertThat(catalogue.of(item))
                    .as(item.id())
                    .filteredOn(CheckInfo::essential)
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @MethodSource("labs")
    void everyRuleHasACheckThatNamesIt(Lab lab) {
        Set<Rule> checked = new TreeSet<>();
        checks(lab).forEach(check -> checked.addAll(check.rules()));
        assertThat(checked).containsExactlyElementsOf(lab.rules());
    }

    @ParameterizedTest
    @MethodSource("labs")
    void everyPropertyAndExampleIsACheckWithRules(Lab lab) {
        assertThat(checks(lab)).allSatisfy(check -> {
            assertThat(check.rules()).as(check.id()).isNotEmpty();
            assertThat(Arrays.stream(check.type().getDeclaredMethods())
                            .filter(method -> method.isAnnotationPresent(Property.class)
                                    || method.isAnnotationPresent(Example.class)))
                    .allMatch(method -> method.isAnnotationPresent(Check.class));
        });
    }

    @ParameterizedTest
    @MethodSource("labs")
    void everyCheckHasThreeHintsTheFirstOfThemAQuestion(Lab lab) {
        assertThat(checks(lab))
                .extracting(CheckInfo::id)
                .containsExactlyInAnyOrderElementsOf(lab.hints().keySet());
        lab.hints().forEach((check, hints) -> {
            assertThat(hints).as(check).hasSize(3).doesNotHaveDuplicates();
            assertThat(hints).as(check).allSatisfy(hint -> assertThat(hint).hasSizeBetween(30, 180));
            assertThat(hints.get(0)).as(check).contains("?");
            assertThat(hints)
                    .as(check + ": a check can fail without an exception")
                    .noneMatch(hint -> hint.matches(".*(makes your code throw|that the exception names).*"));
            assertThat(hints.get(1)).as(check + ": a rule to read again").containsPattern("\\b[A-Z]\\d\\b");
        });
    }

    @ParameterizedTest
    @MethodSource("labs")
    void theChecksOfAClassicMistakeCheckItsRule(Lab lab) {
        assertThat(lab.classicMistakes())
                .isNotEmpty()
                .allSatisfy(mistake -> assertThat(mistake.checks())
                        .isNotEmpty()
                        .allSatisfy(id -> assertThat(CheckCatalogue.of(lab)
                                        .check(id)
                                        .orElseThrow()
                                        .rules())
                                .as(id)
                                .contains(mistake.rule())));
    }

    /** In the exercise as in the bonus, which are scored separately. */
    @ParameterizedTest
    @MethodSource("labs")
    void badLuckFailsARightImplementationInFewerThanOneOfABillionGrades(Lab lab) {
        for (Part part : lab.parts()) {
            double sum = checks(lab).stream()
                    .filter(check -> part.items().contains(check.item()))
                    .mapToDouble(check -> falseAlarmInAGrade(check.method()))
                    .sum();
            assertThat(sum).as(part.className()).isLessThan(1e-9);
        }
    }

    /** An example is a property that is tried once. Without a number, jqwik would try a thousand times. */
    private static double falseAlarmInAGrade(Method check) {
        int tries = AnnotationSupport.findAnnotation(check, Property.class)
                .map(Property::tries)
                .orElseThrow();
        double falseAlarm = check.getAnnotation(Check.class).falseAlarm();
        assertThat(tries).as("tries of " + check.getName()).isPositive();
        assertThat(falseAlarm).as(check.getName()).isNotNegative();
        return tries * falseAlarm;
    }

    @ParameterizedTest
    @MethodSource("labs")
    void everyItemHasOneClassOfChecks(Lab lab) {
        assertThat(checks(lab).stream().map(CheckInfo::type).distinct())
                .extracting(type -> type.getAnnotation(Checks.class).value())
                .containsExactlyElementsOf(lab.items().stream().map(Item::id).toList());
    }
}
