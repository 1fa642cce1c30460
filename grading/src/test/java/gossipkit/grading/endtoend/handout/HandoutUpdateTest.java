package gossipkit.grading.endtoend.handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.cli.KitRun;
import gossipkit.grading.cli.StarterChanges;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFolder;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.publish.Handout;
import gossipkit.grading.instructor.publish.HandoutRepository;
import gossipkit.grading.instructor.publish.HandoutUpdate;
import gossipkit.grading.instructor.publish.Platform;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code kit handout --update}, on a handout of release 64d0339f. */
@Tag("ci")
class HandoutUpdateTest {

    private static final String STARTER = "exercise/src/main/java/gossipkit/exercise/swim/GossipProtocol.java";
    private static final List<String> EDITED =
            List.of(STARTER, "exercise/swim/quiz.txt", "exercise/swim/scenarios/crash.yaml", ".gitignore");

    @TempDir
    private Path folder;

    private Path course;

    @BeforeEach
    void handOutTheOldRelease() throws Exception {
        Programs.require("git");
        course = Files.createDirectory(folder.resolve("course"));
        Path stream = Path.of("src/test/resources/handout/64d0339f.txt").toAbsolutePath();
        git(course, "init", "--initial-branch=main");
        run(command(course, "git", "fast-import", "--quiet").redirectInput(stream.toFile()), 0);
        git(course, "reset", "--hard");
    }

    @Test
    void aLearnerWithCommitsPullsTheNewKitAndANewLabWithoutAConflict() throws Exception {
        git(folder, "clone", course.toUri().toString(), "ada");
        Path ada = folder.resolve("ada");
        for (String file : EDITED) {
            commit(ada, file, "my own " + file);
        }
        commit(ada, "exercise/src/test/java/MyTest.java", "class MyTest {}");

        OutputFolder.writeFile(ada.resolve(".git/info/exclude"), ".vscode/");
        OutputFolder.writeFile(ada.resolve(".vscode/launch.json"), "my own, which git ignores");

        assertThat(KitRun.of("handout", course, "--update", "--lab", "versions").ending(0))
                .contains("labs: swim, versions (new)", "learners edit it: exercise/swim/scenarios/split.yaml");
        git(ada, "pull", "--no-rebase", "--no-edit");

        assertThat(git(ada, "status", "--porcelain")).isEmpty();
        assertThat(EDITED).allSatisfy(file -> assertThat(ada.resolve(file)).hasContent("my own " + file));
        assertThat(ada.resolve("exercise/src/test/java/MyTest.java")).exists();
        assertThat(ada.resolve(".vscode/launch.json")).hasContent("my own, which git ignores");
        assertThat(ada.resolve("mvnw")).isExecutable();
        assertThat(run(command(ada, "grading/kit", "grade", "versions", "--json"), 1))
                .contains("\"verdict\": \"GRADED\"", Fingerprint.of(Labs.of("versions")));
    }

    @Test
    @Tag("weekly")
    void aRepositoryFromATemplateGetsTheUpdateThroughTheInstructorsClone() throws Exception {
        git(course, "commit", "--amend", "--reset-author", "--message=Initial commit");
        git(folder, "clone", "--bare", "course", "server");
        git(folder, "clone", "server", "ada");
        git(folder, "clone", "server", "clone");
        Path ada = folder.resolve("ada");
        Path clone = folder.resolve("clone");
        commit(ada, STARTER, "pushed work");
        git(ada, "push");
        commit(ada, STARTER, "more work");

        git(clone, "pull");
        KitRun.of("handout", clone, "--update", "--lab", "versions").ending(0);
        git(clone, "push");
        git(ada, "pull", "--no-rebase", "--no-edit");

        assertThat(ada.resolve(STARTER)).hasContent("more work");
        assertThat(ada.resolve("exercise/versions/README.md")).exists();
    }

