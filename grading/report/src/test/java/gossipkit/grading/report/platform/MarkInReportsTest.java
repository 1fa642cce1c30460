package gossipkit.grading.report.platform;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.text.Feedback;
import gossipkit.grading.report.text.ReplayCommands;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** People read the mark beside the score, and platforms take the mark as the result. */
class MarkInReportsTest {

    private static final Optional<FileSelection> STARTER =
            Optional.of(new FileSelection("GossipProtocol.java", List.of(), List.of(), 0, List.of(), List.of(), true));

    @Test
    void aLimitedScoreHasItsMarkBesideIt() throws IOException {
        Map<String, String> files = ReportFiles.ofGrade(Reports.losing(305), ReplayCommands.inHandout("exercise"), 1);

        for (String name : List.of("report.txt", "report.md", "report.html", "gradescope.json", "classroom.json")) {
            assertThat(files.get(name).replaceAll("</?(span|strong)[^>]*>", ""))
                    .as(name)
                    .contains("mark of the code: 69.0 of 100, the limit without a pass");
        }
        assertThat(json(files, "report.json").get("score").asDouble()).isEqualTo(69.5);
        assertThat(results(files)).containsOnly(69.0);
    }

    @Test
    void aScoreThatCountsInFullStandsAlone() throws IOException {
        Map<String, String> files = ReportFiles.ofGrade(Reports.losing(300), ReplayCommands.inHandout("exercise"), 1);

        assertThat(files.values()).noneMatch(text -> text.contains("mark of the code"));
        assertThat(results(files)).containsOnly(70.0);
    }

    @Test
    void theStarterKeepsItsScoreButGetsNeitherMarkNorPass() throws IOException {
        GradeReport starter = Reports.losing(200).withFiles(STARTER);
        Map<String, String> files = ReportFiles.ofGrade(starter, ReplayCommands.inHandout("exercise"), 1);

        assertThat(starter.passed()).isFalse();
        assertThat(files.get("report.txt"))
                .startsWith("not passed: 80.0 of 100. It is the untouched starter")
                .endsWith("not passed (the untouched starter)\n"
                        + "  mark of the code: 0.0 of 100, for the untouched starter\n");
        assertThat(results(files)).containsOnly(0.0);
    }

    @Test
    void aStarterThatIsACorrectSolutionKeepsItsPoints() throws IOException {
        GradeReport correct = Reports.losing(0).withFiles(STARTER);

        assertThat(correct.passed()).isTrue();
        assertThat(results(ReportFiles.ofGrade(correct, ReplayCommands.inHandout("exercise"), 1)))
                .containsOnly(100.0);
    }

    @Test
    void platformsGetTheFinalMarkWithItsAccount() throws IOException {
        Feedback account = new Feedback(List.of("2 days late"));

        Map<String, String> files = ReportFiles.of(
                Reports.losing(0), ReplayCommands.inHandout("exercise"), 1, account, Optional.of(new Points(803)));

        assertThat(results(files)).containsOnly(80.3);
        assertThat(List.of(files.get("gradescope.json"), files.get("classroom.json")))
                .allMatch(text -> text.contains("2 days late"));
    }

    @Test
    void aCommentChangesNoResult() throws IOException {
        Feedback feedback = new Feedback(List.of()).withComments(List.of("Look at task 3"));

        Map<String, String> files = ReportFiles.of(Reports.losing(305), "exercise", 1, feedback);

        assertThat(results(files)).containsOnly(69.0);
        assertThat(files.get("classroom.json")).contains("the limit without a pass");
    }

    @Test
    void withoutAFinalMarkPlatformsGetNothingToAddUp() throws IOException {
        Feedback why = new Feedback(List.of("no final mark: too late"));

        Map<String, String> files =
                ReportFiles.of(Reports.losing(0), ReplayCommands.inHandout("exercise"), 1, why, Optional.empty());

        for (String name : List.of("gradescope.json", "classroom.json")) {
            assertThat(json(files, name).findValues("score")).as(name).isEmpty();
            assertThat(files.get(name)).as(name).contains("too late");
        }
    }

    /** What Gradescope and GitHub Classroom take as the result. */
    private static List<Double> results(Map<String, String> files) throws IOException {
        double sum = 0;
        for (JsonNode score : json(files, "classroom.json").findValues("score")) {
            sum += score.asDouble();
        }
        return List.of(json(files, "gradescope.json").get("score").asDouble(), sum);
    }

    private static JsonNode json(Map<String, String> files, String name) throws IOException {
        return Json.MAPPER.readTree(files.get(name));
    }
}
