package gossipkit.grading.report.marking;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MarkingSchemeTest {

    private final Map<String, Correction> parts = new HashMap<>();
    private final List<Correction> corrections = new ArrayList<>();
    private BigDecimal lateDays = BigDecimal.ZERO;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            passMark: 70                     | 92   | false | 69.0
            passMark: 70                     | 69.5 | true  | 69.0
            passMark: 70                     | 40   | false | 40.0
            passMark: 70                     | 70   | true  | 70.0
            passMark: 1                      | 92   | false | 0.0
            passMark: 0                      | 92   | false | 92.0
            passMark: 0, maxIfNotPassed: 30  | 92   | false | 30.0
            maxIfNotPassed: 30               | 55   | true  | 30.0
            maxIfNotPassed: 80               | 92   | false | 80.0
            maxIfNotPassed: 100              | 92   | false | 92.0
            """)
    void aScoreWithoutAPassIsLimited(String course, BigDecimal points, boolean works, String mark) {
        Score score = Score.of(Points.of(points), "scored");

        assertThat(mark(course, works ? score : score.withCause("it breaks a guarantee"))
                        .points())
                .hasToString(mark);
    }

    @Test
    void theLimitComesBeforePartsLatenessAndCorrections() {
        parts.put("talk", new Correction(Points.of(40), ""));
        lateDays = BigDecimal.ONE;
        corrections.add(new Correction(Points.of(3), "tidy"));

        Mark mark = mark("parts: {code: 60, talk: 40}", broken(95));

        assertThat(mark.account())
                .containsExactly(
                        "final mark: 74.4 of 100, not passed",
                        "code: 41.4 of 60 (score 95.0 of 100, but without a pass, it counts as 69.0)",
                        "talk: 40.0 of 40",
                        "1 day late: -10.0",
                        "tidy: +3.0",
                        "the code cannot pass, because it breaks a guarantee");
    }

    @ParameterizedTest
    @CsvSource({"65, 20, 0, 72.0", "65, 10, 8, 70.0", "65, 17, 0, 41.0"})
    void tooFewPointsAreNotLimitedIfTheSumPasses(int code, int talk, int added, String mark) {
        parts.put("talk", new Correction(Points.of(talk), ""));
        corrections.add(new Correction(Points.of(added), "tidy"));

        assertThat(mark("parts: {code: 80, talk: 20}, maxIfNotPassed: 30", Score.of(Points.of(code), "scored"))
                        .points())
                .hasToString(mark);
    }

    @Test
    void latenessDoesNotTriggerTheLimit() {
        lateDays = BigDecimal.TEN.movePointLeft(1);

        assertThat(mark("maxIfNotPassed: 30", Score.of(Points.of(75), "passed")).points())
                .isEqualTo(Points.of(65));
    }

    @Test
    void theLimitAloneIsNoAdjustment() {
        Mark mark = mark("passMark: 70", broken(95));

        assertThat(mark.rule()).isEqualTo(Mark.Rule.LIMIT);
        assertThat(mark.adjusted()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"50, false", "0, true"})
    void theStarterCountsAsZeroAndPassesOnlyAPassMarkOfZero(int passMark, boolean passed) {
        parts.put("talk", new Correction(Points.of(60), ""));
        Score starter = Score.of(Points.of(80), "passed").withStarter(true);

        Mark mark = mark("parts: {code: 40, talk: 60}, maxIfNotPassed: 100, passMark: " + passMark, starter);

        assertThat(mark.points()).isEqualTo(Points.of(60));
        assertThat(mark.passed()).isEqualTo(passed);
    }

    @Test
    void inALabOfTestsTheirScoreIsLimited() {
        MarkingScheme scheme =
                new MarkingScheme(Work.TESTS, 70, Map.of(), LatePolicy.DEFAULT, Optional.of(Points.of(20)));

        assertThat(scheme.mark(
                                work -> Score.of(Points.of(60), "some"),
                                new MarkTerms(corrections, parts, Optional.empty(), Lateness.of(lateDays)))
                        .points())
                .isEqualTo(Points.of(20));
    }

    @Test
    void aGraderWithoutSomeTasksJudgesTheShareOfThePoints() {
        Score visible =
                new Score(Points.of(50), BigDecimal.valueOf(60), "passed", "50", Optional.empty(), true, true, false);

        assertThat(mark("maxIfNotPassed: 30", visible).points()).isEqualTo(Points.of(50));
        assertThat(mark("maxIfNotPassed: 30, passMark: 90", visible).points()).isEqualTo(Points.of(18));
    }

    private static Score broken(int points) {
        return Score.of(Points.of(points), "scored").withCause("it breaks a guarantee");
    }

    private Mark mark(String course, Score score) {
        Lab lab = CourseLabs.of("versions", course);
        Optional<Points> limit = MarkingScheme.limitOf(lab.passMark(), lab.terms());
        return new MarkingScheme(Work.CODE, lab.passMark(), lab.terms().parts(), LatePolicy.DEFAULT, limit)
                .mark(work -> score, new MarkTerms(corrections, parts, Optional.empty(), Lateness.of(lateDays)));
    }
}
