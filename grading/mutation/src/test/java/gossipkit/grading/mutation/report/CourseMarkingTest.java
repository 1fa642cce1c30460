package gossipkit.grading.mutation.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.mutation.MarkingCost;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.mutation.MutantRun;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cost of the written mutants comes from their records. A grade in the course is the oracle. */
class CourseMarkingTest {

    private final Equipment kit = Equipment.ofKit();

    private MarkingCost costIn(Lab lab) {
        CourseMarking marking =
                new CourseMarking(kit.kit(), lab, one -> new MutantRun(kit.subjects(), kit.grader(one), 1, 1));
        Optional<MarkingCost> cost =
                marking.knownCost(KnownMutants.of(lab, kit.mutants().get()));
        assumeTrue(cost.isPresent(), "the record is stale: run grading/kit mutants --record");
        return cost.orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rules: false",
                "passMark: 60",
                "points: {merge: 35, restart: 0}",
                "dropChecks: [compare.null-is-refused]",
                "guarantees: false",
                "classicMistakes: []",
                "maxIfNotPassed: 40",
                "parts: {code: 80, essay: 20}"
            })
    void eachSettingThatMovesAMarkChangesTheMarking(String setting) {
        assertThat(CourseMarking.isChanged(CourseLabs.of("versions", setting))).isTrue();
    }

    @Test
    void aDeadlineAndHintsDoNot() {
        assertThat(CourseMarking.isChanged(CourseLabs.of("versions", "deadline: 2031-03-01, hints: 1")))
                .isFalse();
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"false, 8, true", "page, 89, false"})
    void aShortLabOfSwimCatchesSoManyMutants(String rules, int punished, boolean missesMost) {
        MarkingCost cost = costIn(CourseLabs.of("swim", "rules: " + rules));

        assertThat(cost.summary()).startsWith(punished + " of 107 written mutants outside the bonus lose points");
        assertThat(cost.missesMost()).isEqualTo(missesMost);
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(
            strings = {
                "rules: false",
                "points: {merge: 35, restart: 0}, dropChecks: [compare.null-is-refused, delete.any-careless-caller]"
            })
    void recordedFailuresGiveThePointsOfAGradeInTheCourse(String settings) throws Ungradable {
        Lab lab = CourseLabs.of("versions", settings);
        List<MutantResult> results = costIn(lab).results();

        // Every seventh mutant keeps the test quick.
        for (int index = 0; index < results.size(); index += 7) {
            MutantResult result = results.get(index);
            try (LoadedSubject mutant = kit.subjects().load(result.mutant().argument())) {
                assertThat(result.score())
                        .as(result.mutant().id())
                        .isEqualTo(kit.outcomes(lab).gradeTasks(mutant, 1).score());
            }
        }
    }
}
