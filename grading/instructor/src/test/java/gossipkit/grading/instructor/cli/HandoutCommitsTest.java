package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The instructor's commits never count, and an update of the handout costs no work. */
@Tag("ci")
class HandoutCommitsTest extends ClonesFixture {

    @Test
    void theCodeThatTheKitHandedOutCountsAsZeroEvenIfItIsNotTodaysStarter() throws Exception {
        handOut("ann");

        assertThat(mark(STRICT)).contains("no notices", "the untouched starter, which counts as 0");
        assertThat(marks()).containsExactly("0.0");
    }

    @Test
    @Tag("weekly")
    void aCherryPickedAnswerLeavesNoMark() throws Exception {
        handOut("ann");
        commit("../handout", 100, EARLY);
        git("ann", IN_TIME, "fetch");
        git("ann", IN_TIME, "cherry-pick", "FETCH_HEAD");
        knowHandout("../handout");

        assertThat(mark(COURSE)).contains("a copy of one of your commits", "(rule 11)");
        assertThat(marks()).containsExactly("");
    }

    @Test
    @Tag("weekly")
    void lateWorkBeforeAnUpdateIsTheLearners() throws Exception {
        handOut("ann", "bob");
        commit("ann", 60, IN_TIME);
        commit("ann", 90, LATE);
        commitAsKit("ann");

        assertThat(mark(COURSE)).contains("no notices");
        assertThat(marks()).containsExactly("80.0", "0.0");
        mark(COURSE, "--at-deadline", adjust("name,until\nann,2027-03-09\n"));
        assertThat(marks()).containsExactly("90.0", "0.0");
    }

    @Test
    @Tag("weekly")
    void aPartnersLateCommitOnTopOfPunctualWorkCountsDespiteAnUpdate() throws Exception {
        handOut("../ann");
        commit("../ann", 60, IN_TIME);
        commitAs("B <b@uni.example>", "../ann", 100, LATE);
        update("../ann");
        cloneAnew("ann");

        assertThat(mark(COURSE)).contains("no notices");
        assertThat(marks()).containsExactly("90.0");
    }

    @Test
    @Tag("weekly")
    void updatesInRepositoriesFromATemplateKeepWorkUnderANickname() throws Exception {
        for (String name : List.of("ann", "bob")) {
            commit("../" + name, 10, EARLY);
            commitAs("moonfish <me@home.example>", "../" + name, 90, name.equals("ann") ? IN_TIME : LATER);
            update("../" + name);
            cloneAnew(name);
        }

        assertThat(mark(COURSE, adjust("name,until\nbob,2027-03-09\n"))).contains("no notices");
        assertThat(marks()).containsExactly("90.0", "90.0");
    }

    @Test
    @Tag("weekly")
    void anAnswerInTheHandoutOfOneSectionEarnsNothing() throws Exception {
        handOut("../section");
        commit("../section", 100, LATE);
        update("../section");
        update("../handout");
        git("ann", LATER, "clone", "../../section", ".");
        git("bob", LATER, "clone", "../../handout", ".");
        knowHandout("../handout", "../section");

        assertThat(mark(COURSE)).contains("no notices");
        assertThat(marks()).containsExactly("0.0", "0.0");
    }

    @Test
    @Tag("weekly")
    void aPublishedAnswerIsNobodysHandIn() throws Exception {
        publishAnswerTo("ann", "bob", "cy", "dag");
        knowHandout("../handout");
        String[] own = {"0.0", "60.0", "100.0", "0.0"};

        assertThat(mark(COURSE)).contains("no notices");
        assertThat(marks()).containsExactly(own);
        assertThat(mark(COURSE, "--at-deadline")).doesNotContain("not graded");
        assertThat(marks()).containsExactly(own);
        mark(COURSE, adjust("name,until,days\nann,2027-03-09,\nbob,,0\n"));
        assertThat(marks()).containsExactly(own);
    }

