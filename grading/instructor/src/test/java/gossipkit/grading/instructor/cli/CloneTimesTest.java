package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.lab.CourseLabs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When the code of a clone counts as handed in, if only its commits tell. */
@Tag("ci")
class CloneTimesTest extends ClonesFixture {

    @Test
    void aLateEditOfTheBonusCostsNothing() throws Exception {
        write("ann/GossipProtocol.java", DownloadsTest.source("GossipProtocol", "int score = 90;"));
        commitAll("ann", IN_TIME);
        write("ann/AdvancedGossipProtocol.java", DownloadsTest.source("AdvancedGossipProtocol", "Helper helper;"));
        write("ann/Helper.java", DownloadsTest.source("Helper", ""));
        commitAll("ann", LATE);

        assertThat(DownloadsTest.mark(CourseLabs.of("swim", COURSE), folder.resolve("in")))
                .contains("no notices", "commits compared: 0.");
        assertThat(marks()).containsExactly("90.0");
    }

    @Test
    void uncommittedCodeHasTheTimeOfTheLastCommit() throws Exception {
        commit("ann", 60, IN_TIME);
        commit("bob", 60, LATE);
        edit("bob", 90);

        assertThat(mark(COURSE)).contains("check bob: no commit has the code").doesNotContain("check ann");
        assertThat(marks()).containsExactly("60.0", "80.0");
    }

    @Test
    void aDeadlineForClonesNeedsARealTimeZoneUnlessFewFoldersHaveARepository() throws Exception {
        commit("ann", 60, IN_TIME);
        assertThatThrownBy(() -> mark("deadline: 2027-03-01"))
                .hasMessageContaining("needs a deadline with a time zone");
        edit("bob", 70);
        edit("cy", 80);

        assertThat(mark("deadline: 2027-03-01 23:59 AoE")).contains("no mark for ann", "has no time zone");
        assertThat(marks()).containsExactly("", "70.0", "80.0");
        mark("deadline: 2027-03-01 23:59 AoE", adjust("name,days\nann,0\n"));
        assertThat(marks()).containsExactly("60.0", "70.0", "80.0");
        for (String course : List.of("deadline: 2027-03-01 23:59 AoE", "deadline: 2027-03-01", "hints: 1")) {
            assertThatThrownBy(() -> mark(course, "--at-deadline"))
                    .hasMessageContaining("needs a deadline with a time zone");
        }
    }

    @Test
    void codeIsAsOldAsTheEarliestCommitThatHasIt() throws Exception {
        commit("ann", 60, IN_TIME);
        write("ann/src/NextLab.java", "class NextLab {}");
        write(
                "ann/src/VersionedRegister.java",
                DownloadsTest.source("VersionedRegister", "int score = 60; // Good.\r\n"));
        commitAll("ann", LATER);
        commit("bob", 60, LATE);
        commit("bob", 90, LATER);
        commit("bob", 60, LATER);

        assertThat(mark(COURSE)).doesNotContain("check ");
        assertThat(marks()).containsExactly("60.0", "50.0");
    }

    @Test
    @Tag("weekly")
    void restoredCodeKeepsItsTimeOnEachDayThatCostsEverything() throws Exception {
        for (String name : List.of("ann", "bob")) {
            commit(name, 90, EARLY);
            commit(name, 40, IN_TIME);
            commit(name, 50, LATE);
            commit(name, 90, LATER);
        }
        commit("bob", 100, "2027-03-05T10:00:00Z");

        mark(COURSE.replace("perDay: 10", "perDay: 100"));
        assertThat(marks()).containsExactly("90.0", "90.0");
        mark(COURSE.replace("perDay: 10", "perDay: 100, maxDays: 2"));
        assertThat(marks()).containsExactly("40.0", "40.0");
    }

    @Test
    @Tag("weekly")
    void monthsOfNewCodeOnDaysThatCostEverythingCostNoMark() throws Exception {
        commit("ann", 60, IN_TIME);
        for (int day = 0; day < 110; day++) {
            write(
                    "ann/src/VersionedRegister.java",
                    DownloadsTest.source("VersionedRegister", "int day = " + day + ";"));
            commitAll("ann", Instant.parse(LATE).plus(Duration.ofDays(day)).toString());
        }

        assertThat(mark(COURSE.replace("perDay: 10", "perDay: 100"))).contains("no notices");
        assertThat(marks()).containsExactly("60.0");
    }

