package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import gossipkit.grading.endtoend.install.Machine;
import gossipkit.grading.instructor.authoring.KitProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A report adds a course's checks to the recorded failures. {@code kit mutants} runs everything, and must agree. */
@Tag("weekly")
class CourseMatrixTest {

    private static final String CHECK = """
            package gossipkit.tests.versions.hidden;

            import gossipkit.tests.versions.harness.Values;

            @gossipkit.tests.Checks("conflict")
            public class SiblingChecks {
                @net.jqwik.api.Example
                @gossipkit.tests.Check(rules = "V1")
                void blindWritesAreKept() {
                    var register = gossipkit.tests.Subject.make(gossipkit.versions.Register.class, "a");
                    register.write(Values.NOTHING, Values.ONE);
                    register.write(Values.NOTHING, Values.TWO);
                    org.assertj.core.api.Assertions.assertThat(register.read().values()).hasSizeGreaterThanOrEqualTo(%d);
                }
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void theMatrixIsThatOfARunFromNothingAfterOneOfTwoChecksIsWeakened() throws Exception {
        KitRun.of("course", "new", folder.resolve("course")).ending(0);
        OutputFolder.writeFile(
                folder.resolve("course/checks/versions/TwinChecks.java"),
                CHECK.formatted(2).replace("Sibling", "Twin").replace("blindWritesAreKept", "bothValuesStay"));

        assertThat(reportDemanding(2)).contains("from the record with the course's checks");
        assertThat(reportDemanding(0)).contains("no longer killed by conflict.blind-writes-are-kept");

        kit("mutants");
        assertThat(folder.resolve("report/mutants.json"))
                .hasSameTextualContentAs(folder.resolve("mutants/mutants-versions.json"));
    }

    @Test
    void aMutantThatOnlyDroppedChecksKillSurvives() throws Exception {
        KitRun.of("course", "new", folder.resolve("course")).ending(0);
        OutputFolder.writeFile(folder.resolve("course/course.yaml"), """
                labs:
                  versions:
                    dropChecks: [compare.null-is-refused, delete.any-careless-caller]
                """);

        assertThat(kit("report")).contains("in this course's marking; the whole lab: ", "SURVIVED: first-null-wins");
    }

    @Test
    void theReportOfAShortLabSaysWhatBugsCostThere() throws Exception {
        KitRun.of("course", "new", folder.resolve("course")).ending(0);
        OutputFolder.writeFile(
                folder.resolve("course/course.yaml"), "labs: {versions: {rules: false, maxIfNotPassed: 41}}");

        assertThat(kit("report")).contains("in this course's marking", "not passed, final mark 41.0");
        for (String page : List.of("report.html", "report.md")) {
            assertThat(folder.resolve("report").resolve(page))
                    .content()
                    .contains("the whole lab: ", "first-null-wins", "final mark 41.0");
        }
    }

    @Test
    void aClassicMutantPassesIfTheOtherPartsLiftItsMarkFarEnough() throws Exception {
        KitRun.of("course", "new", folder.resolve("course")).ending(0);
        OutputFolder.writeFile(folder.resolve("course/course.yaml"), """
                labs:
                  versions: {parts: {code: 50, talk: 50}, passMark: 78, classicMistakes: [], guarantees: false}
                """);

        assertThat(kit("report"))
                .containsPattern("one-clock-for-all +73.5 +passed, final mark")
                .containsPattern("merge-keeps-everything +\\S+ +not passed, final mark");
    }

    private String reportDemanding(int values) throws Exception {
        OutputFolder.writeFile(folder.resolve("course/checks/versions/SiblingChecks.java"), CHECK.formatted(values));
        return kit("report");
    }

    private String kit(String command) throws Exception {
        List<String> arguments = List.of(command, "--lab", "versions", "--course", "course", "--out", command);
        ProcessBuilder builder =
                new ProcessBuilder(KitProcess.command(List.of(), arguments)).directory(folder.toFile());
        builder.environment().put("XDG_CACHE_HOME", WorkingFolder.CACHE.toString());
        return Machine.outputOf(builder, 0);
    }
}
