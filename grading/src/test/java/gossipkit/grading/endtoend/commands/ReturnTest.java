package gossipkit.grading.endtoend.commands;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import gossipkit.grading.report.Schemas;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From {@code collect} through a batch to the branch that a learner reads. */
@Tag("weekly")
class ReturnTest {
    private static final String BATCH =
            "batch clones --course course --roster roster.csv --no-mutants --jobs 1 --out grades";
    private static final String COLLECT = "collect clones --roster roster.csv --from hosted/{login}";

    @TempDir
    private Path folder;

    private WorkingFolder teacher;

    @BeforeEach
    void collect() throws Exception {
        teacher = new WorkingFolder(folder);
        write("course/course.yaml", "labs: {versions: {deadline: 2099-01-01 12:00 UTC}}");
        write("roster.csv", "Name,Login\nAda Byron,ada\nBob Kahn,bob\n");
        host("bob", "solution:versions");
        host("ada", "mutant:a-delete-answers-nothing-new");
        teacher.kit(0, COLLECT);
    }

    @Test
    void aReturnedReportHasTheCommentsAndNoSecret() throws Exception {
        write("course/checks/versions/SecretChecks.java", """
                package gossipkit.tests.versions.hidden;

                @gossipkit.tests.Checks("merge")
                class SecretChecks {
                    @net.jqwik.api.Example
                    @gossipkit.tests.Check(rules = "V1")
                    void planted() {
                        var register = gossipkit.tests.Subject.make(gossipkit.versions.Register.class, "a");
                        var seen = register.write(gossipkit.versions.Context.empty(), gossipkit.net.Bytes.utf8("planted"));
                        gossipkit.tests.Demands.demandEqual("V1", "a planted answer", false, register.delete(seen).equals(seen));
                    }
                }
                """);
        write("comments.csv", "check,comment\nmerge.planted,Read the rules again\n");
        write("adjust.csv", "name,mark,reason\nAda Byron,41.7,planted illness\n");
        teacher.kit(0, "hidden-seed --out seed.txt");
        teacher.kit(0, BATCH + " --show-hidden --hidden-seed seed.txt --comments comments.csv --adjust adjust.csv");
        assertThat(folder.resolve("grades/reports/ada/report.html"))
                .content()
                .contains("planted illness", "41.7", "merge.planted");
        String seed = Json.MAPPER
                .readTree(folder.resolve("grades/private/reports/ada/report.json"))
                .path("seed")
                .asString();

        assertThat(teacher.kit(0, "return grades")).contains("2 pushed");

        Schemas.assertValid(folder.resolve("grades/returns.json"));
        for (String file : List.of("README.md", "report.html")) {
            assertThat(teacher.git("-C hosted/ada show feedback:" + file))
                    .contains(
                            "on a hidden check: Read the rules again",
                            "Ada Byron",
                            teacher.git("-C hosted/ada rev-parse --short main").strip())
                    .doesNotContain("planted", "41.7", seed, folder.toString(), "Kahn");
        }
    }

    @Test
    void theBranchChangesNoMarkAndTheNextReturnNoBranch() throws Exception {
        teacher.kit(0, BATCH);
        String marks = Files.readString(folder.resolve("grades/final.csv"));
        // GitHub Classroom makes this branch, with the starter's files.
        teacher.git("-C hosted/bob branch feedback main");
        assertThat(teacher.kit(0, "return grades --dry-run"))
                .contains("-> " + folder.toRealPath().resolve("hosted/ada"));
        assertThat(teacher.git("-C hosted/ada branch")).doesNotContain("feedback");

        teacher.kit(0, "return grades");
        assertThat(teacher.kit(0, COLLECT)).contains("0 changed, 2 unchanged");
        teacher.kit(0, BATCH);

        assertThat(folder.resolve("grades/final.csv")).hasContent(marks);
        assertThat(teacher.kit(0, "return grades")).contains("0 pushed, 2 unchanged");
    }

    @Test
    void eachMemberOfATeamGetsTheReportThatCountsOnceThatIsDecided() throws Exception {
        write("groups.csv", "name,group\nAda Byron,owls\nBob Kahn,owls\n");
        teacher.kit(0, COLLECT + " --groups groups.csv");
        teacher.kit(0, BATCH + " --groups groups.csv");
        assertThat(teacher.kit(1, "return grades")).contains("0 pushed", "2 skipped", "see final.csv");
        teacher.git("-C hosted/bob pull -q -s ours --no-rebase --no-edit --allow-unrelated-histories ../ada main");
        teacher.kit(0, COLLECT + " --groups groups.csv");
        teacher.kit(0, BATCH);

        assertThat(teacher.kit(0, "return grades")).contains("2 pushed");

        assertThat(teacher.git("-C hosted/ada show feedback:README.md"))
                .contains("passed: 100.0")
                .isEqualTo(teacher.git("-C hosted/bob show feedback:README.md"));
    }

    @Test
    void workThatIsTooLateCountsAsLateAndGetsItsCommentOnceItHasAMark() throws Exception {
        write("course/course.yaml", "labs: {versions: {deadline: 2001-01-01 12:00 UTC}}");
        write("adjust.csv", "name,mark,reason\nAda Byron,0,late\n");
        write("comments.csv", "check,comment\nsubmission: ada,Come and see me\n");
        teacher.kit(0, BATCH + " --adjust adjust.csv --comments comments.csv");

        assertThat(teacher.kit(1, "return grades")).contains("1 pushed", "1 skipped");

        assertThat(teacher.git("-C hosted/ada show feedback:README.md")).contains("Come and see me", "came in time");
        assertThat(folder.resolve("grades/class.html")).content().contains("data-choices=\"all no_mark late");
    }

    @Test
    void aFolderWithoutAFinishedBatchHasNothingToReturn() throws Exception {
        assertThat(teacher.kit(2, "return clones")).contains("has no reports to return");
    }

    private void host(String login, String subject) throws Exception {
        new Subjects().find(subject).files().forEach((name, text) -> write("hosted/" + login + "/" + name, text));
        teacher.git("-C hosted/" + login + " init -q -b main");
        teacher.git("-C hosted/" + login + " add .");
        teacher.git("-C hosted/" + login + " -c user.name=" + login + " -c user.email=" + login
                + "@example.org commit -qm Done");
    }

    private void write(String name, String text) {
        OutputFolder.writeFile(folder.resolve(name), text);
    }
}
