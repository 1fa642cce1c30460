package gossipkit.grading.importer;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.importer.migration.CourseMigration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A migrated lab of release 1.3.0, and submissions whose declarations differ from the reference's. */
@Tag("ci")
class MigratedLabTest {
    private static final String JAR = """
        class Jar {
            static final int MAX = 3;
            private int coins;
            void add(int count) { if (count < 0) throw new IllegalArgumentException(); coins += count; }
            long coins() { return coins; }
            int size() { return 1; }
            ArrayList<String> labels(List<String> more) { return new ArrayList<>(more); }
        }
        """;
    private static final String TESTS = """
        package gossipkit.tests.own; import java.util.*;
        import org.junit.jupiter.api.Test; import static org.junit.jupiter.api.Assertions.*;
        @gossipkit.tests.Checks("jar") class JarTest {
            final Jar jar = new Jar();
            @Test void adds() { jar.add(2); assertEquals(List.of(2L), List.of(jar.coins())); }
            @Test void max() { assertEquals(3, Jar.MAX); }
            @Test void size() { assertEquals(1, jar.size()); }
            @Test void given() { Guest.tip(jar); assertEquals(1, jar.coins()); }
            @Test void refuses() { assertThrows(Throwable.class, () -> jar.add(-1)); }
            @Test void labels() {
                List<String> more = new ArrayList<>(List.of("tips"));
                ArrayList<String> labels = jar.labels(more);
                assertEquals(more, labels);
            }
        }
        """;
    private static final String HIDDEN = """
        package gossipkit.tests.own.hidden;
        @gossipkit.tests.Checks("jar") class SecretTest { @org.junit.jupiter.api.Test void secret() { new Jar().add(7); } }
        """;
    private static final String CARD = """
        id: own
        title: Jar
        passMark: 50
        exercise:
          class: Jar
          imported: {classes: [Jar], given: [Guest], runsIn: shop, packages: [shop]}
          items: {jar: {category: Core, points: 100}}
        """;

    private static SampleExercise exercise;

    @BeforeAll
    static void writeTheLab(@TempDir Path folder) throws IOException {
        String tests = "course/labs/own/tests/src/main/java/gossipkit/tests/own/";
        exercise = new SampleExercise(folder)
                .with(
                        "course/labs/own/solution/src/main/java/gossipkit/solution/own/Jar.java",
                        "package gossipkit.solution.own; import java.util.*; " + JAR)
                .with("course/labs/own/tests/src/main/resources/gossipkit/tests/own/lab.yaml", CARD)
                .with("course/checks/own/SecretTest.java", HIDDEN)
                .with(
                        tests + "Guest.java",
                        "package gossipkit.tests.own; class Guest { static void tip(Jar jar) { jar.add(1); } }")
                .with(tests + "JarTest.java", TESTS)
                .with("course/course.yaml", "");
        new CourseMigration(new CourseFolder(folder.resolve("course")), notice -> {}).run();
        exercise.load();
    }

    private static String failures(String code) throws Ungradable {
        return SampleExercise.failures(exercise.grade(code, Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "package shop;", "package gossipkit.exercise.own;"})
    void correctCodePassesInEachPackageThatTheOldLabAllowed(String head, @TempDir Path submission) throws Exception {
        Files.writeString(submission.resolve("Jar.java"), head + "import java.util.*; " + JAR);

        assertThat(SampleExercise.failures(exercise.gradeFolder(submission.toString())))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        (int count)       | (int count) throws Exception          | jar.adds jar.given jar.secret
        private int       | Jar() throws Exception {} private int | jar.adds jar.given jar.labels jar.refuses jar.size jar.secret
        ArrayList<String> | List<String>                          | jar.labels
        ArrayList<String> | ArrayList<Object>                     | jar.labels
        (List<String>     | (ArrayList<String>                    | jar.labels
        long coins        | int coins                             | jar.adds
        int size          | Object size                           | ''
        int size          | long size                             | ''
        """)
    void otherSignaturesFailOnlyTheTestsThatTheyDoNotFit(String part, String replacement, String failed)
            throws Ungradable {
        assertThat(JAR).contains(part);
        assertThat(failures(JAR.replace(part, replacement))
                        .lines()
                        .filter(line -> line.startsWith("jar."))
                        .map(line -> line.split(" ")[0]))
                .containsExactlyInAnyOrder(StringUtils.split(failed));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        MAX = 3        | MAX = 4        | jar.max FAILED expected: <3> but was: <4>
        coins += count | coins += 1     | jar.adds FAILED expected: <[2]> but was: <[1]>
        coins += count | coins /= coins | jar.adds CRASHED
        void add       | void put       | jar.refuses FAILED
        return 1;      | System.exit(0); return 1; | calls System.exit
        throw new IllegalArgumentException() | throw new UnsupportedOperationException("TODO 1: add") | jar.refuses CRASHED
        """)
    void wrongCodeStillFails(String part, String replacement, String failure) throws Ungradable {
        assertThat(failures(JAR.replace(part, replacement))).contains(failure);
    }
}