    @Test
    @Tag("weekly")
    void itHasTheFilesOfANewHandoutButForThoseThatLearnersEdit() throws Exception {
        String before = head();
        Path fresh = folder.resolve("fresh");
        handout().write(fresh);

        HandoutUpdate.Result update = update();

        assertThat(update.commit()).contains(head());
        assertThat(git(course, "rev-parse", "HEAD^")).isEqualTo(before);
        assertThat(git(course, "diff", "--name-only", before).lines()).doesNotContainAnyElementsOf(EDITED);
        git(course, "fetch", fresh.toString());
        assertThat(git(course, "diff", "--name-only", "HEAD", "FETCH_HEAD").lines())
                .contains(StarterChanges.FILE) // The checksums are those of the starters that were kept.
                .filteredOn(path -> !path.equals(StarterChanges.FILE))
                .containsExactlyInAnyOrderElementsOf(update.kept())
                .allMatch(path -> path.matches("(exercise|\\.vscode)/.*|\\.gitignore"));
    }

    @Test
    void theInstructorsCommitsStayAndASecondUpdateChangesNothing() throws Exception {
        commit(course, "exercise/DEADLINES.md", "Friday");
        commit(course, ".github/workflows/grade.yml", "name: grade");

        assertThat(update().commit()).contains(head());
        assertThat(update().commit()).isEmpty();

        assertThat(course.resolve("exercise/DEADLINES.md")).hasContent("Friday");
        assertThat(course.resolve(".github/workflows/grade.yml")).hasContent("name: grade");
        assertThat(course.resolve("grading/jars/kit.jar")).isNotEmptyFile();
        assertThat(git(course, "status", "--porcelain")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--message=Grade each push", "--amend"})
    @Tag("weekly")
    void theKitsWorkflowsKeepTheirLimitToOneLabWhenALabIsAdded(String howCommitted) throws Exception {
        Lab swim = Labs.of("swim");
        Platform.GITHUB.write(
                Checkout.KIT, new RecordedFolder(course, new Backups()), swim, Optional.empty(), Optional.empty());
        Platform.GITLAB.write(
                Checkout.KIT, new RecordedFolder(course, new Backups()), swim, Optional.of("swim"), Optional.empty());
        git(course, "add", "--all");
        git(course, "commit", "--no-edit", howCommitted);

        new Handout(Checkout.KIT.root(), List.of(swim, Labs.of("versions")), () -> text -> Optional.empty())
                .update(new HandoutRepository(course));

        assertThat(git(course, "show", "HEAD:.github/workflows/grade.yml")).contains("only=\"\"");
        assertThat(git(course, "show", "HEAD:.gitlab-ci.yml")).contains("only=\"swim\"");
        assertThat(git(course, "ls-tree", "HEAD", "grading/kit.cmd")).startsWith("100755");
        assertThat(git(course, "status", "--porcelain")).isEmpty();
    }

    @Test
    void aConflictWithTheInstructorsCommitsIsNamedAndChangesNothing() throws Exception {
        commit(course, "exercise/swim/README.md", "Our own instructions");
        String before = head();

        assertThatThrownBy(this::update)
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("both change exercise/swim/README.md. Run git merge ");
        assertThat(head()).isEqualTo(before);
        assertThat(git(course, "status", "--porcelain")).isEmpty();
    }

    @Test
    void aRunConfigurationStaysAndTheStarterAsHandedOutGetsTodaysChecksum() throws Exception {
        OutputFolder.writeFile(course.resolve(StarterChanges.FILE), "swim=0abc\n");
        OutputFolder.writeFile(course.resolve(".vscode/launch.json"), "as handed out");
        git(course, "add", "--force", ".vscode", StarterChanges.FILE);
        git(course, "commit", "--amend", "--no-edit");

        assertThat(update().kept()).contains(".vscode/launch.json");
        assertThat(course.resolve(".vscode/launch.json")).hasContent("as handed out");
        StarterChanges starters = new StarterChanges(new KitFolder(course));
        assertThat(starters.isBegun(Labs.of("swim"))).isFalse();
        Files.writeString(course.resolve(STARTER), "my own work");
        assertThat(starters.isBegun(Labs.of("swim"))).isTrue();
    }

    @Test
    void aFirstCommitBySomebodyElseIsAHandoutToo() throws Exception {
        git(course, "commit", "--amend", "--reset-author", "--message=Initial commit");

        assertThat(new HandoutRepository(course).labs()).containsExactly(Labs.of("swim"));
    }

    @ParameterizedTest
    @CsvSource({
        StarterChanges.FILE + ", %s=0abc",
        "README.md, [class](exercise/src/main/java/gossipkit/exercise/%s/A.java)"
    })
    void labsKeepTheOrderOfTheirChecksumsOrElseOfTheLinksToTheirStarters(String file, String line) throws Exception {
        OutputFolder.writeFile(course.resolve("exercise/src/main/java/gossipkit/exercise/versions/A.java"), "");
        OutputFolder.writeFile(course.resolve(file), line.formatted("versions") + "\n" + line.formatted("swim"));
        git(course, "add", "--all");
        git(course, "commit", "--amend", "--no-edit");

        assertThat(new HandoutRepository(course).labs()).containsExactly(Labs.of("versions"), Labs.of("swim"));
    }

    @Test
    void changesThatAreNotCommittedAreNotOverwritten() throws IOException {
        Files.writeString(course.resolve("README.md"), "half done");

        assertRefused(course, "it has changes that are not committed");
    }

    @Test
    void whatIsNoHandoutIsRefused() throws Exception {
        Path thesis = Files.createDirectory(folder.resolve("thesis"));
        assertRefused(folder.resolve("nowhere"), "it is not a git repository");
        assertRefused(course.resolve("exercise"), "it is not a git repository");
        git(thesis, "init");
        assertRefused(thesis, "git finds no commit in it");
        commit(thesis, "README.md", "On gossip");
        assertRefused(thesis, "it is not a handout");
    }

    @Test
    void aLabThatThisKitLacksIsNotTakenAway() throws Exception {
        OutputFolder.writeFile(course.resolve("exercise/src/main/java/gossipkit/exercise/tides/Tides.java"), "");
        git(course, "add", "--all");
        git(course, "commit", "--amend", "--no-edit");

        assertRefused(course, "it has the lab tides, which this kit does not have");
    }

    private static void assertRefused(Path handout, String why) {
        assertThat(KitRun.of("handout", handout, "--update").ending(2))
                .startsWith("kit: " + handout + " was not updated: " + why)
                .hasLineCount(1);
    }

    /** {@link HandoutTest} looks for secrets. */
    private static Handout handout() {
        return new Handout(Checkout.KIT.root(), List.of(Labs.of("swim")), () -> text -> Optional.empty());
    }

    private HandoutUpdate.Result update() {
        return handout().update(new HandoutRepository(course));
    }

    private String head() throws Exception {
        return git(course, "rev-parse", "HEAD");
    }

    private static void commit(Path repository, String file, String text) throws Exception {
        OutputFolder.writeFile(repository.resolve(file), text);
        git(repository, "add", file);
        git(repository, "commit", "--message=Edit " + file);
    }

    private static String git(Path repository, String... arguments) throws Exception {
        ProcessBuilder git = command(repository, "git", "-c", "user.name=Ada", "-c", "user.email=ada@example.org");
        git.command().addAll(List.of(arguments));
        return run(git, 0);
    }

    private static ProcessBuilder command(Path place, String... words) {
        ProcessBuilder builder =
                new ProcessBuilder(words).directory(place.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
        return builder;
    }

    private static String run(ProcessBuilder command, int status) throws Exception {
        Process process = command.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(status);
        return output.strip();
    }
}
