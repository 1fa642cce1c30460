package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lab with code to write, whose pom has a library that the teacher's tests do not use. */
@Tag("weekly")
class OfferedLibrariesTest {

    private static final String LAMP =
            "package home; public class Lamp {\npublic int watts(java.util.function.IntSupplier volts) {\n"
                    + "return volts.getAsInt() * 2;\n}\n}";
    private static final String TEST = "package home; class %s { @org.junit.jupiter.api.Test void a() { %s } }";

    @TempDir
    private Path folder;

    @Test
    void learnersTestsGetItOnceItIsFetchedAndSubmissionsNever() throws Exception {
        Programs.requireSandbox();
        Programs.require("mvn");
        writeExercise();

        assertThat(kit(0, "lab import lamp in")).contains("learners' tests may lack a library");
        assertThat(kit(0, "batch all --tests --lab lamp --out before")).contains("lab import lamp --update");

        for (String type : List.of("org.mockito.Mock", "net.bytebuddy.agent.Installer", "org.objenesis.Objenesis")) {
            Files.copy(CodeSources.of(Class.forName(type)), folder.resolve(type + ".jar"));
        }
        assertThat(kit(0, "lab import lamp --update")).contains("for their own tests only");
        // An update that cannot fetch them keeps them.
        Files.delete(folder.resolve("org.mockito.Mock.jar"));
        kit(0, "lab import lamp --update");

        assertThat(kit(0, "batch all --tests --lab lamp --out after")).doesNotContain("--update");
        assertThat(folder.resolve("after/grades.csv")).content().contains("ada,100.0");
        assertThat(kit(3, "grade all/ada --lab lamp")).contains("org.mockito");
    }

    private void writeExercise() {
        StringBuilder pom = new StringBuilder("<project><modelVersion>4.0.0</modelVersion><groupId>a</groupId>"
                + "<artifactId>lamp</artifactId><version>1</version><dependencies>");
        for (String jar : List.of("org.mockito.Mock", "net.bytebuddy.agent.Installer", "org.objenesis.Objenesis")) {
            pom.append("<dependency><groupId>local</groupId><artifactId>" + jar + "</artifactId><version>1</version>"
                    + "<scope>system</scope><systemPath>" + folder.resolve(jar + ".jar")
                    + "</systemPath></dependency>");
        }
        write("course/course.yaml", "");
        write("in/pom.xml", pom + "</dependencies></project>");
        write("in/Lamp.java", LAMP);
        write("in/LampTest.java", TEST.formatted("LampTest", "new Lamp().watts(() -> 0);"));
        write("in/HiddenTest.java", TEST.formatted("HiddenTest", "assert new Lamp().watts(() -> 3) == 6;"));
        write("all/ada/Lamp.java", LAMP.replace("return", "org.mockito.Mockito.mock(Lamp.class); return"));
        write("all/ada/MyTest.java", TEST.formatted("MyTest", """
                var volts = org.mockito.Mockito.mock(java.util.function.IntSupplier.class);
                org.mockito.Mockito.when(volts.getAsInt()).thenReturn(5);
                assert new Lamp().watts(volts) == 10;"""));
    }

    private void write(String path, String text) {
        OutputFolder.writeFile(folder.resolve(path), text);
    }

    private String kit(int exitCode, String line) throws Exception {
        return new WorkingFolder(folder).kit(exitCode, line + " --course course");
    }
}
