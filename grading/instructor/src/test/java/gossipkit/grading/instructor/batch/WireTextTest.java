package gossipkit.grading.instructor.batch;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.exercise.swim.Specimen;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.GradeReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class WireTextTest {

    @Test
    void aReportArrivesAsItWas() throws Exception {
        GradeReport report = new Grader(CheckCatalogue.of(Swim.LAB), SuiteSettings.explaining())
                .grade(Specimen.idle(), 1, Optional.of(Swim.item("leave")));
        assertThat(report.items().get(0).failures()).isNotEmpty();

        String line = WireText.of(report);

        assertThat(line).doesNotContain("\n");
        assertThat(WireText.read(line, GradeReport.class)).isEqualTo(report);
    }

    @Test
    void filesArriveAsTheyWere() throws Exception {
        GradeRequest request = new GradeRequest(
                new GradeKey("a", "b", Seed.of(Long.MIN_VALUE), "none"),
                "swim",
                new TreeMap<>(Map.of("A.java", "one\r\ntwo \u2028 \"é😀\0", "B.java", "")),
                Optional.of("mutants"),
                List.of("no-indirect-probe"),
                List.of("leave"),
                JavaRelease.JAVA_21,
                /* byPage= */ true);

        assertThat(WireText.of(request)).doesNotContain("\n", "\r");
        assertThat(WireText.read(WireText.of(request), GradeRequest.class)).isEqualTo(request);
    }
}
