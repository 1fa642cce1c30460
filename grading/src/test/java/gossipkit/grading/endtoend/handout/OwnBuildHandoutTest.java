package gossipkit.grading.endtoend.handout;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A shell script stands in for Gradle's wrapper. It was saved on Windows, and passes only with the reference. */
@Tag("weekly")
@DisabledOnOs(OS.WINDOWS)
class OwnBuildHandoutTest {

    private static final String WRAPPER = """
            #!/bin/sh
            [ "$1" = --version ] && exit 0
            grep -q 'return 7' app/src/main/java/Pile.java || exit 1
            test -f rules.txt || { echo 'no rules'; exit 1; }
            """.replace("\n", "\r\n");

    @TempDir
    private Path folder;

    @BeforeEach
    void writeTheProject() throws IOException {
        Programs.require("git");
        write("course/course.yaml", "");
        write("in/gradlew", WRAPPER);
        write("in/gradle/wrapper/gradle-wrapper.properties", "");
        new ZipOutputStream(Files.newOutputStream(folder.resolve("in/gradle/wrapper/gradle-wrapper.jar"))).close();
        write("in/settings.gradle", "include 'app'");
        write("in/app/build.gradle", "inputs.file(\"$rootDir/rules.txt\")");
        write("in/rules.txt", "");
        write("in/app/src/main/java/Pile.java", "class Pile { int top() { return 7; } }");
        write(
                "in/app/src/test/java/PileTest.java",
                "class PileTest { @org.junit.jupiter.api.Test void top() { assert new Pile().top() == 7; } }");
    }

    private void write(String path, String text) {
        OutputFolder.writeFile(folder.resolve(path), text);
    }

    @Test
    void aBuildThatFailsWritesNothingAndOneThatWorksReachesLearners() throws Exception {
        WorkingFolder teacher = new WorkingFolder(folder);

        assertThat(teacher.kit(2, "lab import pile in --course course"))
                .contains("./gradlew test fails", "no rules", "app/build.gradle names rules.txt");
        assertThat(folder.resolve("course/labs/pile")).doesNotExist();

        teacher.kit(0, "lab import pile in --given rules.txt --course course");
        teacher.kit(0, "handout handout --lab pile --course course");

        Path handout = folder.resolve("handout");
        assertThat(handout.resolve("gradlew")).isExecutable().content().doesNotContain("\r");
        assertThat(handout.resolve("pom.xml")).doesNotExist();
        assertThat(handout.resolve(".gitignore")).content().contains("/app/build/");
        assertThat(handout.resolve("grading/README.md")).content().contains("`./gradlew test`");
    }
}
