package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.instructor.classroom.table.Table;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The repositories are made by git itself. Each commit's source says what it scores. */
class ClonesTest {

    private static final String COURSE = "deadline: 2027-03-01 23:59 CET, late: {perDay: 10}";
    private static final String IN_TIME = "2027-03-01T14:59:59-08:00";
    private static final String LATE = "2027-03-01T23:00:00Z";

    @TempDir
    private Path folder;

    @Test
    void theLastCommitBeforeTheDeadlineOrTheExtensionCountsAlsoInALaterRun() throws Exception {
        for (String name : List.of("ann", "bob")) {
            commit(name, 60, IN_TIME);
            commit(name, 90, LATE);
        }
        git("ann", LATE, "gc", "-q");
        Path table = Files.writeString(folder.resolve("adjust.csv"), "name,until\nbob,2027-03-02\n");

        assertThat(mark(COURSE, "--at-deadline", "--adjust=" + table))
                .contains("check ann: graded commit " + git("ann", LATE, "rev-parse", "HEAD~")
                        + " of 2027-03-01 23:59:59 CET; later commits, which are not graded: 1")
                .doesNotContain("check bob");
        assertThat(marks()).containsExactly("60.0", "90.0");
        mark(COURSE);
        assertThat(marks()).containsExactly("60.0", "90.0");
    }

    @Test
    void otherwiseTheWorkingTreeIsGradedAtTheTimeOfTheLastCommit() throws Exception {
        commit("ann", 60, IN_TIME);
        commit("bob", 60, LATE);
        edit("bob", 90);
        mark(COURSE);

        assertThat(marks()).containsExactly("60.0", "80.0");
    }

    @Test
    void aCloneWithoutAUsableCommitIsListedWithTheCause() throws Exception {
        git("empty", LATE, "init");
        commit("late", 90, LATE);
        git(
                "shallow",
                LATE,
                "clone",
                "--depth=1",
                folder.resolve("in/late").toUri().toString(),
                ".");
        git("borrowed", LATE, "clone", "--shared", "../late", ".");
        write("linked/.git", "gitdir: ../late/.git");
        write("damaged/.git/HEAD", "?");

        assertThat(mark(COURSE, "--at-deadline").replace("UNREADABLE the repository ", ""))
                .contains(
                        "0 marks written",
                        "empty: is empty",
                        "late: has no commit before the deadline",
                        "shallow: is a shallow clone",
                        "borrowed: cannot be read",
                        "linked: has a link",
                        "damaged: cannot be read")
                .doesNotContain("on time");
    }

    @Test
    void twentyThousandCommitsAfterTheDeadlineAreAllowedButNoMore() throws Exception {
        commit("ann", 60, IN_TIME);
        addLateCommits("ann", 20_000);

        assertThat(mark(COURSE, "--at-deadline")).contains("later commits, which are not graded: 20000");
        assertThat(marks()).containsExactly("60.0");

        addLateCommits("ann", 1);

        assertThat(mark(COURSE, "--at-deadline")).contains("has more than 20000 commits after the deadline");
    }

    @Test
    void configurationAttributesAndSubmodulesMakeNoDifference() throws Exception {
        write("ann/.gitattributes", "*.java export-ignore filter=missing\n");
        commit("ann/library", 10, IN_TIME);
        commit("ann", 60, IN_TIME);
        write("ann/.git/config", "[this is no configuration");
        mark(COURSE, "--at-deadline");

        assertThat(marks()).containsExactly("60.0");
    }

    @Test
    void aRealTimeZoneIsNeededOnlyToDateCommits() throws Exception {
        commit("ann", 60, IN_TIME);

        assertThat(mark("deadline: 2027-03-01 23:59 AoE")).contains("1 mark written");
        for (String course : List.of("deadline: 2027-03-01 23:59 AoE", "deadline: 2027-03-01", "hints: 1")) {
            assertThatThrownBy(() -> mark(course, "--at-deadline"))
                    .hasMessageContaining("needs a deadline with a time zone");
        }
    }

    private String mark(String course, String... options) {
        return DownloadsTest.mark(CourseLabs.of("versions", course), folder.resolve("in"), options);
    }

    private Stream<String> marks() {
        return Table.cellsOf(folder.resolve("out/final.csv"), "learner", "final").stream()
                .map(row -> row.get(1));
    }

    private void write(String file, String text) {
        OutputFolder.writeFile(folder.resolve("in").resolve(file), text);
    }

    private void edit(String clone, int score) {
        write(
                clone + "/src/VersionedRegister.java",
                DownloadsTest.source("VersionedRegister", "int score = " + score + ";"));
    }

    private void commit(String clone, int score, String time) throws Exception {
        edit(clone, score);
        git(clone, time, "init");
        git(clone, time, "add", ".");
        git(clone, time, "commit", "-m", "Work");
    }

    private void addLateCommits(String clone, int count) throws Exception {
        String branch = git(clone, LATE, "symbolic-ref", "HEAD");
        String commit = "commit " + branch + "\ncommitter A <a@uni.example> "
                + Instant.parse(LATE).getEpochSecond() + " +0000\ndata 0\n";
        Path commits = Files.writeString(
                folder.resolve("commits"), commit + "from " + branch + "^0\n" + commit.repeat(count - 1));
        outputOf(gitCommand(clone, LATE, "fast-import").redirectInput(commits.toFile()));
    }

    private String git(String clone, String time, String... arguments) throws Exception {
        return outputOf(gitCommand(clone, time, arguments));
    }

    private ProcessBuilder gitCommand(String clone, String time, String... arguments) throws IOException {
        ProcessBuilder git = new ProcessBuilder(
                        "git", "-c", "user.name=A", "-c", "user.email=a@uni.example", "-c", "maintenance.auto=false")
                .directory(Files.createDirectories(folder.resolve("in").resolve(clone))
                        .toFile())
                .redirectErrorStream(true);
        git.command().addAll(List.of(arguments));
        git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        git.environment()
                .putAll(Map.of(
                        "GIT_COMMITTER_DATE",
                        time,
                        "GIT_CONFIG_GLOBAL",
                        folder.resolve("none").toString()));
        return git;
    }

    private static String outputOf(ProcessBuilder git) throws Exception {
        Process process = git.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.strip();
    }
}
