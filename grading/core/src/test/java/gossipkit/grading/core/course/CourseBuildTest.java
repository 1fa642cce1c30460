package gossipkit.grading.core.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.tests.Check;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CourseBuildTest {

    private static final String HIDDEN = "package gossipkit.tests.sets.hidden;\n\nclass More {}\n";

    private static final String VISIBLE = "package gossipkit.tests.sets;\n\npublic class Open {}\n";

    @TempDir
    private Path course;

    @TempDir
    private Path cache;

    @BeforeEach
    void writeSettings() {
        write("course.yaml", "");
    }

    private void write(String file, String text) {
        OutputFolder.writeFile(course.resolve(file), text);
    }

    private List<Path> jars() {
        CourseBuild.Kit kit =
                new CourseBuild.Kit(List.of(CodeSources.of(Check.class)), List.of("sets", "swim"), "1", cache::resolve);
        return CourseBuild.jars(new CourseFolder(course), kit, cache, lab -> JavaRelease.DEFAULT);
    }

    private static List<String> classesIn(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(".class"))
                    .toList();
        }
    }

    @Test
    void aVocabularyLiesApartFromChecksAndNoJarHasAStarterOrAReference() throws IOException {
        String main = "labs/bank/%s/src/main/java/gossipkit/";
        write(main.formatted("exercise") + "bank/Bank.java", "package gossipkit.bank; public interface Bank {}");
        write(main.formatted("exercise") + "exercise/bank/Account.java", "does not compile");
        write(main.formatted("solution") + "solution/bank/Account.java", "does not compile");
        write(
                main.formatted("tests") + "tests/bank/Sums.java",
                "package gossipkit.tests.bank; class Sums { gossipkit.bank.Bank bank; }");
        write("labs/bank/tests/src/main/resources/gossipkit/tests/bank/lab.yaml", "id: bank");

        List<Path> jars = jars();

        assertThat(classesIn(jars.get(0))).containsExactly("gossipkit/bank/Bank.class");
        assertThat(classesIn(jars.get(1))).containsExactly("gossipkit/tests/bank/Sums.class");
        assertThat(jars).allMatch(CourseBuild::isJarOfACourse);
    }

    @Test
    void onlyAnEditOfSourcesGivesOtherClasses() {
        write("checks/sets/More.java", HIDDEN);
        List<Path> first = jars();

        write("course.yaml", "name: DS");
        List<Path> renamed = jars();
        write("checks/sets/More.java", HIDDEN + "class Most {}");

        assertThat(renamed.subList(0, 2)).isEqualTo(first.subList(0, 2));
        assertThat(renamed.get(2)).isNotEqualTo(first.get(2));
        assertThat(jars().get(1)).isNotEqualTo(first.get(1));
    }

    @Test
    void aCommentInAHiddenCheckChangesNoHashButItsCodeDoes() {
        write("checks/sets/More.java", HIDDEN);
        String first = hashOfSets();

        write("checks/sets/More.java", "// Why.\n" + HIDDEN.replace("{}", "{\n}"));
        assertThat(hashOfSets()).isEqualTo(first);
        write("checks/sets/More.java", HIDDEN.replace("{}", "{ int most; }"));
        assertThat(hashOfSets()).isNotEqualTo(first);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            int gossip;                                     | false
            /* gossipkit.tests.bank.Sums */                 | false
            gossipkit.tests.banking.Sums sums;              | false
            gossipkit.bank.Bank bank;                       | true
            gossipkit.tests.bank.Sums throughItsChecks;     | true
            gossipkit.tests.swim.hidden.Far throughTwoLabs; | true
            String file = "/gossipkit/bank/rates.txt";      | true
            """)
    void anotherLabChangesAHashOnlyIfItIsUsed(String member, boolean changes) {
        String main = "labs/bank/%s/src/main/java/gossipkit/";
        write(main.formatted("exercise") + "bank/Bank.java", "interface Bank {}");
        write(main.formatted("tests") + "tests/bank/Sums.java", "import gossipkit.bank.*; class Sums {}");
        write("checks/swim/Far.java", "class Far extends gossipkit.tests.bank.Sums {}");
        write("checks/sets/More.java", HIDDEN.replace("{}", "{" + member + "}"));
        String first = hashOfSets();

        write(main.formatted("exercise") + "bank/Bank.java", "interface Bank { int RATE = 2; }");

        assertThat(!hashOfSets().equals(first)).isEqualTo(changes);
    }

    @Test
    void codeOutsideThePackagesOfLabsIsSharedByAll() {
        write("checks/sets/More.java", HIDDEN);
        assertThat(sources().sharedHash()).isEmpty();
        write("labs/bank/tests/src/main/java/edu/Sizes.java", "class Sizes {}");
        String first = sources().sharedHash().orElseThrow();

        write("labs/bank/tests/src/main/java/edu/Sizes.java", "class Sizes { int most; }");

        assertThat(sources().sharedHash()).get().isNotEqualTo(first);
    }

    @Test
    void aHiddenCheckMayUseAVisibleOneAndLeavesItsHashAlone() throws IOException {
        write("visible-checks/sets/Open.java", VISIBLE);
        String visible = sources().hash("sets", false);
        write("checks/sets/More.java", HIDDEN.replace("{}", "extends gossipkit.tests.sets.Open {}"));

        assertThat(classesIn(jars().get(1)))
                .containsExactly("gossipkit/tests/sets/Open.class", "gossipkit/tests/sets/hidden/More.class");
        assertThat(sources().hash("sets", false)).isEqualTo(visible);
    }

    @ParameterizedTest
    @CsvSource({"checks/sets, gossipkit.tests.sets.hidden", "visible-checks/swim, gossipkit.tests.swim"})
    void aVisibleCheckCannotUseWhatItsHandoutLacks(String folder, String other) {
        write(folder + "/Far.java", "package " + other + "; public interface Far { int ANSWER = 42; }");
        write("visible-checks/sets/Open.java", VISIBLE.replace("{}", "{ int inlined = " + other + ".Far.ANSWER; }"));

        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(this::jars)
                .withMessageContainingAll("Open.java, line 3", "only the kit and the files in visible-checks/sets");
    }

    @ParameterizedTest
    @CsvSource({"LeaveChecks, LeaveChecks", "LeaveChecks, Mine", "Mine, LeaveChecks"})
    void aVisibleCheckCannotReplaceAClassOrFileOfTheKit(String file, String type) {
        write("visible-checks/swim/" + file + ".java", "package gossipkit.tests.swim; class " + type + " {}");

        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(this::jars)
                .withMessageContainingAll("visible-checks", "already has a class LeaveChecks", "Rename");
    }

    @ParameterizedTest
    @CsvSource({
        "lab.yaml, --update",
        "tests/src/main/resources/gossipkit/tests/bank/lab.yaml, labs/bank/tests/src/main/java"
    })
    void anOwnLabKeepsItsVisibleChecksInItsOwnFolder(String card, String advice) {
        write("labs/bank/" + card, "id: bank");
        write("visible-checks/bank/Open.java", VISIBLE);

        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(this::jars)
                .withMessageContainingAll("only for the kit's labs", advice);
    }

    private CourseSources sources() {
        return new CourseSources(new CourseFolder(course), Set.of());
    }

    private String hashOfSets() {
        return sources().hash("sets", true);
    }

    @Test
    void aSourceMayBeSavedAsWindowsDoesAndLieBesideNotesAndLeftovers() throws IOException {
        write("checks/sets/More.java", HIDDEN);
        List<Path> plain = jars();

        Files.writeString(
                course.resolve("checks/sets/More.java"), HIDDEN.replace("\n", "\r\n"), StandardCharsets.UTF_16);
        List.of("README.md", ".git/config", "checks/sets/More.java~", "checks/.DS_Store", "mutants/drafts/x/A.java")
                .forEach(file -> write(file, "anything"));

        assertThat(jars()).isEqualTo(plain);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            check/sets/More.java          | check: the kit would not use this; did you mean checks?
            course.yml                    | did you mean course.yaml?
            checks/More.java              | move it into the folder of its lab, checks/LAB
            checks/set/More.java          | there is no lab "set"; did you mean sets?
            checks/sets/More.java.txt     | The name of a hidden check ends in .java
            checks/sets/hidden/More.java  | the file lies directly in checks/sets
            visible-checks/Open.java      | move it into the folder of its lab, visible-checks/LAB
            visible-checks/set/Open.java  | there is no lab "set"; did you mean sets?
            visible-checks/sets/Open.txt  | The name of a visible check ends in .java
            visible-checks/sets/More.java | In this folder it must be: package gossipkit.tests.sets;
            mutants/sets/one.patch        | The name of a mutant ends in .diff
            labs/swim/README.md           | the kit uses the name swim itself
            labs/Bank/README.md           | only the letters a to z
            labs/bank/test/A.java         | did you mean tests?
            labs/bank/tests/A.java        | there is no tests/src/main/resources/gossipkit/tests/bank/lab.yaml
            """)
    void aFileThatWouldNotBeUsedIsRefused(String file, String message) {
        write(file, HIDDEN);

        assertThatExceptionOfType(UsageError.class).isThrownBy(this::jars).withMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            // Mine./package gossipkit.tests.sets;/class More {}          | 2: the package is gossipkit.tests.sets. In
            class More {}                                                 | 1: the file names no package
            package gossipkit.tests.sets.hidden;/class More {/Set set; }  | 3: does not compile: cannot find symbol
            """)
    void aMistakeInASourceNamesItsLine(String lines, String message) {
        write("checks/sets/More.java", lines.replaceAll("(?<!/)/(?!/)", "\n"));

        assertThatExceptionOfType(UsageError.class)
                .isThrownBy(this::jars)
                .withMessageStartingWith(course.resolve("checks/sets/More.java") + ", line " + message);
    }
}
