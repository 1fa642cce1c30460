package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A model wrote these variants without a look at the gate. They are not with the others, which must be Java 17. */
@Tag("ci")
class Java21VariantsTest {
    @ParameterizedTest
    @ValueSource(strings = {"swim", "broadcast", "sets"})
    @Tag("weekly")
    void idiomaticJava21GetsAllPointsInBothIsolations(String lab) throws Ungradable {
        try (BothIsolations both = new BothIsolations()) {
            SubjectSources variant = both.find("src/test/resources/java21/" + lab);

            GradeReport report = both.grade(Swim.inJava(JavaRelease.JAVA_21, variant), Optional.empty());

            assertThat(report.score()).isEqualTo(Points.of(100));
            assertThat(report.allFailures()).isEmpty();
        }
    }
}
