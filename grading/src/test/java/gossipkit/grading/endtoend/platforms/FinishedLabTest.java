package gossipkit.grading.endtoend.platforms;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.endtoend.fixtures.WorkingFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Runs the workflows' scripts in clones of a real handout. The learner has pushed work on {@code versions} that does not
 * compile, and that lab is finished. The lab {@code sets} is open.
 */
@Tag("weekly")
@EnabledOnOs(OS.LINUX)
@ParameterizedClass
@EnumSource
class FinishedLabTest {

    private static final String NO_COMMIT = "0".repeat(40);
    private static final String CODE = "exercise/src/main/java/gossipkit/exercise/";
    private static final int UNGRADABLE = 3;

    @TempDir
    private static Path teacher;

    private final Host host;

    @TempDir
    private Path folder;

    private WorkingFolder learner;
    private String before;

    enum Host {
        GITHUB,
        GITLAB
    }

    private enum Event {
        PUSH,
        FORCED_PUSH,
        MANUAL_RUN
    }

    FinishedLabTest(Host host) {
        this.host = host;
    }

    @BeforeAll
    static void handOut() throws Exception {
        Programs.requireSandbox();
        Programs.require("git");
        OutputFolder.writeFile(teacher.resolve("course/course.yaml"), """
                labs:
                  versions: {deadline: 2001-03-01 23:59 UTC, late: {perDay: 10, maxDays: 3}}
                  sets: {deadline: 2001-03-01 23:59 UTC, late: {perDay: 0}}
                """);
        WorkingFolder desk = new WorkingFolder(teacher);
        desk.kit(0, "handout handout --lab versions,sets --course course");
        desk.kit(0, "package github --out handout");
        desk.kit(0, "package gitlab --out handout");
    }

    @BeforeEach
    void pushBrokenWork() throws Exception {
        WorkingFolder top = new WorkingFolder(folder);
        top.git("clone --bare " + teacher.resolve("handout") + " origin");
        top.git("clone origin learner");
        learner = new WorkingFolder(folder.resolve("learner"));
        push("versions/VersionedRegister.java", "main");
        before = learner.git("rev-parse HEAD").strip();
    }

    @Test
    void aPushThatLeavesNoLabToGradePasses() throws Exception {
        push("NOTES.md", "main");
        Script job = job(Event.PUSH, "main", "");

        assertThat(job.status()).as(job.toString()).isZero();
        assertThat(String.join("\n", job.lines())).contains("versions is not graded", "Nothing to grade");
    }

    @Test
    void onlyTheOpenLabCanFailAPushOfIt() throws Exception {
        push("sets/ReplicatedSet.java", "main");

        assertFails(job(Event.PUSH, "main", ""), "sets");
    }

    @Test
    void aChangeInAnyCommitOfThePushIsGraded() throws Exception {
        push("versions/VersionedRegister.java", "main");
        push("NOTES.md", "main");

        assertFails(job(Event.PUSH, "main", ""), "versions");
    }

    @Test
    void theFirstPushIsGraded() throws Exception {
        before = NO_COMMIT;

        assertFails(job(Event.PUSH, "main", ""), "versions");
    }

    @Test
    void aNewBranchIsComparedWithWhereItLeftTheDefaultOne() throws Exception {
        push("versions/VersionedRegister.java", "main");
        learner.git("switch --create notes " + before);
        push("NOTES.md", "notes");
        before = NO_COMMIT;
        assertThat(job(Event.PUSH, "notes", "").status()).isZero();

        push("versions/VersionedRegister.java", "retry");
        assertFails(job(Event.PUSH, "retry", ""), "versions");
    }

    @Test
    void aForcedPushIsComparedWithTheCommitThatItReplaced() throws Exception {
        learner.git("commit --amend --message=Reworded");
        learner.git("push --force");

        assertThat(job(Event.FORCED_PUSH, "main", "").status()).isZero();
    }

    @Test
    void aCommitThatTheHostHasLostDoesNotStopTheJob() throws Exception {
        before = "1".repeat(40);
        Script job = job(Event.FORCED_PUSH, "main", "");

        assertFails(job, "versions");
        assertThat(job.lines()).anyMatch(line -> line.contains("finished labs count as changed"));
    }

    @Test
    void aShallowCloneGradesWhatItCannotCompare() throws Exception {
        push("NOTES.md", "notes");
        before = NO_COMMIT;

        assertFails(job(Event.PUSH, "notes", " --depth 1"), "versions");
    }

    @Test
    void aManualRunChangesNoLab() throws Exception {
        assertThat(job(Event.MANUAL_RUN, "main", "").status()).isZero();
    }

    private static void assertFails(Script job, String lab) {
        assertThat(job.status()).as(job.toString()).isEqualTo(UNGRADABLE);
        assertThat(job.lines()).contains("Labs without a pass: " + lab);
    }

    /** Adds a line that does not compile to that file. */
    private void push(String file, String branch) throws Exception {
        Files.writeString(
                learner.path().resolve(CODE + file), "broken\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        learner.git("add --all");
        learner.git("commit --message=Work");
        learner.git("push origin HEAD:refs/heads/" + branch);
    }

    /** Like a runner, this clones only what a branch reaches. */
    private Script job(Event event, String branch, String cloneOptions) throws Exception {
        Path runner = Files.createTempDirectory(folder, "runner");
        new WorkingFolder(runner)
                .git("clone --no-local --branch " + branch + cloneOptions + " " + folder.resolve("origin") + " .");
        return switch (host) {
            case GITHUB -> onGitHub(runner, event, branch);
            case GITLAB -> onGitLab(runner, event, branch);
        };
    }

    private Script onGitHub(Path runner, Event event, String branch) throws Exception {
        Map<String, String> variables = Map.of(
                "BEFORE",
                event == Event.MANUAL_RUN ? "" : before,
                "GITHUB_REF_NAME",
                branch,
                "DEFAULT_BRANCH",
                "main",
                "RUNNER_TEMP",
                folder.toString(),
                "GITHUB_STEP_SUMMARY",
                folder.resolve("summary.md").toString());
        List<JsonNode> steps = yaml(".github/workflows/grade.yml").findValues("run");
        if (event == Event.FORCED_PUSH) {
            run(runner, steps.getFirst(), variables);
        }
        return run(runner, steps.getLast(), variables);
    }

    private Script onGitLab(Path runner, Event event, String branch) throws Exception {
        Map<String, String> variables = Map.of(
                "CI_PIPELINE_SOURCE",
                event == Event.MANUAL_RUN ? "web" : "push",
                "CI_COMMIT_BEFORE_SHA",
                event == Event.MANUAL_RUN ? NO_COMMIT : before,
                "CI_COMMIT_REF_NAME",
                branch,
                "CI_DEFAULT_BRANCH",
                "main");
        return run(runner, yaml(".gitlab-ci.yml").at("/grade/script/0"), variables);
    }

    private static Script run(Path runner, JsonNode script, Map<String, String> ofHost) throws Exception {
        Map<String, String> variables = new HashMap<>(ofHost);
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        variables.put("CI", "true");
        return Script.run(runner, List.of("bash", "-ec", script.asString()), variables);
    }

    private static JsonNode yaml(String file) throws IOException {
        String text = Files.readString(teacher.resolve("handout").resolve(file));
        return new ObjectMapper().valueToTree(new Load(LoadSettings.builder().build()).loadFromString(text));
    }
}
