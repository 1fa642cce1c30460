package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.SearchPath;
import gossipkit.grading.importer.building.HandoutDraft;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandoutTrialTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Pile.java  | class Pile { int top() {} }             | The handout compiles
            Demo.java  | class Demo { Pile pile; }               | The handout compiles
            Demo.java  | class Demo { Window window; }           | put in, Demo.java, line 1: does not compile
            Stub.java  | public class Pile {}                    | Stub.java must be named Pile.java
            Makefile   | javac -cp .:lib/a.jar Pile.java         | Makefile names lib/a.jar
            run.sh     | java -cp "$HERE/lib/*" Pile             | run.sh names lib/a.jar
            .classpath | <classpathentry path="./lib/a.jar"/>    | .classpath names lib/a.jar
            build.xml  | <!-- lib/a.jar --> Pile.java result.jar | The handout compiles
            """)
    void theTrialSaysWhatAHandoutLacks(String path, String text, String expected) throws IOException {
        assertThat(trial(path, text, Optional.empty())).contains(expected);
    }

    @Test
    void theTrialSaysWhyLearnersGetAnotherPom() throws IOException {
        assertThat(trial("Demo.java", "class Demo {}", Optional.of("They get a generated one")))
                .contains("They get a generated one", "The handout compiles")
                .doesNotContain("Warning");
    }

    private String trial(String path, String text, Optional<String> note) throws IOException {
        SampleExercise exercise = new SampleExercise(folder)
                .with("in/Pile.java", "class Pile { int top() { return 1; } }")
                .with(
                        "in/PileTest.java",
                        "class PileTest { @org.junit.jupiter.api.Test void top() { new Pile().top(); } }");
        Path lab = exercise.draft("");
        exercise.with("in/lib/a.jar", "");
        SortedMap<String, byte[]> handout = new TreeMap<>(Map.of(path, text.getBytes(StandardCharsets.UTF_8)));
        HandoutDraft draft = new HandoutDraft(handout, "", Optional.empty(), note);

        return new HandoutTrial(lab, folder.resolve("in"), draft, JavaRelease.DEFAULT).text(new SearchPath(""));
    }
}