    @Test
    void anAnswerFromAnUnknownHandoutLeavesNoMarkWhereItWouldWinWithOneNoticeForAll() throws Exception {
        publishAnswerTo("ann", "bob", "cy", "dag");

        assertThat(mark(COURSE))
                .contains("1 notice", "no mark for 3 learners", "(ann; bob; dag)", "give collect --handout");
        assertThat(marks()).containsExactly("", "", "100.0", "");
        mark(COURSE.replace("10", "50"));
        assertThat(marks()).containsExactly("", "60.0", "100.0", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--at-deadline", "--late-cost=10"})
    @Tag("weekly")
    void anAnswerThatWasPublishedInTimeEarnsNothing(String option) throws Exception {
        handOut("ann", "bob", "cy", "dag");
        commit("ann", 90, IN_TIME);
        commitAsKit("ann");
        commit("../handout", 100, IN_TIME);
        commitAsKit("../handout");
        git("bob", LATER, "pull");
        git("cy", LATER, "pull");

        assertThat(mark(COURSE, option)).contains("1 notice", "no mark for 2 learners", "(bob; cy)");
        assertThat(marks()).containsExactly("90.0", "", "", "0.0");
        knowHandout("../handout");
        assertThat(mark(COURSE)).contains("no notices");
        assertThat(marks()).containsExactly("90.0", "0.0", "0.0", "0.0");
    }

    @Test
    void anAnswerInOneCloneCostsNoLateWorkBeforeIt() throws Exception {
        commit("ann", 10, EARLY);
        commit("ann", 100, LATE);
        commit("ann", 98, LATER);
        update("ann");
        mark(COURSE);

        assertThat(marks()).containsExactly("90.0");
    }

    @Test
    @Tag("weekly")
    void anAnswerThatOneLearnerPullsWithAnUpdateCostsNoPunctualWork() throws Exception {
        handOut("ann");
        commit("ann", 100, IN_TIME);
        commit("../handout", 98, LATER);
        update("../handout");
        git("ann", LATER, "pull", "--no-rebase", "--no-edit", "-Xtheirs");

        assertThat(mark(COURSE)).contains("no notices");
        assertThat(marks()).containsExactly("100.0");
    }

    @Test
    @Tag("weekly")
    void anAnswerThatWasPulledOnALateDayEarnsNothingWithoutAnUpdateToo() throws Exception {
        List<String> names = List.of("ann", "bob");
        handOut(names.toArray(String[]::new));
        commit("../handout", 100, LATE);
        for (String name : names) {
            git(name, LATER, "pull");
        }
        knowHandout("../handout");

        assertThat(mark(COURSE)).contains("no notices");
        assertThat(marks()).containsExactly("0.0", "0.0");
    }

    @Test
    @Tag("weekly")
    void anAnswerThatWasWrittenEarlyAndMergedLateEarnsNothing() throws Exception {
        List<String> names = List.of("ann", "bob");
        handOut(names.toArray(String[]::new));
        commit("ann", 60, IN_TIME);
        git("../handout", EARLY, "checkout", "-b", "solution");
        commit("../handout", 50, EARLY);
        commit("../handout", 100, EARLY);
        git("../handout", LATER, "checkout", "-");
        git("../handout", LATER, "merge", "--no-ff", "--no-edit", "solution");
        for (String name : names) {
            git(name, LATER, "pull", "--no-rebase", "--no-edit", "-Xtheirs");
        }
        knowHandout("../handout");

        assertThat(mark(STRICT)).contains("no notices");
        assertThat(marks()).containsExactly("60.0", "0.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {IN_TIME, LATE})
    void anAnswerThatOneLearnerMergesOverTheirWorkLeavesThatWork(String time) throws Exception {
        handOut("ann");
        commit("ann", 60, EARLY);
        String own = head("ann");
        commit("../handout", 100, time);
        git("ann", time, "pull", "--no-rebase", "--no-edit", "-Xtheirs");
        knowHandout("../handout");

        assertThat(mark(COURSE)).contains("no notices", "your handout, whose commits never count");
        assertThat(marks()).containsExactly("60.0");
        assertThat(noteOn("ann")).contains(own).doesNotContain("too late");
    }

    @Test
    void anOlderStarterThatTheInstructorCommittedCountsAsZero() throws Exception {
        commit("../handout", 30, EARLY);
        git("ann", EARLY, "clone", "../../handout", ".");
        git("bob", EARLY, "clone", "../../handout", ".");
        commit("bob", 20, IN_TIME);
        knowHandout("../handout");

        assertThat(mark(COURSE)).contains("no notices");
        assertThat(marks()).containsExactly("0.0", "20.0");
    }

    @Test
    void aLearnerWhoseCommitIsInTheHandoutGetsNoSilentZero() throws Exception {
        handOut("ann", "bob");
        commit("ann", 90, IN_TIME);
        git("../handout", LATE, "pull", urlOf("ann"));
        knowHandout("../handout");

        assertThat(mark(COURSE)).containsPattern("no mark for ann: .*wrote commits in the handout");
        assertThat(marks()).containsExactly("", "0.0");
        mark(COURSE, adjust("name,commit\nann," + head("ann")));
        assertThat(marks()).containsExactly("90.0", "0.0");
    }

    /** Bob and Cy have punctual work of their own, which the answer overwrites. */
    private void publishAnswerTo(String... clones) throws Exception {
        handOut(clones);
        commit("bob", 60, IN_TIME);
        commit("cy", 100, IN_TIME);
        commit("../handout", 100, LATE);
        commitAsKit("../handout");
        for (String name : clones) {
            git(name, LATER, "pull", "--no-rebase", "--no-edit", "-Xtheirs");
        }
    }
}
