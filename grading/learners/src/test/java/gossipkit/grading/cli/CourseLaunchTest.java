package gossipkit.grading.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import gossipkit.grading.core.base.UsageError;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CourseLaunchTest {

    private static Optional<CourseLaunch> of(String line, String variable) {
        return CourseLaunch.of(List.of(line.split(" ")), variable);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--course ds grade sets", "grade --course ds sets", "grade sets --course=ds"})
    void theOptionMayStandAnywhereAndWinsOverTheVariable(String line) {
        assertThat(of(line, "other")).hasValue(new CourseLaunch("ds", true, List.of("grade", "sets")));
    }

    @Test
    void theVariableNamesTheCourseButNotForTheCommandThatWritesIt() {
        assertThat(of("labs", "ds")).hasValue(new CourseLaunch("ds", false, List.of("labs")));
        assertThat(of("course new ds", "ds")).isEmpty();
        assertThat(of("labs", "")).isEmpty();
        assertThat(of("grade -- --course", null)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"grade --course", "grade --course --json", "grade --course=", "--course a --course b"})
    void theOptionNeedsOneFolder(String line) {
        assertThatExceptionOfType(UsageError.class).isThrownBy(() -> of(line, null));
    }
}
