package gossipkit.grading.report.platform;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.marking.MarkingScheme.Work;
import gossipkit.grading.report.marking.Score;
import gossipkit.grading.report.text.Feedback;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class UploadMarkTest {

    @Test
    void codeWithoutAPassIsLimitedBesideManualPartsAndBeforeLateDays() {
        MarkCoverage coverage = coverage(Map.of("code", 80, "essay", 20), true);
        Map<Work, Score> broken = Map.of(Work.CODE, Score.of(Points.of(90), "").withCause("it breaks a guarantee"));

        assertThat(UploadMark.of(70, coverage, broken, 1).points()).isEqualTo(Points.of(14));
    }

    @Test
    void weakTestsDoNotLimitCodeThatPasses() {
        assertThat(mark(Map.of("code", 50, "tests", 50), true, 0).points()).isEqualTo(Points.of(55));
    }

    @Test
    void onlyAnAccountWithASumOpensWithTheMark() {
        assertThat(mark(Map.of(), true, 1).account().aboveChecks().finalMark()).contains(Points.of(80));
        assertThat(mark(Map.of(), true, 0).account().aboveChecks()).isEqualTo(new Feedback(List.of()));
    }

    @Test
    void aPartialMarkSaysSoAndIsNotCalledFinal() {
        UploadMark mark = mark(Map.of("code", 50, "tests", 50), false, 0);

        assertThat(mark.points()).isEqualTo(Points.of(45));
        assertThat(mark.account().finalMark()).isEmpty();
        assertThat(mark.account().paragraphs().get(0)).startsWith("code only: 50 of the 100 points");
        assertThat(mark.account().paragraphs()).noneMatch(line -> line.startsWith("final mark"));
    }

    @Test
    void partsThatTheInstructorMarksEarnNothingYet() {
        assertThat(mark(Map.of("code", 80, "essay", 20), true, 1).points()).isEqualTo(Points.of(62));
        assertThat(mark(Map.of("essay", 100), true, 0).points()).isEqualTo(Points.ZERO);
    }

    @Test
    void workAfterTheLastDayGetsNoPointsAndTheReason() {
        assertThat(mark(Map.of(), true, 3))
                .isEqualTo(new UploadMark(
                        Points.ZERO, new Feedback(List.of("no mark: 3 days late, and the course accepts at most 2"))));
    }

    @Test
    void withoutCodeTheTestsGiveTheMark() {
        MarkCoverage coverage = new MarkCoverage(CourseTerms.NONE, true, true);

        assertThat(UploadMark.of(70, coverage, Map.of(Work.TESTS, Score.of(Points.of(80), "")), 0)
                        .points())
                .isEqualTo(Points.of(80));
    }

    private static UploadMark mark(Map<String, Integer> parts, boolean trusted, long lateDays) {
        Map<Work, Score> scores =
                Map.of(Work.CODE, Score.of(Points.of(90), ""), Work.TESTS, Score.of(Points.of(20), ""));
        return UploadMark.of(70, coverage(parts, trusted), scores, lateDays);
    }

    private static MarkCoverage coverage(Map<String, Integer> parts, boolean trusted) {
        LatePolicy late = new LatePolicy(Duration.ZERO, BigDecimal.TEN, false, Optional.of(2));
        CourseTerms terms = new CourseTerms(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new TreeSet<>(),
                Optional.of(late),
                parts,
                Optional.of(30),
                Optional.empty(),
                Marking.RULES,
                List.of());
        return new MarkCoverage(terms, trusted, trusted);
    }
}
