package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.compiler.OwnTestsCompiler;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.imported.SubmissionLinker;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.testrunner.LinkedClasses;
import gossipkit.grading.remote.testrunner.TestLoader;
import gossipkit.grading.remote.testrunner.Trap;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The gate for learners' own tests knows what the classes of a project declare and inherit. */
class OwnTestsGateTest {

    private static final String REFERENCE = """
            public class Settings extends Base {
                static class Keys extends java.util.ArrayList<String> {}
                public Keys sorted() { return new Keys(); }
                public String notify(String key) { return key; }
                public void unused(Thread forbidden) {}
            }
            class Base extends java.util.Properties {}
            """;

    private static final String GIVEN = """
            interface Saved { void store(java.io.Writer out, String title) throws java.io.IOException; }
            class Defaults extends java.util.Properties {}
            class Dice extends java.util.Random { Dice() { super(1); } protected int next(int bits) { return 0; } }
            """;

    private static Lab lab;
    private static SortedMap<String, byte[]> reference;

    @BeforeAll
    static void buildLab(@TempDir Path folder) throws IOException, Ungradable {
        new SampleExercise(folder)
                .with("project/Settings.java", REFERENCE)
                .with("project/Saved.java", GIVEN)
                .with("project/SizeTest.java", "class SizeTest { @org.junit.jupiter.api.Test void starts() {} }")
                .with("lab.yaml", """
                        id: settings
                        title: Settings
                        passMark: 50
                        exercise:
                          class: Settings
                          imported: {files: {learner: [Settings.java], given: [Saved.java], tests: [SizeTest.java]}}
                          items:
                            size: {class: SizeTest, category: Core, points: 100}
                        """);
        lab = ProjectBuild.lab(new ProjectFolder(folder).sources(), JavaRelease.DEFAULT);
        reference = new Subjects().compile(sources("Settings.java", REFERENCE)).classes();
    }

    /** Properties.store is forbidden because it writes the real time. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            new Settings().store(out, null)                      | ''
            new Defaults().store(out, null)                      | ''
            new Settings() {}.store(out, null)                   | ''
            ((Saved) new Defaults()::store).store(out, null)     | ''
            ((Saved) new Mine()).store(out, null)                | class Mine extends java.util.Properties implements Saved {}
            new Settings().store(out, null)                      | class Base { public void store(java.io.Writer out, String title) {} }
            """)
    void aForbiddenMethodIsATrapAlsoThroughATypeOfTheProject(String call, String helper) {
        assertThatThrownBy(() -> run(call + "; return out", helper))
                .cause()
                .isInstanceOf(Trap.class)
                .hasMessageMatching("calls \\w+\\.store.*");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            new Settings().getProperty("colour", "red")            | red
            new Settings().notify("colour")                        | colour
            new Settings().sorted().parallelStream().isParallel()  | false
            new Dice().nextInt()                                   | 0
            """)
    void otherMethodsWorkAsInASubmission(String call, String result) throws ReflectiveOperationException, Ungradable {
        assertThat(run("return " + call, "")).hasToString(result);
    }

    private static Object run(String statements, String helper) throws ReflectiveOperationException, Ungradable {
        String source = """
                public class Own {
                    public static Object run() throws Exception { var out = new java.io.StringWriter(); %s; }
                }
                %s
                """.formatted(statements, helper);
        Map<String, byte[]> tests =
                new OwnTestsCompiler().compile(sources("Own.java", source)).classes();
        LinkedClasses subject = new LinkedClasses(
                SubmissionLinker.withFreeNames(lab, reference, tests::containsKey), List.of(), List.of(), 1, "en");
        return new TestLoader(tests, subject, Optional.empty())
                .loadClass("Own")
                .getMethod("run")
                .invoke(null);
    }

    private static SubjectSources sources(String file, String text) {
        return new SubjectSources("ada", lab, new TreeMap<>(Map.of(file, text)));
    }
}
