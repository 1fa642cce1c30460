package gossipkit.grading.core.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.JavaRelease;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JavaSettingTest {
    private static JavaRelease ofSets(String text) {
        return new JavaSetting("course.yaml", text).of("sets");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            labs:                                | 25
            java: 21                             | 21
            java: "25"                           | 25
            labs: {swim: {java: 17}}             | 25
            {java: 25, labs: {sets: {java: 21}}} | 21
            """)
    void aLabHasItsOwnReleaseOrThatOfTheCourse(String text, int release) {
        assertThat(ofSets(text).number()).isEqualTo(release);
        assertThat(CourseSettingsTest.set("sets", text).terms()).isEqualTo(CourseTerms.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"java: 22", "java:", "java: [21]", "java: latest", "labs: {sets: {java: 11}}"})
    void anyOtherReleaseIsRefusedWithItsLine(String text) {
        assertThatThrownBy(() -> ofSets("\n" + text)).hasMessage("course.yaml, line 2: java must be 17, 21 or 25");
    }

    @Test
    void aRunningCommandDoesNotIgnoreAnotherRelease() {
        assertThatThrownBy(() -> Labs.reload("java: 21")).hasMessageEndingWith("start this command again");
    }

    @Test
    void theSettingsOfAHandoutKeepTheRelease() {
        Lab lab = Labs.whole("sets").with(JavaRelease.JAVA_25).without(List.of());

        assertThat(ofSets(CourseSettings.textFor(List.of(lab)))).isEqualTo(JavaRelease.JAVA_25);
    }
}
