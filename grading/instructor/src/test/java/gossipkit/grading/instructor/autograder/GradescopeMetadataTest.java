package gossipkit.grading.instructor.autograder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.report.platform.MarkCoverage;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

class GradescopeMetadataTest {

    private static final String BERLIN = "2027-03-01 23:59 Europe/Berlin";
    private static final MarkCoverage WHOLE = new MarkCoverage(CourseTerms.NONE, false, true);

    private final ObjectNode json = new ObjectMapper().createObjectNode();
    private final GradescopeMetadata metadata = new GradescopeMetadata(json);

    @ParameterizedTest
    @CsvSource({
        "2027-03-01T14:59:59.999999-08:00, 0",
        "2027-03-01T15:00:00.000000-08:00, 1",
        "2027-03-02T22:59:30Z, 1",
        "2027-03-02T23:00:00Z, 2"
    })
    void theLastMinuteIsOnTimeInEachZone(String handedIn, long days) {
        json.put("created_at", handedIn).putObject("assignment").put("due_date", "2027-03-01T14:59:00.000000-08:00");

        assertThat(lateDays(BERLIN)).isEqualTo(days);
        assertThat(lateDays("2027-03-01 23:59")).isEqualTo(days);
    }

    @Test
    void theLatestDueDateOfTheCourseAndOfAnyAuthorCounts() {
        json.put("created_at", "2027-03-04T12:00:00Z").putObject("assignment").put("due_date", "2027-02-01T00:00:00Z");
        ArrayNode users = json.putArray("users");
        users.addObject().putNull("assignment");
        assertThat(lateDays(BERLIN)).isEqualTo(3);

        users.addObject().putObject("assignment").put("due_date", "2027-03-04T11:00:00Z");
        assertThat(lateDays(BERLIN)).isEqualTo(1);
    }

    @Test
    void onlyALatePolicyNeedsTheTime() {
        assertThat(metadata.lateDays(CourseTerms.NONE)).isZero();
        assertThatThrownBy(() -> lateDays(BERLIN))
                .isInstanceOf(GraderFault.class)
                .hasMessageContaining("created_at");
    }

    @ParameterizedTest
    @CsvSource({"20.0, 16.66", "100.0, 83.3", "0.0, 0", ", 83.3"})
    void theMarkIsScaledToTheAssignment(String total, double score) {
        json.putObject("assignment").put("total_points", total);

        assertThat(metadata.scale(new Points(833), WHOLE)).isEqualTo(score);
    }

    @ParameterizedTest
    @CsvSource(useHeadersInDisplayName = true, textBlock = """
            total, weight in the outline, autograderPoints, part of the code, best score
            120.0, 100.0, ,     100, 100
            120.0, ,      100,  100, 100
            120.0, ,      ,     100, 120
            120.0, 100.0, 120,  100, 100
            20.0,  ,      37.5, 100, 20
            30.0,  30.0,  ,     100, 30
            50.0,  40.0,  ,     80,  40
            50.0,  50.0,  ,     80,  40
            120.0, 90.0,  ,     90,  90
            20.0,  ,      12.5, 60,  12.5
            """)
    void manualPointsAreNotAwarded(String total, String weight, BigDecimal stated, int code, double best) {
        ArrayNode outline =
                json.putObject("assignment").put("total_points", total).putArray("outline");
        if (weight != null) {
            outline.addObject().put("type", "ProgrammingQuestion").put("weight", weight);
        }
        CourseTerms terms = new CourseTerms(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new TreeSet<>(),
                Optional.empty(),
                Map.of("code", code, "essay", 100 - code),
                Optional.empty(),
                Optional.ofNullable(stated),
                Marking.RULES,
                List.of());
        MarkCoverage coverage = new MarkCoverage(terms, false, true);

        assertThat(metadata.scale(Points.of(code), coverage)).isEqualTo(best);
        assertThat(metadata.scale(Points.of(code / 2), coverage)).isEqualTo(best / 2);
    }

    @Test
    void theAssignmentsDueDateCountsOnlyForAnAuthorWithoutTheirOwn() {
        json.put("created_at", "2027-03-04T12:00:00Z").putObject("assignment").put("due_date", "2027-03-05T00:00:00Z");
        ObjectNode author = json.putArray("users").addObject();
        assertThat(lateDays(BERLIN)).isZero();

        author.putObject("assignment").put("due_date", "2027-03-04T00:00:00Z");
        assertThat(lateDays(BERLIN)).isEqualTo(1);
    }

    @Test
    void theFileGivesTheTotalAndWithoutItMarksAreOutOf100(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("submission_metadata.json");
        assertThat(GradescopeMetadata.read(file).scale(Points.of(50), WHOLE)).isEqualTo(50);

        Files.writeString(file, "{\"assignment\": {\"total_points\": \"20.0\"}}");
        assertThat(GradescopeMetadata.read(file).scale(Points.of(50), WHOLE)).isEqualTo(10);
    }

    private long lateDays(String deadline) {
        return metadata.lateDays(new CourseTerms(
                Optional.empty(),
                Optional.of(deadline),
                Optional.empty(),
                new TreeSet<>(),
                Optional.of(LatePolicy.DEFAULT),
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                Marking.RULES,
                List.of()));
    }
}
