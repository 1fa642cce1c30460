package gossipkit.grading.report.platform;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.LatePolicy;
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
    void aWholeMarkThatDoesNotPassIsCapped() {
        assertThat(mark(Map.of("code", 50, "tests", 50), true, 0).points()).isEqualTo(Points.of(30));
    }

    @Test
    void onlyAnAccountWithASumOpensWithTheMark() {
        assertThat(mark(Map.of(), true, 1).account().aboveChecks().opensWithMark())
                .isTrue();
        assertThat(mark(Map.of(), true, 0).account().aboveChecks()).isEqualTo(new Feedback(List.of()));
    }

    @Test
    void aPartialMarkSaysSoAndIsNeitherCappedNorCalledFinal() {
        UploadMark mark = mark(Map.of("code", 50, "tests", 50), false, 0);

        assertThat(mark.points()).isEqualTo(Points.of(45));
        assertThat(mark.account().opensWithMark()).isFalse();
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
        LatePolicy late = new LatePolicy(Duration.ZERO, BigDecimal.TEN, false, Optional.of(2));
        CourseTerms terms = new CourseTerms(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new TreeSet<>(),
                Optional.of(late),
                parts,
                Optional.of(30),
                Optional.empty());
        Map<Work, Score> scores =
                Map.of(Work.CODE, Score.of(Points.of(90), ""), Work.TESTS, Score.of(Points.of(20), ""));
        return UploadMark.of(70, new MarkCoverage(terms, trusted, trusted), scores, lateDays);
    }
}
