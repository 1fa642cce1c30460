package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.instructor.collect.TimedCollect;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real {@code collect}, followed by a batch. The server is the folder beside the submissions. */
@Tag("ci")
class CollectedClonesTest extends ClonesFixture {

    private static final String ROSTER = "Name,Login\nAnn Berg,ann\n";
    private static final String FIRST_LOOK = "2027-03-01T23:05:00Z";

    @BeforeEach
    void workInTime() throws Exception {
        roster(ROSTER);
        handOut("../ann");
        commit("../ann", 60, EARLY);
    }

    @Test
    void aForgedDateOrALatePushCostsTheDaysUpToTheLastLookThatLackedIt() throws Exception {
        collectAt(FIRST_LOOK);
        commit("../ann", 100, IN_TIME);
        collectAt(LATER);

        assertThat(mark(STRICT, roster(ROSTER))).contains("no notices");
        assertThat(marks()).containsExactly("60.0");
        assertThat(noteOn("ann")).endsWith("your later code came too late to count");
        assertThat(mark(COURSE)).contains("no notices");
        assertThat(marks()).containsExactly("90.0");
        assertThat(noteOn("ann"))
                .contains("(dated 2027-03-01 23:59:59 CET, but not yet in the repository at 2027-03-02 00:05 CET)");
    }

    @Test
    @Tag("weekly")
    void aClockThatIsAheadCostsNothingIfALookHadTheCommit() throws Exception {
        commit("../ann", 90, LATER);
        collectAt(IN_TIME);
        collectAt(FIRST_LOOK);

        assertThat(mark(STRICT, roster(ROSTER))).contains("no notices");
        assertThat(marks()).containsExactly("90.0");
        assertThat(noteOn("ann")).contains("but already in the repository at 2027-03-01 23:59:59 CET");
    }

    @ParameterizedTest
    @ValueSource(strings = {STRICT, COURSE})
    void aLateRebaseAndForcedPushCostNothing(String course) throws Exception {
        commit("../ann", 90, IN_TIME);
        String punctual = head("../ann");
        collectAt(FIRST_LOOK);
        git("../ann", LATER, "rebase", "--force-rebase", "HEAD~2");
        collectAt(LATER);

        assertThat(mark(course, roster(ROSTER))).contains("no notices");
        assertThat(marks()).containsExactly("90.0");
        assertThat(noteOn("ann")).contains(punctual).doesNotContain("too late");
    }

