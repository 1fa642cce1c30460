package gossipkit.grading.report.platform;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.report.text.ReplayCommands;
import gossipkit.grading.report.text.ReportMark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class GradescopeReportTest {

    /** All that Gradescope knows, but for the times. */
    private static final Set<String> KEYS = Set.of(
            "score",
            "output",
            "output_format",
            "visibility",
            "stdout_visibility",
            "extra_data",
            "leaderboard",
            "tests");

    private static final Set<String> TEST_KEYS =
            Set.of("score", "max_score", "status", "name", "number", "output", "output_format", "tags", "visibility");

    @Test
    void hasABoxForEachItem() throws IOException {
        JsonNode root = written(Reports.graded());

        assertThat(root.get("score").doubleValue()).isEqualTo(13.2);
        assertThat(root.get("tests")).hasSize(3);
        JsonNode full = root.get("tests").get(0);
        assertThat(full.get("name").asString()).isEqualTo("bootstrap");
        assertThat(full.get("number").asString()).isEqualTo("1");
        assertThat(full.get("status").asString()).isEqualTo("passed");
        assertThat(full.get("output").asString()).isEqualTo("its one check passed\n");
        assertThat(full.get("tags")).hasToString("[\"Basic\"]");
        JsonNode part = root.get("tests").get(1);
        assertThat(part.get("score").doubleValue()).isEqualTo(8.2);
        assertThat(part.get("max_score").intValue()).isEqualTo(15);
        assertThat(part.get("number").asString()).isEqualTo("6");
        assertThat(part.get("status").asString()).isEqualTo("failed");
    }

    @Test
    void tellsOfEachFailureWhatIsWrongAndHowToGoOn() throws IOException {
        JsonNode tests = written(Reports.graded()).get("tests");

        assertThat(tests.get(1).get("output").asString())
                .startsWith("""
                        3 of 5 checks failed, including the essential one, 1 not run

                          refutation.failed  FAILED  essential: the task scores 0 until this check passes
                            rule S1   a sentence
                            expected  one thing
                            found     another

                                ms  node1
                                 0  |           failed

                            hint      A question?
                            replay    grading/kit replay refutation.failed~7~AZpbZYdb 'my project'

                          refutation.crashed  CRASHED
                        """)
                .contains("refutation.timed-out  TIMED OUT", "refutation.not-run  NOT RUN");
        assertThat(tests.get(2).get("output").asString()).isEqualTo("""
                not written yet

                  Not written yet: where the checks stop
                    TODO 9: leave (GossipProtocol.java:187)  stops 1 check
                """);
    }

    @Test
    void saysOfTheWholeWhatNoItemSays() throws IOException {
        assertThat(written(Reports.graded("hello")).get("output").asString())
                .startsWith("not passed: 13.2 of 25. Task 6 is next\nGossip Kit 1.0.0  exercise (lab swim), seed 7\n")
                .contains("Next: task 6, refutation", "Your program printed:\n    | hello\n")
                .doesNotContain("refutation.")
                .endsWith("  score 13.2 of 25, pass mark 70 %: not passed (too few points)\n");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "GRADED")
    void aSubjectWithoutAGradeHasOneBoxWithTheReason(Verdict verdict) throws IOException {
        JsonNode root = written(Reports.ungraded(verdict, "such a reason"));

        assertThat(root.get("tests")).hasSize(1);
        JsonNode box = root.get("tests").get(0);
        if (!verdict.hasScore()) {
            assertThat(root.has("score") || box.has("score"))
                    .as("a score where there is none")
                    .isFalse();
        } else {
            assertThat(root.get("score").doubleValue()).isZero();
            assertThat(box.get("score").doubleValue()).isZero();
        }
        assertThat(box.get("max_score").intValue()).isEqualTo(10);
        assertThat(box.get("status").asString()).isEqualTo("failed");
        for (JsonNode told : new JsonNode[] {root, box}) {
            String output = told.get("output").asString();
            assertThat(output).contains("such a reason");
            assertThat(output.startsWith("This is not your fault")).isEqualTo(verdict == Verdict.GRADER_ERROR);
        }
    }

    @Test
    void aBoxThatIsFullLeavesOutWholeFailuresAndCountsThem() throws IOException {
        for (JsonNode box : written(Reports.failed(100, "\u4e2d".repeat(5_000))).get("tests")) {
            String output = box.get("output").asString();
            int told = output.split("  FAILED  essential", -1).length - 1;
            assertThat(told).isPositive();
            assertThat(output.split("\n    replay    ", -1)).hasSize(told + 1);
            assertThat(output)
                    .contains("\nThis report has no room for " + (100 - told) + " more failures: report.json");
            assertThat(output.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(GradescopeReport.BOX_BYTES_MAX + 1_000);
        }
    }

    /** Also checks it against the format. */
    private static JsonNode written(GradeReport report) throws IOException {
        JsonNode root = JsonMapper.builder()
                .build()
                .readTree(GradescopeReport.of(
                        report, ReplayCommands.inHandout("my project"), 1, ReportMark.points(report), List.of()));
        assertThat(KEYS).containsAll(keys(root));
        assertThat(root.get("output_format").asString()).isEqualTo("text");
        assertThat(root.get("visibility").asString()).isEqualTo("visible");
        assertThat(root.get("stdout_visibility").asString()).isEqualTo("hidden");
        assertThat(root.get("tests")).isNotEmpty();
        for (JsonNode test : root.get("tests")) {
            Set<String> keys = new TreeSet<>(TEST_KEYS);
            if (!report.verdict().hasScore()) {
                keys.remove("score");
            }
            assertThat(keys(test)).isEqualTo(keys);
            assertThat(Stream.of("score", "max_score").filter(test::has).map(test::get))
                    .allMatch(JsonNode::isNumber);
            assertThat(test.get("status").asString()).isIn("passed", "failed");
            assertThat(test.get("number").isString()).isTrue();
            assertThat(test.get("output_format").asString()).isEqualTo("text");
            assertThat(test.get("visibility").asString()).isEqualTo("visible");
            assertThat(test.get("tags").isArray()).isTrue();
        }
        return root;
    }

    private static Set<String> keys(JsonNode object) {
        Set<String> keys = new TreeSet<>();
        keys.addAll(object.propertyNames());
        return keys;
    }
}
