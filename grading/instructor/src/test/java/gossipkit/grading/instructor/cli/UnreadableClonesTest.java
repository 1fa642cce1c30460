package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clones that are damaged, incomplete or too large. */
@Tag("ci")
class UnreadableClonesTest extends ClonesFixture {

    @Test
    void aCloneWithoutAUsableCommitIsListedWithTheCause() throws Exception {
        git("empty", LATE, "init");
        commit("late", 90, LATE);
        git("shallow", LATE, "clone", "--depth=1", urlOf("late"), ".");
        git("borrowed", LATE, "clone", "--shared", "../late", ".");
        write("linked/.git", "gitdir: ../late/.git");
        write("damaged/.git/HEAD", "?");

        assertThat(mark(COURSE, "--at-deadline").replace("UNREADABLE the repository ", ""))
                .contains(
                        "0 marks written",
                        "empty: is empty",
                        "late: no commit in time has any work",
                        "shallow: is a shallow clone",
                        "borrowed: is a shared clone",
                        "linked: has a link",
                        "damaged: cannot be read")
                .doesNotContain("on time");
    }

    @Test
    @Tag("weekly")
    void aCloneWithoutAWorkingTreeIsReadAndALateShallowOneIsListed() throws Exception {
        for (String name : List.of("ann", "../bob", "../cy")) {
            commit(name, 60, IN_TIME);
            commit(name, 90, LATE);
        }
        git("bob.git", LATE, "clone", "--bare", "../../bob", ".");
        git("cy", LATE, "clone", "--no-checkout", "../../cy", ".");
        git("dag", LATE, "clone", "--depth=1", urlOf("ann"), ".");
        git("eve.git", LATE, "init", "--bare");

        assertThat(mark(COURSE)).containsPattern("no mark for dag: .*is a shallow clone");
        assertThat(marks()).containsExactly("80.0", "80.0", "80.0", "", "");
        mark(COURSE, "--at-deadline");
        assertThat(marks()).containsExactly("60.0", "60.0", "60.0", "", "");
    }

    @Test
    void aWorkingTreeWithADamagedHistoryGetsNoMarkUntilItsDaysAreEntered() throws Exception {
        edit("ann", 60);
        write("ann/.git/HEAD", "?");

        assertThat(mark(COURSE)).contains("no mark for ann", "cannot be read");
        mark(COURSE, adjust("name,days\nann,1\n"));
        assertThat(marks()).containsExactly("50.0");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aLinkToAnotherLearnersCloneGetsNoMark() throws Exception {
        commit("ann", 60, IN_TIME);
        Files.createSymbolicLink(folder.resolve("in/bob"), folder.resolve("in/ann"));

        mark(COURSE, "--at-deadline");

        assertThat(marks()).containsExactly("60.0", "");
    }

    @ParameterizedTest
    @CsvSource({"lib/tool.jar, 1 mark written", "src/Part.java, UNREADABLE the repository cannot be read"})
    void damageCountsOnlyInAFileThatTheGradeReads(String file, String result) throws Exception {
        write("ann/" + file, Arrays.toString(new Random(1).ints(5_000).toArray()));
        commit("ann", 60, IN_TIME);
        String id = git("ann", LATE, "rev-parse", "HEAD:" + file);
        Path blob = folder.resolve("in/ann/.git/objects/" + id.substring(0, 2) + "/" + id.substring(2));
        assertThat(blob.toFile().setWritable(true)).isTrue();
        Files.write(blob, Arrays.copyOf(Files.readAllBytes(blob), 10_000));

        assertThat(mark(COURSE, "--at-deadline")).contains(result);
    }

    @ParameterizedTest
    @CsvSource({
        "--filter=blob:none, blobless",
        "--filter=tree:0, treeless",
        "--shared, shared clone",
        "--depth=1, shallow"
    })
    @Tag("weekly")
    void theAdvisedCommandsMendAnIncompleteCloneForGood(String option, String cause) throws Exception {
        commit("../ann", 60, IN_TIME);
        commit("../ann", 70, LATE);
        git("../ann", LATE, "config", "uploadpack.allowFilter", "true");
        git("ann", LATE, "clone", option, option.equals("--shared") ? "../../ann" : urlOf("../ann"), ".");
        String screen = mark(COURSE, "--at-deadline");
        assertThat(screen).contains(cause);

        Matcher advice = Pattern.compile("(?:run|then) (git|delete) (.+?)(?: in it| \\(rule)")
                .matcher(screen);
        while (advice.find()) {
            if (advice.group(1).equals("git")) {
                git("ann", LATE, advice.group(2).split(" "));
            } else {
                Files.delete(folder.resolve("in/ann/.git").resolve(advice.group(2)));
            }
        }
        mark(COURSE);
        assertThat(marks()).containsExactly("60.0");

        commit("../ann", 80, LATER);
        commit("../ann", 90, "2027-03-10T10:00:00Z");
        git("ann", LATER, "pull");
        mark(COURSE.replace("03-01", "03-08"));
        assertThat(marks()).containsExactly("80.0");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aSocketInTheGitFolderIsNoFault() throws Exception {
        commit("ann", 60, IN_TIME);
        try (ServerSocketChannel monitor = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            monitor.bind(UnixDomainSocketAddress.of(folder.resolve("in/ann/.git/ipc")));

            assertThat(mark(COURSE)).contains("no notices");
            assertThat(mark(COURSE, "--at-deadline")).contains("no notices");
        }
    }

    @Test
    @Tag("weekly")
    void twentyThousandCommitsAfterTheDeadlineAreAllowedButNoMore() throws Exception {
        commit("ann", 60, IN_TIME);
        commit("ann", 70, LATE);
        addLateCommits("ann", 19_999);

        mark(COURSE, "--at-deadline");
        assertThat(marks()).containsExactly("60.0");

        addLateCommits("ann", 1);

        assertThat(mark(COURSE, "--at-deadline")).contains("has more than 20000 commits after the deadline");
    }

    private void addLateCommits(String clone, int count) throws Exception {
        String branch = git(clone, LATE, "symbolic-ref", "HEAD");
        String commit = "commit " + branch + "\ncommitter A <a@uni.example> "
                + Instant.parse(LATE).getEpochSecond() + " +0000\ndata 0\n";
        gitWithInput(clone, commit + "from " + branch + "^0\n" + commit.repeat(count - 1), "fast-import");
    }
}
