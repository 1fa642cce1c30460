package gossipkit.grading.importer.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.CheckLimits;
import gossipkit.grading.core.imported.ProjectBuild;
import gossipkit.grading.core.imported.ProjectSources;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CourseMigrationTest {

    private static final String OLD_CARD = "labs/jar/tests/src/main/resources/gossipkit/tests/jar/lab.yaml";
    private static final String OLD_TESTS = "labs/jar/tests/src/main/java/gossipkit/tests/jar/";
    private static final String OLD_RESOURCES = "labs/jar/tests/src/main/resources/gossipkit/tests/jar/";
    private static final String BACKUP = "labs/.jar-before-migration";

    private static final String CARD = """
            id: jar
            title: Jar
            passMark: 50
            exercise:
              class: Jar
              imported:
                classes: [Jar]
                runsIn: shop
                packages: [shop]
              items:
                # Asked in week 1.
                jar:
                  category: Core
                  points: 100
                  hints: {holds: Count again.}
            """;
    private static final String REFERENCE = """
            package gossipkit.solution.jar;
            class Jar {
                static final int MAX = 3;
                static int size() { return gossipkit.solution.jar.Jar.MAX + 1; }
            }
            """;
    private static final String TESTS = """
            package gossipkit.tests.jar;
            @gossipkit.tests.Checks("jar") class JarTest {
                @org.junit.jupiter.api.Test void holds() { assert Jar.size() == 4; %s }
            }
            """;
    private static final String DIFF = """
            --- a/Jar.java
            +++ b/Jar.java
            @@ -1,3 +1,3 @@
             package %s;
             class Jar {
            -    static final int MAX = 3;
            +    static final int MAX = 4;
            """;
    private static final String README = """
            # Jar

            Count the coins.

            ## Your classes

            Write `Jar` in [this folder](../src/main/java/gossipkit/exercise/jar).
            Keep the declarations of the starter, since the tests use them.
            [This page](../docs/ALLOWED.md) lists what your code may use. In this lab it may also use `System.in`,
            random numbers and the clock. To see your points, run `grading/kit grade jar`.

            Work alone.

            ## Marking

            The checks of a task share its points equally. To pass, you need 50 points.

            | task | name | category | points |
            |---|---|---|---|
            | 1 | `jar` | Core | 100 |

            ## Help

            Ask on Friday.
            """;

    /** A project of release 1.5.0, in a teacher's own layout. */
    private static final String PROJECT_CARD = """
            id: jar
            title:   "Jar 🫙"   # short
            passMark: 50
            exercise:
                class: Jar
                imported:  # mine
                    # Who gets what.
                    files: {learner: [Jar.java], tests: [JarTest.java]}

                    limitFactor: %d
                items:
                    jar: {class: JarTest, category: Core, points: 100}
            """;

    private final List<String> notices = new ArrayList<>();

    @TempDir
    private Path course;

    @BeforeEach
    void writeALabOfRelease130() {
        write("course.yaml", "");
        write(OLD_CARD, CARD);
        write("labs/jar/solution/src/main/java/gossipkit/solution/jar/Jar.java", REFERENCE);
        write(
                "labs/jar/exercise/src/main/java/gossipkit/exercise/jar/Jar.java",
                "package gossipkit.exercise.jar; class Jar {}");
        write("labs/jar/exercise/jar/README.md", README);
        write(OLD_TESTS + "Jar.java", "package gossipkit.tests.jar; class Jar {}");
        write(OLD_TESTS + "JarTest.java", TESTS.formatted(""));
    }

    @Test
    void theLabBecomesAProjectAndTheOldOneIsKeptWhole() throws IOException {
        write("labs/jar/solution/.notes", "private");
        SortedMap<String, String> old = texts("labs/jar");

        migrate();

        assertThat(texts("labs/jar"))
                .containsOnlyKeys(
                        "lab.yaml",
                        "project/README.md",
                        "project/src/main/java/shop/Jar.java",
                        "project/src/test/java/shop/JarTest.java",
                        "starter/src/main/java/shop/Jar.java")
                .containsEntry("starter/src/main/java/shop/Jar.java", "package shop; class Jar {}");
        assertThat(course.resolve("labs/jar/lab.yaml"))
                .content()
                .contains(
                        "# Asked in week 1.", "Count again.", "holds: 1", "isolateTests: true", "strictLimits: false");
        assertThat(texts(BACKUP)).isEqualTo(old);
        assertThat(course.resolve("labs").toFile().list()).containsOnly("jar", ".jar-before-migration");
        assertThat(new CourseFolder(course).ownLabs()).containsExactly("jar");
        assertThat(notices)
                .singleElement()
                .asString()
                .contains(course.resolve(BACKUP).toString());
    }

    @Test
    void theInstructionsLoseOnlyWhatTheImportHadAdded() {
        migrate();

        assertThat(course.resolve("labs/jar/project/README.md"))
                .content()
                .isEqualTo("# Jar\n\nCount the coins.\n\nWork alone.\n\n## Help\n\nAsk on Friday.\n");
    }

    @Test
    void mutantsAndExclusionsQuoteTheMovedReference() {
        String exclusion = "Jar.size | MathMutator | static int size() { return %s.Jar.MAX + 1; }";
        write(
                "labs/jar/mutants/src/main/resources/gossipkit/mutants/jar/jar-a.diff",
                DIFF.formatted("gossipkit.solution.jar"));
        write("mutants/jar/jar-b.diff", DIFF.formatted("gossipkit.solution.jar"));
        write("labs/jar/solution/equivalent-mutations.txt", exclusion.formatted("gossipkit.solution.jar"));
        write("labs/jar/mutants/variants/jar/plain/Jar.java", "class Jar {}");

        migrate();

        assertThat(course.resolve("labs/jar/mutants/jar-a.diff")).hasContent(DIFF.formatted("shop"));
        assertThat(course.resolve("mutants/jar/jar-b.diff")).hasContent(DIFF.formatted("shop"));
        assertThat(course.resolve("labs/jar/mutants/equivalent-mutations.txt")).hasContent(exclusion.formatted("shop"));
        assertThat(course.resolve("labs/jar/mutants/variants/jar/plain/Jar.java"))
                .hasContent("class Jar {}");
    }

    @Test
    void hiddenChecksAndTheirDataStayHidden() {
        write(OLD_TESTS + "hidden/JarTest.java", """
                package gossipkit.tests.jar.hidden;
                import gossipkit.tests.Checks;
                @Checks("jar")
                class JarTest { @org.junit.jupiter.api.Test void secret() { assert Jar.size() > 0; } }
                """);
        write(OLD_RESOURCES + "hidden/secret.txt", "42");
        write(OLD_RESOURCES + "resources/coins.txt", "1 2");

        migrate();

        Lab lab = build();
        assertThat(CheckCatalogue.of(lab).checks())
                .extracting(check -> check.id() + (check.hidden() ? " hidden" : ""))
                .containsOnly("jar.holds", "jar.secret hidden");
        assertThat(lab.project().tests(true).values()).noneMatch(text -> text.contains("gossipkit"));
        assertThat(lab.project().resources(true)).containsOnlyKeys("coins.txt", "secret.txt");
        assertThat(lab.project().checkFiles(false).keySet()).isNotEmpty().noneMatch(path -> path.contains("secret"));
    }

    @Test
    void aResourceThatATestReadsByARelativeNameLiesBesideIt() {
        write(OLD_TESTS + "JarTest.java", TESTS.formatted("getClass().getResource(\"data/coins.txt\");"));
        write(OLD_RESOURCES + "resources/data/coins.txt", "1 2");

        migrate();

        assertThat(build().project().resources(false)).containsOnlyKeys("data/coins.txt", "shop/data/coins.txt");
    }

    @ParameterizedTest
    @CsvSource({"'', gossipkit.exercise.jar.JarTest", "Jar.class.getName();, JarTest"})
    void aLabWithoutAPackageGetsOneUnlessItsTestsReadNames(String statement, String testClass) {
        write(OLD_CARD, CARD.replace("runsIn: shop", "").replace("[shop]", "[]"));
        write(OLD_TESTS + "JarTest.java", TESTS.formatted(statement));

        migrate();

        assertThat(CheckCatalogue.of(build()).checks())
                .map(CheckInfo::type)
                .map(Class::getName)
                .containsOnly(testClass);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aLabThatOnlyItsOwnerMayOpenStaysSo() throws IOException {
        Files.setPosixFilePermissions(course.resolve("labs/jar"), PosixFilePermissions.fromString("rwx------"));

        migrate();

        assertThat(Files.getPosixFilePermissions(course.resolve("labs/jar")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void aMistakeIsNamedInTheOldLabWhichStaysAsItIs() throws IOException {
        write(OLD_TESTS + "JarTest.java", TESTS.formatted("Jar.missing();"));
        SortedMap<String, String> old = texts("labs/jar");

        assertThatThrownBy(this::migrate)
                .isInstanceOf(UsageError.class)
                .hasMessageContaining(course.resolve(OLD_TESTS + "JarTest.java") + ", line 3: does not compile");

        assertThat(texts("labs/jar")).isEqualTo(old);
        assertThat(course.resolve("labs/.migrating")).doesNotExist();
        assertThat(notices).isEmpty();
    }

    @Test
    void aSecondRunWritesNothing() throws IOException {
        migrate();
        SortedMap<String, String> migrated = texts("");
        List<Path> watched = List.of(course.resolve("labs"), course.resolve("labs/jar"));
        for (Path folder : watched) {
            Files.setLastModifiedTime(folder, FileTime.fromMillis(0));
        }

        migrate();

        assertThat(texts("")).isEqualTo(migrated);
        assertThat(watched)
                .allSatisfy(folder ->
                        assertThat(Files.getLastModifiedTime(folder).toMillis()).isZero());
        assertThat(notices).hasSize(1);
    }

    /** Each row has the places of the old and of the new lab when the process is killed. */
    @ParameterizedTest
    @CsvSource({
        "labs/jar, labs/.migrating/project",
        "labs/jar, labs/.migrating",
        "labs/jar, labs/.migrated/jar",
        BACKUP + ", labs/.migrated/jar",
        BACKUP + ", labs/jar"
    })
    void theNextRunFinishesAnInterruptedOne(String old, String project, @TempDir Path aside) throws IOException {
        migrate();
        SortedMap<String, String> uninterrupted = texts("");
        Files.move(course.resolve("labs/jar"), aside.resolve("jar"));
        Files.move(course.resolve(BACKUP), course.resolve(old));
        Files.createDirectories(course.resolve(project).getParent());
        Files.move(aside.resolve(project.endsWith("project") ? "jar/project" : "jar"), course.resolve(project));
        Files.createDirectories(course.resolve("labs/.migrated"));
        write("labs/.migration.lock", "");

        migrate();

        assertThat(texts("")).isEqualTo(uninterrupted);
        assertThat(course.resolve("labs").toFile().list()).containsOnly("jar", ".jar-before-migration");
    }

    @Test
    void anEarlierBackupIsKeptToo() throws IOException {
        write(BACKUP + "/README.md", "the first backup");
        SortedMap<String, String> old = texts("labs/jar");

        migrate();

        assertThat(texts(BACKUP)).isEqualTo(old);
        assertThat(course.resolve(BACKUP + "-older/README.md")).hasContent("the first backup");
    }

    @Test
    void aLabThatWasWrittenForTheKitIsLeftAlone() throws IOException {
        write(OLD_CARD, "exercise: {class: Jar, implements: gossipkit.jar.Container}");
        SortedMap<String, String> before = texts("");

        migrate();

        assertThat(texts("")).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void strictLimitsIsAddedOnceAndNothingElseChanges(String lineEnd) {
        writeProject(PROJECT_CARD.formatted(1).replace("\n", lineEnd), "");

        migrate();
        migrate();

        assertThat(TextFile.read(course.resolve("labs/jar/lab.yaml")))
                .isEqualTo(PROJECT_CARD
                        .formatted(1)
                        .replace("# mine\n", "# mine\n        strictLimits: false\n")
                        .replace("\n", lineEnd));
        assertThat(notices).singleElement().asString().contains("strictLimits: false");
    }

    @Test
    void strictLimitsIsAddedBetweenBraces() {
        String card = PROJECT_CARD.replaceFirst(
                "(?s)imported:.*%d", "imported: {%sfiles: {learner: [Jar.java], tests: [JarTest.java]}}");
        writeProject(card.formatted(""), "");

        migrate();

        assertThat(TextFile.read(course.resolve("labs/jar/lab.yaml")))
                .isEqualTo(card.formatted("strictLimits: false, "));
    }

    @ParameterizedTest
    @CsvSource({"1, true", "1500000, false"})
    @Tag("ci")
    void limitsAreStrictIfTheTeacherHasRaisedThemAboveTheNeedsOfTheReference(int steps, boolean strict) {
        writeProject(PROJECT_CARD.formatted(2), "for (int i = 0; i < " + steps + "; i++) {}");

        migrate();

        assertThat(course.resolve("labs/jar/lab.yaml")).content().contains("strictLimits: " + strict);
        assertThat(CheckLimits.isStrict(build())).isEqualTo(strict);
    }

    @Test
    void strictLimitsIsNotGuessedForALabThatNeedsRepair() {
        writeProject(PROJECT_CARD.formatted(2), "broken");

        migrate();

        assertThat(TextFile.read(course.resolve("labs/jar/lab.yaml"))).isEqualTo(PROJECT_CARD.formatted(2));
    }

    private void writeProject(String card, String statement) {
        write("labs/jar/lab.yaml", card);
        write("labs/jar/project/Jar.java", "class Jar { static void fill() { " + statement + " } }");
        write(
                "labs/jar/project/JarTest.java",
                "class JarTest { @org.junit.jupiter.api.Test void fills() { Jar.fill(); } }");
    }

    private void migrate() {
        new CourseMigration(new CourseFolder(course), notices::add).run();
    }

    private Lab build() {
        return ProjectBuild.lab(
                ProjectSources.of(new CourseFolder(course), "jar", course.resolve("labs/jar")), JavaRelease.DEFAULT);
    }

    private void write(String path, String text) {
        OutputFolder.writeFile(course.resolve(path), text);
    }

    private SortedMap<String, String> texts(String folder) throws IOException {
        SortedMap<String, String> texts = new TreeMap<>();
        CodeSources.filesIn(course.resolve(folder)).forEach((path, file) -> texts.put(path, TextFile.read(file)));
        return texts;
    }
}
