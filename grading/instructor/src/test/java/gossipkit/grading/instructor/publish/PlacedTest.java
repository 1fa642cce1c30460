package gossipkit.grading.instructor.publish;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.lab.Labs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlacedTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            github/grade.yml         | JAVA_21 | java-version: 25
            gitlab/gitlab-ci.yml     | JAVA_25 | maven:3-eclipse-temurin-25
            gradescope/setup.sh      | JAVA_17 | openjdk-25-jdk
            gradescope/setup.sh      | JAVA_25 | openjdk-25-jdk
            runtime/grade.sh         | JAVA_21 | a JDK, 25 or newer
            classroom50/runtime.json | JAVA_17 | "25"
            classroom50/runtime.json | JAVA_25 | "25"
            """)
    void aPlatformGetsTheKitsJdkWhateverTheLabsRelease(String resource, JavaRelease release, String text) {
        assertThat(new Placed(resource, "any").text(Labs.flagship().with(release)))
                .contains(text)
                .doesNotContain("@java");
    }
}
