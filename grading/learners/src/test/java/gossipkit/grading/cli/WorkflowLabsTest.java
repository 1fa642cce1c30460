package gossipkit.grading.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.push.Push;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What counts as a change of a finished lab. The learner has begun both labs, and only {@code sets} is still open. */
@Tag("ci")
class WorkflowLabsTest {

    private static final Lab FINISHED = CourseLabs.of("rumour", "deadline: 2027-03-01 23:59 UTC");
    private static final Lab OPEN = CourseLabs.of("sets", "deadline: 2027-04-01 23:59 UTC");
    private static final Instant NOW = Instant.parse("2027-03-15T12:00:00Z");

    private final List<String> notices = new ArrayList<>();

    @TempDir
    private Path root;

    private LearnersFolder folder;

    @BeforeEach
    void begin() throws IOException {
        Programs.require("git");
        folder = new LearnersFolder(root);
        folder.answerNothing();
        git("init");
    }

    @Test
    void commentsPagesAndOtherLabsAreNoChange() throws IOException {
        String before = commit();
        folder.edit(FINISHED, "// TODO 1", "// done");
        folder.edit(OPEN, "// TODO 1", "int mine; //");
        OutputFolder.writeFile(root.resolve("exercise/rumour/README.md"), "A corrected page");
        commit();

        assertThat(gradedSince(before)).containsExactly(OPEN);
        assertThat(notices).singleElement().asString().contains("rumour is not graded", "does not change its code");
        assertThat(git("status", "--porcelain")).isEmpty();
    }

    @Test
    void aHelperOutsideTheLabsFolderIsPartOfItsCode() throws IOException {
        folder.edit(FINISHED, "// TODO 1: deliver", "new Diary(); //");
        Path helper =
                Files.writeString(root.resolve("Diary.java"), "package gossipkit.exercise.rumour; class Diary {}");
        String before = commit();
        assertThat(gradedSince(before)).containsExactly(OPEN);

        Files.writeString(helper, "package gossipkit.exercise.rumour; class Diary { int day; }");
        assertThat(gradedSince(before)).containsExactly(FINISHED, OPEN);
    }

    @Test
    void workThatCannotBeGradedIsSkippedUntilItIsMended() throws IOException {
        String code = Files.readString(folder.source(FINISHED));
        Files.writeString(folder.source(FINISHED), "");
        String before = commit();
        assertThat(gradedSince(before)).containsExactly(OPEN);

        Files.writeString(folder.source(FINISHED), code);
        assertThat(gradedSince(before)).containsExactly(FINISHED, OPEN);
    }

    @Test
    void aPushThatAddsTheLabChangesIt() throws IOException {
        String code = Files.readString(folder.source(FINISHED));
        Files.delete(folder.source(FINISHED));
        String before = commit();
        Files.writeString(folder.source(FINISHED), code);

        assertThat(gradedSince(before)).containsExactly(FINISHED, OPEN);
        assertThat(notices).isEmpty();
    }

    @Test
    void withoutTheEarlierCommitEachLabIsGradedAndANoticeSaysWhy() {
        assertThat(gradedSince("1".repeat(40))).containsExactly(FINISHED, OPEN);
        assertThat(notices).singleElement().asString().contains("does not find the commit before this push");
    }

    private List<Lab> gradedSince(String before) {
        return new WorkflowLabs(folder.kit(), new Push(before, "main", "main"), notices::add)
                .among(List.of(FINISHED, OPEN), NOW);
    }

    private String commit() throws IOException {
        git("add", "--all");
        git("commit", "--message=Work");
        return git("rev-parse", "HEAD");
    }

    private String git(String... arguments) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("git", "-c", "user.name=Ada", "-c", "user.email=ada@example.org"));
        command.addAll(List.of(arguments));
        Program git = new Program(command).in(root);
        git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        git.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
        Program.Result result = git.run();
        assertThat(result.succeeded()).as("%s", command).isTrue();
        return result.output();
    }
}
