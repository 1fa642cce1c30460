package gossipkit.grading.instructor.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each update runs in a process of its own, which git kills together with itself. */
@Tag("ci")
@DisabledOnOs(OS.WINDOWS)
class FastForwardTest {
    private static final String KILL = "kill -9 $(cat .git/kit.pid) $PPID";

    @TempDir
    private Path folder;

    private Git git;
    private String before;
    private String after;

    /** The process that is killed. */
    static final class Update {
        private Update() {}

        public static void main(String[] commits) throws IOException {
            Files.writeString(
                    Path.of(".git/kit.pid"),
                    Long.toString(ProcessHandle.current().pid()));
            new FastForward(new Git(Path.of("").toAbsolutePath()), UsageError::new).run(commits[0], commits[1]);
        }
    }

    @BeforeEach
    void commitTwoVersions() throws IOException {
        Programs.require("git");
        git = new Git(folder);
        git.run("init", "--quiet");
        Stream.of("a.txt", "lib/old.jar", "m.txt", "notes.txt", "z.txt").forEach(name -> write(name, "old " + name));
        before = commit();
        Files.delete(folder.resolve("lib/old.jar"));
        Stream.of("a.txt", "lib/new.jar", "m.txt", "z.txt").forEach(name -> write(name, "new " + name));
        after = commit();
        git.run("reset", "--hard", before);
    }

    @Test
    void aKillBetweenTwoFilesIsUndone() throws IOException {
        killWhileWritingFiles();
        write("lib/new.jar", "new li");

        fastForward().recover();

        assertCleanAt(before);
        fastForward().run(before, after);
        assertCleanAt(after);
    }

    @Test
    void editsThatFollowTheKillStay() throws IOException {
        killWhileWritingFiles();
        List<String> edited = List.of("a.txt", "notes.txt", "z.txt");
        edited.forEach(name -> write(name, "mine"));

        fastForward().recover();

        assertThat(edited).allSatisfy(name -> assertThat(folder.resolve(name)).hasContent("mine"));
        assertThat(git.run("status", "--porcelain").lines()).hasSameSizeAs(edited);
    }

    @ParameterizedTest
    @ValueSource(strings = {"prepared", "committed"})
    void aKillWhileTheBranchMovesLeavesOneWholeVersion(String moment) throws IOException {
        Path hook = write(".git/hooks/reference-transaction", "#!/bin/sh\n[ $1 != " + moment + " ] || " + KILL + "\n");
        assertThat(hook.toFile().setExecutable(true)).isTrue();
        runUntilKilled();
        Files.delete(hook);

        fastForward().recover();

        assertCleanAt(moment.equals("prepared") ? before : after);
    }

    @Test
    void theLockOfAnotherGitStays() throws IOException {
        killWhileWritingFiles();
        Path lock = write(".git/index.lock", "");

        assertThatThrownBy(() -> fastForward().recover()).hasMessageContaining("another git has locked it");

        Files.delete(lock);
        fastForward().recover();
        assertCleanAt(before);
    }

    @Test
    void anIgnoredFileIsNotReplaced() {
        write(".git/info/exclude", "*.jar");
        Path mine = write("lib/new.jar", "mine");

        assertThatThrownBy(() -> fastForward().run(before, after)).hasMessageContaining("Move lib/new.jar");

        assertThat(mine).hasContent("mine");
    }

    private void killWhileWritingFiles() throws IOException {
        Path attributes = write(".git/info/attributes", "m.txt filter=kill");
        git.run("config", "filter.kill.smudge", KILL);
        runUntilKilled();
        Files.delete(attributes);
        assertThat(folder.resolve("lib/old.jar")).doesNotExist();
    }

    private void runUntilKilled() throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Program.Result killed = new Program(List.of(
                        java, "-cp", System.getProperty("java.class.path"), Update.class.getName(), before, after))
                .in(folder)
                .mergingErrors()
                .run();
        assertThat(killed.status()).as(killed.output()).isEqualTo(137);
    }

    private void assertCleanAt(String commit) throws IOException {
        assertThat(git.run("rev-parse", "HEAD")).isEqualTo(commit);
        assertThat(git.run("status", "--porcelain")).isEmpty();
        assertThat(CodeSources.filesIn(folder.resolve(".git")).keySet())
                .noneMatch(name -> name.endsWith(".lock") || name.startsWith("gossipkit"));
    }

    private FastForward fastForward() {
        return new FastForward(git, UsageError::new);
    }

    private String commit() {
        git.addAll(List.of());
        git.run("commit", "--quiet", "--message=A version");
        return git.run("rev-parse", "HEAD");
    }

    private Path write(String name, String text) {
        OutputFolder.writeFile(folder.resolve(name), text);
        return folder.resolve(name);
    }
}