    @Test
    @Tag("weekly")
    void anAmendmentWithNewCodeIsSimplyLate() throws Exception {
        collectAt(FIRST_LOOK);
        edit("../ann", 100);
        git("../ann", "2027-03-02T10:00:00Z", "commit", "-a", "--amend", "--no-edit");
        collectAt(LATER);

        assertThat(mark(COURSE, roster(ROSTER))).contains("no notices");
        assertThat(marks()).containsExactly("90.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {STRICT, COURSE})
    @Tag("weekly")
    void aBranchThatWasSeenInTimeAndSquashedLateIsInTime(String course) throws Exception {
        git("../ann", IN_TIME, "checkout", "-b", "work");
        commit("../ann", 90, IN_TIME);
        git("../ann", IN_TIME, "checkout", "-");
        collectAt(FIRST_LOOK);
        git("../ann", LATER, "merge", "--squash", "work");
        git("../ann", LATER, "commit", "--no-edit");
        git("../ann", LATER, "branch", "-D", "work");
        collectAt(LATER);

        assertThat(mark(course, roster(ROSTER))).contains("no notices");
        assertThat(marks()).containsExactly("90.0");
        assertThat(noteOn("ann")).doesNotContain("too late");
    }

    @Test
    void aFailedFetchLeavesNoMarkOnlyIfLaterWorkCouldCount() throws Exception {
        collectAt(FIRST_LOOK);
        Files.move(pathOf("../ann"), pathOf("../away"));
        collectAt(LATER);

        assertThat(mark(STRICT, roster(ROSTER))).contains("no notices");
        assertThat(marks()).containsExactly("60.0");
        assertThat(mark(COURSE))
                .contains("collect could not fetch the repository at 2027-03-04 11:00 CET", "(rule 12)");
        assertThat(marks()).containsExactly("");

        Files.move(pathOf("../away"), pathOf("../ann"));
        collectAt(LATER);
        assertThat(mark(COURSE)).contains("no notices");
        assertThat(marks()).containsExactly("60.0");
    }

    @Test
    @Tag("weekly")
    void aLastLookBeforeTheDeadlineLeavesNoMarkInPlaceOfZero() throws Exception {
        String roster = roster(ROSTER + "Bob Ek,bob\n");
        handOutTo("../bob");
        collectAt(IN_TIME);

        assertThat(mark(COURSE, roster))
                .contains("last look of collect: 2027-03-01 23:59:59 CET, before the deadline")
                .containsPattern("no mark for Bob Ek: .*was before the due time");
        assertThat(marks()).containsExactly("60.0", "");
        collectAt(FIRST_LOOK);
        assertThat(mark(COURSE)).contains("no notices");
        assertThat(marks()).containsExactly("60.0", "0.0");
    }

    @Test
    void aPublishedAnswerEarnsNothing() throws Exception {
        commit("../handout", 100, IN_TIME);
        git("../ann", IN_TIME, "pull", "--no-rebase", "--no-edit", "-Xtheirs");
        collectAt(FIRST_LOOK);

        assertThat(mark(COURSE, roster(ROSTER))).contains("no notices");
        assertThat(marks()).containsExactly("60.0");
        assertThat(noteOn("ann")).contains("the last one in time without the handout's later code");
    }

    @Test
    @Tag("weekly")
    void aNamedCommitOrTagOutlivesAForcedPush() throws Exception {
        String removed = head("../ann");
        git("../ann", EARLY, "tag", "-a", "-m", "Hand in", "v1");
        collectAt(EARLY);
        git("../ann", EARLY, "tag", "-d", "v1");
        git("../ann", EARLY, "reset", "--hard", "HEAD~");
        commit("../ann", 90, IN_TIME);
        collectAt(FIRST_LOOK);

        for (String name : List.of(removed, "v1")) {
            mark(COURSE, roster(ROSTER), adjust("name,commit\nann," + name));
            assertThat(marks()).as(name).containsExactly("60.0");
        }
    }

    @Test
    void aTeamsRepositoryCountsForItsMembersEvenOnARosterWithoutTeams() throws Exception {
        roster("Name,Login,Group\nAnn Berg,ann,Red Pandas\nBob Ek,bob,Red Pandas\n");
        Files.move(pathOf("../ann"), pathOf("../red-pandas"));
        collectAt(FIRST_LOOK, "{team}");

        assertThat(mark(COURSE, roster(ROSTER + "Bob Ek,bob\n"))).contains("no notices");
        assertThat(marks()).containsExactly("60.0", "60.0");
    }

    @Test
    @Tag("weekly")
    void theOwnerIsFoundOnAnotherPlatformsRosterButNoNamesakeIs() throws Exception {
        roster("Name,Login,Email\nAnn Berg,ann,berg@uni.example\n");
        collectAt(FIRST_LOOK);
        String worksheet = """
            Identifier,Full name,Email address,Status,Grade,Maximum grade
            Participant 11,Ann Berg,berg2@uni.example,No submission,,20
            Participant 12,Ann Berg,berg@uni.example,No submission,,20
            """;
        mark(COURSE, roster(worksheet));

        assertThat(marks()).containsExactly("", "60.0");
    }

    @Test
    @Tag("weekly")
    void aDeletedFolderLeavesNoMarkUntilItIsCollectedAgainAndKeepsItsLooks() throws Exception {
        String roster = roster(ROSTER + "Bob Ek,bob\n");
        handOutTo("../bob");
        collectAt(FIRST_LOOK);
        Files.move(pathOf("ann"), pathOf("../deleted"));

        assertThat(mark(COURSE, roster))
                .contains("no mark for Ann Berg: no repository in the folder of collect counts for them");
        assertThat(marks()).containsExactly("", "0.0");
        commit("../ann", 100, IN_TIME);
        collectAt(LATER);
        assertThat(mark(COURSE)).contains("no notices");
        assertThat(marks()).containsExactly("90.0", "0.0");
    }

    @Test
    @Tag("weekly")
    void aBatchAfterTheDueTimeNeedsALookAfterIt() throws Exception {
        collectAt(EARLY);
        commit("../ann", 100, IN_TIME);

        assertThat(markAt(LATER, STRICT, roster(ROSTER)))
                .contains("collect has not run since the due time", "(rule 12)");
        assertThat(marks()).containsExactly("");
        collectAt(LATER);
        assertThat(markAt(LATER, STRICT)).contains("no notices");
        assertThat(marks()).containsExactly("100.0");
    }

    @Test
    @Tag("weekly")
    void aMembersRepositoryThatWasNeverFetchedGivesTheTeamNoZero() throws Exception {
        String roster = roster(ROSTER + "Bob Ek,bob\nCy Fox,cy\nDi Ho,di\n");
        String teams = groups("name,group\nann,owls\ndi,owls\nbob,elks\ncy,elks\n");
        handOutTo("../bob");
        collectAt(FIRST_LOOK);

        assertThat(mark(STRICT, roster, teams))
                .contains("no mark for Bob Ek: the team's work may be in the repository of Cy Fox")
                .contains("check Ann Berg: the team's work may be in the repository of Di Ho");
        assertThat(marks()).containsExactly("60.0", "", "", "60.0");
        mark(STRICT, adjust("name,submission\nbob,bob\ncy,bob\n"));
        assertThat(marks()).containsExactly("60.0", "0.0", "0.0", "60.0");
    }

    @Test
    @Tag("weekly")
    void aLearnerWhoChangesTeamsTakesNoRepositoryAlong() throws Exception {
        String roster = roster("Name,Login,Group\nAnn Berg,ann,owls\nBob Ek,bob,owls\nCy Fox,cy,elks\n");
        Files.move(pathOf("../ann"), pathOf("../owls"));
        handOutTo("../elks");
        collectAt(FIRST_LOOK, "{team}");

        assertThat(mark(STRICT, roster, groups("name,group\nann,owls\nbob,elks\ncy,elks\n")))
                .containsPattern("no mark for Bob Ek: .*run it again, with this roster and these teams");
        assertThat(marks()).containsExactly("60.0", "", "0.0");
    }

    @Test
    @Tag("weekly")
    void aLearnerWithANewNameKeepsTheirRepository() throws Exception {
        collectAt(FIRST_LOOK);

        assertThat(mark(STRICT, roster("Name,Login\nAndy Lund,ann\n"))).contains("no notices");
        assertThat(marks()).containsExactly("60.0");
    }

    @Test
    @Tag("weekly")
    void aNewLoginIsNoOtherTeamButItsDatesGetANotice() throws Exception {
        commitAs("Nick <nick@home.example>", "../ann", 90, IN_TIME);
        collectAt(FIRST_LOOK);
        Files.move(pathOf("../ann"), pathOf("../berg"));
        String renamed = roster("Name,Login\nAnn Berg,berg\n");
        collectAt(LATER);

        assertThat(mark(STRICT, renamed)).containsPattern("check Ann Berg: .*nothing confirms its commits' dates");
        assertThat(marks()).startsWith("90.0");
    }

    @Test
    @Tag("weekly")
    void aTagThatMovesAfterDaysWereEnteredGetsANotice() throws Exception {
        git("../ann", EARLY, "tag", "final");
        collectAt(FIRST_LOOK);
        assertThat(mark(STRICT, roster(ROSTER), adjust("name,commit,days\nann,final,0")))
                .contains("no notices");
        commit("../ann", 100, LATER);
        git("../ann", LATER, "tag", "-f", "final");
        collectAt(LATER);

        assertThat(mark(STRICT)).contains("the code has changed since you set days to 0");
    }

    private void collectAt(String time) throws InterruptedException {
        collectAt(time, "{login}");
    }

    private void collectAt(String time, String name) throws InterruptedException {
        Optional<String> handout = Optional.of(pathOf("../handout").toString());
        new TimedCollect(
                        pathOf("."),
                        folder.resolve("roster.csv"),
                        folder.resolve(name).toString(),
                        handout)
                .runAt(Instant.parse(time));
    }
}
