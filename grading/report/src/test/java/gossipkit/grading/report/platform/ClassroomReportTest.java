package gossipkit.grading.report.platform;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.text.Feedback;
import gossipkit.grading.report.text.ReplayCommands;
import gossipkit.grading.report.text.ReportMark;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ClassroomReportTest {

    @Test
    void scoresAddUpToTheGradeAsDoubles() {
        SplittableRandom random = new SplittableRandom(1);
        for (int round = 0; round < 1_000; round++) {
            List<Points> points = random.ints(10, 0, 151).mapToObj(Points::new).toList();
            double sum = 0;
            for (BigDecimal addend : ClassroomReport.addends(points)) {
                sum += addend.doubleValue();
            }
            assertThat(sum)
                    .isEqualTo(points.stream().reduce(Points.ZERO, Points::plus).value());
        }
    }

    @Test
    void aFaultOfTheGraderIsAnErrorWithoutAScore() throws IOException {
        JsonNode json = new JsonMapper().readTree(fileOf(Reports.ungraded(Verdict.GRADER_ERROR, "no disk")));

        assertThat(json.get("status").asString()).isEqualTo("error");
        assertThat(json.at("/tests/0/message").asString()).contains("not your fault", "no disk");
        assertThat(json.findValues("score")).isEmpty();
    }

    @Test
    void aLongReasonStillFitsIntoAnEnvironmentVariable() {
        String reason = "\u20ac".repeat(200_000);

        assertThat(fileOf(Reports.ungraded(Verdict.NOT_COMPILED, reason)))
                .hasSizeLessThanOrEqualTo(ClassroomReport.BYTES_MAX);
    }

    private static String fileOf(GradeReport report) {
        return ClassroomReport.of(
                report, ReplayCommands.inHandout("exercise"), 1, ReportMark.points(report), new Feedback(List.of()));
    }
}
