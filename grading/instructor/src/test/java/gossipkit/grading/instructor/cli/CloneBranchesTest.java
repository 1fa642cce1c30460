package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Work on other branches, merges and forced pushes, in clones that the instructor has made. */
@Tag("ci")
class CloneBranchesTest extends ClonesFixture {

    @Test
    void aBranchThatIsMergedLaterCountsIfOnlyItHadChangedTheCode() throws Exception {
        String work = workOnABranch("ann");
        write("ann/README.md", "names");
        commitAll("ann", IN_TIME);
        git("ann", LATE, "merge", "--no-edit", "work");
        mark(COURSE);
        assertThat(marks()).containsExactly("90.0");

        assertThat(mark(COURSE, "--at-deadline")).doesNotContain("commit ");
        commit("ann", 95, LATER);
        mark(COURSE, "--at-deadline");
        assertThat(noteOn("ann")).startsWith("graded commit " + work);
        assertThat(marks()).containsExactly("90.0");
    }

    @Test
    void ifBothBranchesHadChangedTheCodeTheBetterCounts() throws Exception {
        workOnABranch("ann");
        commit("ann", 60, EARLY);
        git("ann", LATE, "merge", "--no-edit", "-Xtheirs", "work");

        assertThat(mark(COURSE, "--at-deadline")).contains("no notices");
        assertThat(marks()).containsExactly("90.0");
    }

    @Test
    void codeThatFirstAppearsInALateMergeIsLateAndListed() throws Exception {
        workOnABranch("ann");
        commit("ann", 60, EARLY);
        git("ann", LATE, "merge", "--no-commit", "-Xtheirs", "work");
        commit("ann", 98, LATE);

        assertThat(mark(COURSE)).contains("check ann: late code first appears in a merge", "(other mark: 98.0)");
        assertThat(marks()).containsExactly("90.0");
    }

    @Test
    @Tag("weekly")
    void aNewerHandoutThatIsPulledLaterChangesNothing() throws Exception {
        workOnABranch("ann");
        write("ann/NextLab.java", "class NextLab {}");
        commitAll("ann", IN_TIME);
        git("ann", LATE, "checkout", "work");
        git("ann", LATE, "merge", "--no-edit", "-");

        assertThat(mark(COURSE, "--at-deadline")).doesNotContain("check ");
        assertThat(marks()).containsExactly("90.0");
    }

    @Test
    void newerWorkOnAnotherBranchIsListedUntilItIsCheckedOut() throws Exception {
        String work = workOnABranch("ann");
        git("ann", LATE, "pack-refs", "--all");

        assertThat(mark("hints: 1")).contains(work, "is on the branch work");
        assertThat(mark(COURSE, "--at-deadline")).contains(work, "is on the branch work");
        git("ann", LATER, "checkout", work);
        assertThat(mark(COURSE)).doesNotContain("not graded");
        assertThat(marks()).containsExactly("90.0");
    }

    @Test
    @Tag("weekly")
    void aStaleBranchIsNotListedEvenIfOtherFilesChangeThere() throws Exception {
        commit("ann", 10, EARLY);
        git("ann", EARLY, "checkout", "-b", "stale");
        commit("ann", 30, EARLY);
        write("ann/NextLab.java", "class NextLab {}");
        commitAll("ann", IN_TIME);
        git("ann", EARLY, "checkout", "-");
        commit("ann", 60, "2027-02-25T10:00:00Z");

        assertThat(mark(COURSE) + mark(COURSE, "--at-deadline")).doesNotContain("commit ");
    }

    @Test
    void aForcedPushIsListedBeforeAndAfterItIsCheckedOut() throws Exception {
        commit("../server", 60, IN_TIME);
        git("ann", IN_TIME, "init");
        git("ann", IN_TIME, "pull", "../../server");
        String punctual = git("ann", LATE, "rev-parse", "HEAD");
        edit("../server", 80);
        git("../server", LATE, "commit", "-a", "--amend", "--no-edit", "--reset-author");
        git("ann", LATE, "fetch", "../../server");

        assertThat(mark(COURSE)).contains("is fetched, but not checked out");
        git("ann", LATE, "reset", "--hard", "FETCH_HEAD");
        assertThat(mark(COURSE.replace("10", "30"))).containsPattern(punctual + ".* as after a forced push");
        git("ann", LATE, "checkout", punctual);
        assertThat(mark(COURSE)).doesNotContain("commit ");
        assertThat(marks()).containsExactly("60.0");
    }

    @Test
    void aLateSquashMergeIsListedWithOrWithoutItsBranch() throws Exception {
        workOnABranch("ann");
        git("ann", LATE, "merge", "--squash", "work");
        git("ann", LATE, "commit", "--no-edit");

        assertThat(mark(COURSE)).contains("1 notice", "it is on the branch work");
        git("ann", LATE, "branch", "-D", "work");
        assertThat(mark(COURSE)).contains("first appears in a squash merge");
        assertThat(mark(COURSE, adjust("name,until\nann,2027-03-02 00:00\n"))).doesNotContain("commit ");
        assertThat(marks()).containsExactly("90.0");
    }

    @Test
    @Tag("weekly")
    void tooManyBranchesCostNoMark() throws Exception {
        commit("ann", 60, IN_TIME);
        StringBuilder fetched = new StringBuilder();
        for (int id = 0; id <= 20_000; id++) {
            fetched.append("%040x\n".formatted(id));
        }
        write("ann/.git/FETCH_HEAD", fetched.toString());

        assertThat(mark(COURSE, "--at-deadline")).contains("too many branches");
        assertThat(marks()).containsExactly("60.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"is on the branch", "as after a rebase", "squash merge"})
    @Tag("weekly")
    void aNoticesAdviceSettlesItAndTheNextWeekStillWorks(String finding) throws Exception {
        hideWorkWorth90("../ann", finding);
        cloneAnew("ann");
        Matcher advice = Pattern.compile("ann: (?=.*" + finding
                        + ").*?commit (\\p{XDigit}{40}).* as commit in --adjust(, and 0 as days)?")
                .matcher(mark(COURSE));
        assertThat(advice.find()).isTrue();

        String row = advice.group(1) + (advice.group(2) == null ? "," : ",0");
        assertThat(mark(COURSE, adjust("name,commit,days\nann," + row))).contains("no notices");
        assertThat(marks()).containsExactly("90.0");

        commit("../ann", 96, "2027-03-08T10:00:00Z");
        git("ann", LATER, "pull");
        assertThat(markAfterForgetting("adjust", COURSE.replace("03-01", "03-08")))
                .contains("no notices");
        assertThat(marks()).containsExactly("96.0");
    }

    private void hideWorkWorth90(String repository, String finding) throws Exception {
        workOnABranch(repository);
        switch (finding) {
            case "is on the branch" -> commit(repository, 20, EARLY);
            case "as after a rebase" -> git(repository, LATE, "rebase", "--force-rebase", "HEAD", "work");
            default -> {
                git(repository, LATE, "merge", "--squash", "work");
                git(repository, LATE, "commit", "--no-edit");
                git(repository, LATE, "branch", "-D", "work");
            }
        }
    }
}