    @Test
    void aLateChangeOfAHelperIsLateAndOneOfTestsOnlyIfTheyAreGraded() throws Exception {
        write("ann/VersionedRegister.java", DownloadsTest.source("VersionedRegister", "Part part;"));
        commitAll("ann", IN_TIME);
        write("ann/Part.java", DownloadsTest.source("Part", "int score = 90;"));
        commitAll("ann", LATE);
        write("ann/MyTest.java", DownloadsTest.source("MyTest", "@org.junit.jupiter.api.Test void test() {}"));
        commitAll("ann", LATER);
        String mild = COURSE.replace("perDay: 10", "perDay: 1");

        assertThat(mark(mild)).contains("1 day late", "commits compared: 1.");
        assertThat(mark(mild + ", parts: {code: 10, tests: 90}")).contains("commits compared: 2.");
    }

    @Test
    void aCommitIsNeverOlderThanItsParent() throws Exception {
        commit("ann", 60, LATE);
        commit("ann", 90, EARLY);

        assertThat(mark(COURSE)).contains("it follows a later commit", "Without it, the mark is 80.0");
        assertThat(marks()).containsExactly("");
        mark(COURSE, adjust("name,commit\nann," + head("ann")));
        assertThat(marks()).containsExactly("80.0");
    }

    @Test
    void workThatARebaseHasMadeLateLeavesNoMarkUntilItsCommitIsNamed() throws Exception {
        workOnABranch("ann");
        git("ann", LATE, "rebase", "--force-rebase", "HEAD", "work");

        assertThat(mark(COURSE))
                .contains("of 2027-03-02 00:00 CET, first written on 2027-03-01 23:59:59 CET")
                .contains(
                        "Without it, the mark is 80.0",
                        "and 0 as days to accept the earlier date (other mark: 90.0) (rule 16)");
        assertThat(marks()).containsExactly("");
        mark(COURSE, adjust("name,commit\nann," + head("ann")));
        assertThat(marks()).containsExactly("80.0");
        assertThat(mark(COURSE, adjust("name,days,commit\nann,0," + head("ann"))))
                .contains("no notices");
        assertThat(marks()).containsExactly("90.0");
    }

    @Test
    @Tag("weekly")
    void punctualWorkThatALateRebaseWouldLoseLeavesNoMarkUntilItIsAccepted() throws Exception {
        workOnABranch("ann");
        write("ann/README.md", "A partner's late note");
        commitAll("ann", LATE);
        git("ann", LATER, "rebase", "HEAD", "work");
        commit("bob", 90, EARLY);
        commit("bob", 60, IN_TIME);
        git("bob", LATER, "rebase", "--force-rebase", "HEAD~");

        assertThat(mark(STRICT))
                .contains("no mark for ann", "first written on 2027-03-01 23:59:59 CET")
                .contains("Without it, the mark is 10.0", "(rule 16)");
        assertThat(marks()).containsExactly("", "90.0");
        assertThat(mark(STRICT, adjust("name,until\nann,2027-03-04 11:00\n"))).contains("no notices");
        assertThat(marks()).containsExactly("90.0", "90.0");

        commit("ann", 40, "2027-03-05T10:00:00Z");
        assertThat(mark(STRICT, adjust("name,days\nann,1\n"))).contains("no mark for ann", "first written on");
    }

    @Test
    @Tag("weekly")
    void aPartnersDaysSettleNoRebaseForTheOther() throws Exception {
        workOnABranch("otters");
        git("otters", LATER, "rebase", "--force-rebase", "HEAD", "work");
        String team = groups("name,group\nann,otters\nbob,otters\n");

        assertThat(mark(STRICT, roster("Name\nann\nbob\n"), team, adjust("name,days\nann,0\n")))
                .contains("no mark for bob", "(rule 16)");
        assertThat(marks()).containsExactly("90.0", "");
    }

    @Test
    @Tag("weekly")
    void aLateDayEndsByTheClockWhenTheClocksChange() throws Exception {
        commit("ann", 90, "2027-03-28T23:59:00+02:00");
        commit("bob", 90, "2027-03-29T00:00:00+02:00");
        mark(COURSE.replace("03-01", "03-27"));

        assertThat(marks()).containsExactly("80.0", "70.0");
    }
}
