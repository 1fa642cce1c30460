package gossipkit.grading.endtoend.commands;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import gossipkit.grading.instructor.batch.BatchLock;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No command loses what somebody has written or edited, or puts a secret where learners get it. */
@Tag("ci")
class OutputsTest {
    private static final String MINE = "my own notes";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "grade solution:versions --task compare --out OUT, report.md",
        "mutants --lab versions --out OUT, mutants-versions.txt",
        "report --lab versions --out OUT, index.html",
        "report --lab versions --out OUT, versions/report.md",
        "viva solution:rumour --out OUT, private/solution-rumour.txt",
        "pack --lab versions --out OUT/card.json, card.json",
        "simulate solution --html OUT/index.html, index.html",
        "replay compare.each-answer-is-given solution:versions --html OUT/index.html, index.html"
    })
    void aTakenNameStopsTheCommandBeforeItWrites(String command, String name) throws IOException {
        Path mine = write("out/" + name, MINE);

        assertThat(kit(command).ending(2)).contains(mine + " is in the way");

        assertThat(mine).hasContent(MINE);
        assertThat(CodeSources.filesIn(folder.resolve("out"))).containsOnlyKeys(name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "grade solution:versions --task compare --out OUT",
                "mutants --only a-delete-answers-nothing-new --out OUT",
                "viva solution:rumour --out OUT",
                "pack --lab versions --out OUT/card.json",
                "simulate solution --nodes 3 --for 2s --html OUT/run.html"
            })
    void aCommandReplacesItsOwnFilesAndNoOthers(String command) {
        Path mine = write("out/report.json.tmp", MINE);

        kit(command).ending(0);
        kit(command).ending(0);

        assertThat(mine).hasContent(MINE);
    }

    @ParameterizedTest
    @Tag("weekly")
    @ValueSource(
            strings = {
                "grade solution:versions --task compare --out OUT",
                "grade-tests OUT/../tests --lab versions --out OUT",
                "mutants --only a-delete-answers-nothing-new --out OUT",
                "report --lab versions --out OUT",
                "pack --lab versions --out OUT/card.json",
                "package shell --lab versions --out OUT",
                "simulate solution --nodes 3 --for 2s --html OUT/run.html",
                "replay compare.each-answer-is-given solution:versions --html OUT/run.html",
                "viva solution:rumour --out OUT",
                "hunt OUT --lab sets --roster OUT-roster.csv --hidden-seed OUT-seed.txt",
                "batch OUT/../in --no-mutants --jobs 1 --roster OUT-roster.csv --out OUT",
                "batch OUT/../in --no-mutants --jobs 1 --hidden-seed OUT-seed.txt --out OUT",
                "batch OUT/../tests --tests --lab versions --jobs 1 --out OUT"
            })
    void nothingThatIsTypedIntoAnyFileIsLost(String command) throws Exception {
        handIn("ada");
        write("tests/bob/RegisterTest.java", """
                class RegisterTest {
                    @org.junit.jupiter.api.Test
                    void runs() {
                        new gossipkit.exercise.versions.VersionedRegister("a");
                    }
                }
                """);
        write("out-roster.csv", "Identifier,Full name,Grade,Maximum grade\nParticipant 7,ada,,10.00\n");
        kit("hidden-seed --out OUT-seed.txt").ending(0);
        Path out = folder.resolve("out");
        KitRun first = kit(command);
        assertThat(out).as(first.err()).isNotEmptyDirectory();
        Map<String, byte[]> edited = new TreeMap<>();
        for (Map.Entry<String, Path> file : CodeSources.filesIn(out).entrySet()) {
            if (!file.getKey().matches("(.*/)?(kept/.*|\\.gossipkit.sha256)|batch.lock|results-format.json")) {
                // The kit reads some of these files again, and each format allows an empty line.
                edited.put(file.getKey(), Files.readAllBytes(Files.writeString(file.getValue(), "\n", APPEND)));
            }
        }

        KitRun again = kit(command);

        assertThat(edited).isNotEmpty().allSatisfy((name, bytes) -> {
            Path copy = out.resolve("replaced/1").resolve(name);
            assertThat(Files.exists(copy) ? copy : out.resolve(name)).hasBinaryContent(bytes);
        });
        assertThat(again.err())
                .containsAnyOf("The edited versions are in " + out.resolve("replaced/1"), "stay as they were");
    }

    @Test
    void aVivaStaysOnceItsSheetIsFilledIn() throws IOException {
        kit("viva solution:rumour --out OUT").ending(0);
        Path sheet = folder.resolve("out/learners/solution-rumour/viva.txt");
        Files.writeString(sheet, MINE, APPEND);
        Map<String, byte[]> before = CodeSources.contents(folder.resolve("out"), name -> name.contains("rumour"));

        assertThat(kit("viva solution:rumour --seed 2 --out OUT").ending(0)).contains("stay as they were");

        assertThat(before)
                .hasSize(3)
                .allSatisfy((name, bytes) ->
                        assertThat(folder.resolve("out/" + name)).hasBinaryContent(bytes));
    }

    @Test
    void eachNameThatABatchWritesStopsItInAnotherFolder() throws Exception {
        handIn("ada");
        batch("--out OUT").ending(0);
        batch("--out OUT").ending(0);

        for (String name : folder.resolve("out").toFile().list()) {
            if (!List.of(BatchLock.FILE, RecordedFolder.RECORD).contains(name)) {
                Path mine = write("with-" + name + "/" + name, MINE);
                assertThat(batch("--out OUT/../with-" + name).ending(2)).contains(name + " is ");
                assertThat(mine).hasContent(MINE);
            }
        }
    }

    @Test
    @Tag("weekly")
    void writtenVivasKeepTheirLabAndHiddenSeed() {
        kit("hidden-seed --out OUT.txt").ending(0);
        kit("viva solution:rumour --hidden-seed OUT.txt --out OUT").ending(0);

        assertThat(kit("viva solution:rumour --out OUT").ending(2)).contains("have a hidden seed");
        assertThat(kit("viva solution:sets --hidden-seed OUT.txt --out OUT").ending(2))
                .contains("of the lab rumour");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "package gradescope --lab versions --out OUT",
                "package shell --lab versions --out OUT/ci/new",
                "course new OUT/course",
                "report --lab versions --out OUT/report",
                "mutants --out OUT/mutants",
                "viva solution:rumour --out OUT/viva",
                "hidden-seed --out OUT/seed.txt",
                "collect OUT/clones --roster roster.csv --from server/{login}",
                "batch OUT/../in --lab versions --out OUT/grades"
            })
    void nothingPrivateIsWrittenIntoAHandout(String command) throws Exception {
        write("out/grading/jars/kit.jar", "");
        handIn("ada");

        assertThat(kit(command).ending(2)).contains("would be part of the handout");

        assertThat(folder.resolve("out").toFile().list()).containsOnly("grading");
    }

    @ParameterizedTest
    @ValueSource(strings = {"package github --out out", "lab import bank bank", "course check"})
    void aCourseInsideAHandoutIsRefused(String command) throws Exception {
        write("out/grading/jars/kit.jar", "");
        write("out/course/course.yaml", "labs:");

        assertThat(new WorkingFolder(folder).kit(2, command + " --course out/course"))
                .contains("lies in the handout");
        assertThat(CodeSources.filesIn(folder.resolve("out"))).hasSize(2);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aLinkIntoAHandoutIsPartOfIt() throws IOException {
        Files.createSymbolicLink(
                folder.resolve("out"), write("handout/grading/jars/kit.jar", "").getParent());

        assertThat(kit("package shell --out OUT/new").ending(2)).contains("would be part of the handout");
    }

    @Test
    @Tag("weekly")
    void aPackageIsForTheCoursesOnlyLab() throws Exception {
        WorkingFolder teacher = new WorkingFolder(folder);
        write("course/course.yaml", "labs: {sets: {passMark: 60}, seal: {passMark: 60}}");
        assertThat(teacher.kit(2, "package shell --course course --out out")).contains("--lab with one of seal, sets");

        write("course/course.yaml", "labs: {sets: {passMark: 60}}");
        teacher.kit(0, "package shell --course course --out out");

        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("out/gossip-kit.zip"));
                Stream<Path> files = Files.walk(zip.getPath("/"));
                FileSystem checks = FileSystems.newFileSystem(
                        files.filter(file -> file.toString().matches(".*gossipkit-tests-.*jar"))
                                .findFirst()
                                .orElseThrow())) {
            assertThat(checks.getPath("gossipkit/tests/sets/lab.yaml")).exists();
            assertThat(checks.getPath("gossipkit/tests/swim/lab.yaml")).doesNotExist();
        }
    }

    @Test
    void aHandoutOfACourseWithTwoLabsAsksWhichAreMeant() throws Exception {
        write("course/course.yaml", "labs: {sets: {passMark: 60}, seal: {passMark: 60}}");

        assertThat(new WorkingFolder(folder).kit(2, "handout out --course course"))
                .contains("--lab with one or more of seal, sets");
    }

    @Test
    @Tag("weekly")
    void theRunAfterShowHiddenLeavesNoReportThatNamesAHiddenCheck() throws Exception {
        WorkingFolder teacher = new WorkingFolder(folder);
        write("course/course.yaml", "labs:");
        write("course/checks/versions/SecretChecks.java", """
                package gossipkit.tests.versions.hidden;

                @gossipkit.tests.Checks("merge")
                class SecretChecks {
                    @net.jqwik.api.Example
                    @gossipkit.tests.Check(rules = "V1")
                    void planted() {}
                }
                """);
        write("comments.csv", "merge.planted,Read the rules again");
        handIn("ada");
        handIn("bob");
        String batch = "batch in --course course --no-mutants --isolation none --jobs 1 --out out";
        teacher.kit(0, batch + " --show-hidden --comments comments.csv");
        assertThat(folder.resolve("out/reports/bob/report.json")).content().contains("merge.planted");
        PathUtils.deleteDirectory(folder.resolve("in/bob"));

        teacher.kit(0, batch);

        assertThat(CodeSources.contents(folder.resolve("out"), name -> !name.matches("(kept|private|terms)/.*")))
                .allSatisfy((name, bytes) ->
                        assertThat(TextFile.decode(bytes)).as(name).doesNotContain("planted"));
        assertThat(folder.resolve("out/private/earlier-reports/bob/report.json"))
                .exists();
    }

    private void handIn(String learner) throws Ungradable {
        new Subjects()
                .find("solution:versions")
                .files()
                .forEach((name, text) -> write("in/" + learner + "/" + name, text));
    }

    private KitRun batch(String options) {
        return kit("batch OUT/../in --no-mutants --isolation none --jobs 1 " + options);
    }

    /** {@code OUT} stands for the folder {@code out}. */
    private KitRun kit(String command) {
        return KitRun.of(Stream.of(command.split(" "))
                .map(word -> word.startsWith("OUT")
                        ? folder.resolve(word.replace("OUT", "out")).normalize()
                        : word)
                .toArray());
    }

    private Path write(String name, String text) {
        OutputFolder.writeFile(folder.resolve(name), text);
        return folder.resolve(name);
    }
}
