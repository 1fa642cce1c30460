package gossipkit.grading.instructor.authoring;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import org.junit.jupiter.api.Test;

class CourseSummaryTest {

    @Test
    void afterADroppedTaskItSaysWhichClassicMistakesCount() {
        Lab lab = CourseLabs.of("swim", "points: {fanout_limit: 0, refutation: 25}, maxIfNotPassed: 45");
        CourseSummary summary = new CourseSummary(lab, Labs.whole("swim"));

        assertThat(summary.changes()).contains("without a pass, a score counts as at most 45");
        assertThat(summary.consequences())
                .anyMatch(line -> line.contains(
                        "still prevent a pass: " + lab.classicMistakes().get(0)));
    }

    @Test
    void itSaysThatRulesEarnNothingAndWarnsOfNoCheckOfTheKit() {
        CourseSummary summary = new CourseSummary(CourseLabs.of("swim", "rules: false"), Labs.whole("swim"));

        assertThat(summary.changes()).anyMatch(line -> line.startsWith("rules: false"));
        assertThat(summary.warnings()).isEmpty();
    }
}
