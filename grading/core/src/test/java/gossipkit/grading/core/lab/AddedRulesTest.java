package gossipkit.grading.core.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.UsageError;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddedRulesTest {

    @Test
    void rulesKeepTheirOrderAndComeAfterThoseOfTheLab() {
        Lab lab = CourseLabs.of("versions", "addedRules: {X2: Second., X1: \"First,\\n  on two lines.\"}");

        assertThat(lab.rules()).isSorted().endsWith(lab.addedRules().toArray(Rule[]::new));
        assertThat(lab.addedRules()).map(Rule::sentence).containsExactly("Second.", "First, on two lines.");
    }

    @Test
    void aFirstPageHasTheAddedRules() {
        Lab lab = CourseLabs.of("swim", "rules: page, addedRules: {X1: No key is empty.}");

        assertThat(lab.rulesInForce()).map(Rule::id).contains("X1").doesNotContain("K1");
    }

    @Test
    void aHandoutsSettingsHaveTheSameRules() {
        Lab lab = CourseLabs.of("sets", "addedRules: {X1: 'A \"text\": {with} signs, été.'}");

        assertThat(AddedRules.read("course.yaml", CourseSettings.textFor(List.of(lab)), Labs.defaults("sets")))
                .isEqualTo(lab.addedRules());
    }

    @Test
    void settingsWithoutAddedRulesDoNotNameTheKey() {
        assertThat(CourseSettings.textFor(List.of(CourseLabs.of("sets", "addedRules: "))))
                .doesNotContain("addedRules");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {V1: Again.}          | is a rule of versions already
            {v1: Again.}          | is a rule of versions already
            {X.1: A clause.}      | cannot be the id of a rule
            {X1: }                | must be a text
            {X1: [One., Two.]}    | must be a text
            {X1: One., X1: Two.}  | has two values for X1
            [A sentence alone.]   | must have lines such as
            """)
    void aRuleThatCannotBeCitedIsRefused(String rules, String message) {
        assertThatThrownBy(() -> CourseLabs.of("versions", "addedRules: " + rules))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining(message);
    }
}
