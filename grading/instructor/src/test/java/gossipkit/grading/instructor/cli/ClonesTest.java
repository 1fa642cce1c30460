package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.gradebook.table.Table;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The repositories are made by git itself. Each commit's source says what it scores. */
@Tag("ci")
class ClonesTest {

    private static final String COURSE = "deadline: 2027-03-01 23:59 CET, late: {perDay: 10}";
    private static final String STRICT = "deadline: 2027-03-01 23:59 CET";
    private static final String IN_TIME = "2027-03-01T14:59:59-08:00";
    private static final String EARLY = "2027-02-20T10:00:00Z";
    private static final String LATER = "2027-03-04T10:00:00Z";
    private static final String LATE = "2027-03-01T23:00:00Z";

    // All releases have committed with this address and date.
    private static final String KIT_MAIL = "user.email=gossip-kit@example.invalid";
    private static final String KIT_DATE = "2026-01-01T00:00:00Z";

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

        assertThat(mark(COURSE, "--at-deadline", "--adjust=" + table)).contains("no notices");
        assertThat(noteOn("ann"))
                .isEqualTo("graded commit " + git("ann", LATE, "rev-parse", "HEAD~")
                        + " of 2027-03-01 23:59:59 CET, the last one in time; your later code came too late to count");
        assertThat(marks()).containsExactly("60.0", "90.0");
        mark(COURSE);
        assertThat(marks()).containsExactly("60.0", "90.0");
    }

    @Test
    void eachLearnerGetsTheBestMarkOfTheLastCommitsOfTheAllowedDays() throws Exception {
        for (String name : List.of("ann", "bob", "cy")) {
            commit(name, 100, EARLY);
            commit(name, name.equals("ann") ? 88 : 40, IN_TIME);
        }
        commit("ann", 96, LATE);
        commit("bob", 98, LATE);
        commit("bob", 64, "2027-03-02T22:59:00Z");
        commit("bob", 92, "2027-03-02T23:00:00Z");
        commit("bob", 0, LATER);
        commit("cy", 98, "2027-03-05T10:00:00Z");

        assertThat(mark(COURSE.replace("{", "{maxDays: 3, "))).contains("no notices");
        assertThat(marks()).containsExactly("88.0", "72.0", "40.0");
        assertThat(noteOn("bob"))
                .contains(git("bob", LATE, "rev-parse", "HEAD~"), "the last one of late day 2; no other accepted");
    }

    @Test
    void noCommitIsGradedThatCannotWin() throws Exception {
        commit("ann", 60, EARLY);
        commit("ann", 92, IN_TIME);
        assertThat(mark(COURSE)).contains("commits compared: 0.");

        commit("ann", 100, LATE);
        commit("ann", 98, LATER);
        assertThat(mark(COURSE)).contains("commits compared: 1.");
        assertThat(mark(STRICT)).contains("commits compared: 0.");
        assertThat(marks()).containsExactly("92.0");
    }

    @Test
    void withoutALatePolicyLaterCommitsDoNotCountAndGiveNoMarkByThemselves() throws Exception {
        handOut("ann", "bob", "cy");
        commit("ann", 60, IN_TIME);
        commit("ann", 90, LATE);
        commit("bob", 90, LATE);

        assertThat(mark(STRICT))
                .contains(
                        "1 notice", "no mark for bob: no commit in time has any work", "set until or days in --adjust");
        assertThat(marks()).containsExactly("60.0", "", "0.0");
        assertThat(mark(STRICT, adjust("name,days,until\nann,,2027-03-02\nbob,1,\n")))
                .contains("no notices");
        assertThat(marks()).containsExactly("90.0", "80.0", "0.0");
    }

    @Test
    void theStarterInACopyOfATemplateIsNoWorkInTime() throws Exception {
        Path starter =
                KitFolder.find().exercise(CourseLabs.of("versions", STRICT)).resolve("VersionedRegister.java");
        write("ann/src/VersionedRegister.java", Files.readString(starter));
        commitAll("ann", EARLY);
        commit("ann", 90, LATE);

        assertThat(mark(STRICT)).contains("no mark for ann: no commit in time has any work");
        assertThat(mark(COURSE)).contains("commits compared: 0.");
        assertThat(marks()).containsExactly("80.0");
    }

    @Test
    void theCodeThatTheKitHandedOutCountsAsZeroEvenIfItIsNotTodaysStarter() throws Exception {
        handOut("ann");

        assertThat(mark(STRICT)).contains("no notices", "the untouched starter, which counts as 0");
        assertThat(marks()).containsExactly("0.0");
    }

    @Test
    void aCommitWithoutAScoreLeavesNoMarkOnlyIfItCouldWin() throws Exception {
        commit("ann", 60, IN_TIME);
        commit("bob", 92, IN_TIME);
        for (String name : List.of("ann", "bob")) {
            write(name + "/other/VersionedRegister.java", DownloadsTest.source("VersionedRegister", "int score = 7;"));
            commitAll(name, LATE);
        }

        assertThat(mark(COURSE)).containsPattern("no mark for ann: commit .* may give the best mark, but has no score");
        assertThat(marks()).containsExactly("", "92.0");
    }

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
    void daysOfOneMemberAcceptLateWorkForThatMemberAlone() throws Exception {
        commit("owls", 60, IN_TIME);
        commit("owls", 90, LATER);
        Path roster = Files.writeString(folder.resolve("roster.csv"), "Name,Team\nAnn,owls\nBob,owls\n");
        mark(STRICT, "--roster=" + roster, adjust("name,days\nBob,0\n"));

        assertThat(marks()).containsExactly("60.0", "90.0");
    }

    @Test
    void clonesNeedNoUploadInMoodlesWorksheet() throws Exception {
        commit("lab-aberg", 80, IN_TIME);
        Path sheet = Files.writeString(
                folder.resolve("worksheet.csv"),
                "Identifier,Full name,Email address,Status,Grade,Maximum grade\n"
                        + "Participant 11,Ann Berg,aberg@uni.example,No submission - Assignment is overdue by: 2 days,,20\n");

        assertThat(mark(COURSE, "--roster=" + sheet)).contains("no notices");
        assertThat(marks()).containsExactly("80.0");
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
                        "late: no commit in time has any work",
                        "shallow: is a shallow clone",
                        "borrowed: is a shared clone",
                        "linked: has a link",
                        "damaged: cannot be read")
                .doesNotContain("on time");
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
    void aDeadlineForClonesNeedsARealTimeZoneUnlessFewFoldersHaveARepository() throws Exception {
        commit("ann", 60, IN_TIME);
        assertThatThrownBy(() -> mark("deadline: 2027-03-01"))
                .hasMessageContaining("needs a deadline with a time zone");
        edit("bob", 70);
        edit("cy", 80);

        assertThat(mark("deadline: 2027-03-01 23:59 AoE")).contains("3 marks written");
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

        assertThat(mark(COURSE)).contains("1 day late", "commits compared: 2.");
        assertThat(mark(COURSE + ", parts: {code: 10, tests: 90}")).contains("commits compared: 3.");
    }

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
    void workThatARebaseHasMadeLateIsListedWithBothDates() throws Exception {
        workOnABranch("ann");
        git("ann", LATE, "rebase", "--force-rebase", "HEAD", "work");
        String dates = "of 2027-03-02 00:00 CET was first written on 2027-03-01 23:59:59 CET";

        assertThat(mark(COURSE)).contains(dates);
        assertThat(marks()).containsExactly("80.0");
    }

    @Test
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
                .contains("set until in --adjust to 2027-03-04 11:00", "(other mark: 10.0)");
        assertThat(marks()).containsExactly("", "90.0");
        assertThat(mark(STRICT, adjust("name,until\nann,2027-03-04 11:00\n"))).contains("no notices");
        assertThat(marks()).containsExactly("90.0", "90.0");

        commit("ann", 40, "2027-03-05T10:00:00Z");
        assertThat(mark(STRICT, adjust("name,days\nann,1\n"))).contains("no mark for ann", "first written on");
    }

    @ParameterizedTest
    @ValueSource(strings = {STRICT, COURSE})
    void daysForLateWorkGiveNoMarkToBetterCodeThatCameMuchLater(String course) throws Exception {
        for (String name : List.of("ann", "bob", "cy", "dag")) {
            commit(name, 60, name.equals("dag") ? IN_TIME : LATE);
            commit(name, name.equals("bob") ? 40 : 100, "2027-03-20T10:00:00Z");
        }

        assertThat(mark(course, adjust("name,days\nann,1\nbob,1\ncy,0\ndag,1\n")))
                .contains("1 notice", "no mark for ann", "may be meant for earlier work", "(other mark: 50.0)");
        assertThat(marks()).containsExactly("", "50.0", "100.0", "90.0");
    }

    @Test
    void aCloneWithoutAWorkingTreeIsReadAndALateShallowOneIsListed() throws Exception {
        commit("ann", 60, IN_TIME);
        commit("ann", 90, LATE);
        git("bob.git", LATE, "clone", "--bare", "../ann", ".");
        git("cy", LATE, "clone", "--no-checkout", "../ann", ".");
        git("dag", LATE, "clone", "--depth=1", folder.resolve("in/ann").toUri().toString(), ".");
        git("eve.git", LATE, "init", "--bare");

        assertThat(mark(COURSE)).containsPattern("no mark for dag: .*is a shallow clone");
        assertThat(marks()).containsExactly("80.0", "80.0", "80.0", "", "");
        mark(COURSE, "--at-deadline");
        assertThat(marks()).containsExactly("60.0", "60.0", "60.0", "", "");
    }

    @Test
    void oneMembersExtensionCountsForTheWholeTeam() throws Exception {
        commit("owls", 60, IN_TIME);
        commit("owls", 90, LATER);
        Path roster = Files.writeString(folder.resolve("roster.csv"), "Name,Team\nAnn,owls\nBob,owls\n");
        Path table = Files.writeString(folder.resolve("adjust.csv"), "name,until\nBob,04.03.2027\n");
        mark(COURSE, "--at-deadline", "--roster=" + roster, "--adjust=" + table);

        assertThat(marks()).containsExactly("90.0", "90.0");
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

    @Test
    void aCommitIsNeverOlderThanItsParent() throws Exception {
        commit("ann", 60, LATE);
        commit("ann", 90, EARLY);

        assertThat(mark(COURSE)).contains("follows a commit with a later date");
        assertThat(marks()).containsExactly("80.0");
    }

    @Test
    void lateWorkBeforeAnUpdateIsTheLearnersIfItContinuesPunctualWork() throws Exception {
        handOut("ann", "bob");
        commit("ann", 60, IN_TIME);
        commit("ann", 90, LATE);
        commitAsKit("ann");

        assertThat(mark(COURSE)).contains("so the code counts as the learner's");
        assertThat(marks()).containsExactly("80.0", "0.0");
        mark(COURSE, "--at-deadline", adjust("name,until\nann,2027-03-09\n"));
        assertThat(marks()).containsExactly("90.0", "0.0");
    }

    @Test
    void aPartnersLateCommitOnTopOfPunctualWorkCountsDespiteAnUpdate() throws Exception {
        handOut("../ann");
        commit("../ann", 60, IN_TIME);
        commitAs("B <b@uni.example>", "../ann", 100, LATE);
        update("../ann");
        collect("ann");

        assertThat(mark(COURSE)).contains("so the code counts as the learner's", "(other mark: 60.0)");
        assertThat(marks()).containsExactly("90.0");
    }

    @Test
    void anAnswerInTheHandoutOfOneSectionEarnsNothing() throws Exception {
        handOut("../section");
        commit("../section", 100, LATE);
        update("../section");
        update("../handout");
        for (int learner = 0; learner < 10; learner++) {
            git("learner" + learner, LATER, "clone", learner < 5 ? "../../section" : "../../handout", ".");
        }
        mark(COURSE);

        assertThat(marks()).hasSize(10).containsOnly("0.0");
    }

    @Test
    void lateWorkThatTwoTeamsShareAndThatContinuesNoPunctualWorkGivesNoMark() throws Exception {
        handOut("ann", "bob");
        commit("ann", 90, LATE);
        git("bob", LATE, "pull", "../ann");

        assertThat(mark(COURSE)).contains("2 notices", "a clone of another team has its code too");
        assertThat(marks()).containsExactly("", "");
    }

    @Test
    void aPublishedAnswerThatFiveClonesHaveIsNobodysHandIn() throws Exception {
        publishAnswerTo("ann", "bob", "cy", "dag", "eve");
        String[] own = {"0.0", "60.0", "100.0", "0.0", "0.0"};

        assertThat(mark(COURSE)).contains("no notices");
        assertThat(marks()).containsExactly(own);
        assertThat(mark(COURSE, "--at-deadline")).doesNotContain("not graded");
        assertThat(marks()).containsExactly(own);
        mark(COURSE, adjust("name,until,days\nann,2027-03-09,\nbob,,0\n"));
        assertThat(marks()).containsExactly(own);
    }

    @Test
    void anAnswerInFourClonesLeavesNoMarkWhereItWouldWin() throws Exception {
        publishAnswerTo("ann", "bob", "cy", "dag");

        assertThat(mark(COURSE)).contains("3 notices", "(other mark: 60.0)");
        assertThat(marks()).containsExactly("", "", "100.0", "");
        mark(COURSE.replace("10", "50"));
        assertThat(marks()).containsExactly("", "60.0", "100.0", "");
    }

    @Test
    void updatesInRepositoriesFromATemplateKeepWorkUnderANicknameAndListNobodyPunctual() throws Exception {
        for (String name : List.of("ann", "bob")) {
            commit("../" + name, 10, EARLY);
            commitAs("moonfish <me@home.example>", "../" + name, 90, name.equals("ann") ? IN_TIME : LATER);
            update("../" + name);
            collect(name);
        }

        assertThat(mark(COURSE, adjust("name,until\nbob,2027-03-09\n"))).contains("1 notice:", "check bob");
        assertThat(marks()).containsExactly("90.0", "90.0");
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

    @ParameterizedTest
    @ValueSource(strings = {"--at-deadline", "--late-cost=10"})
    void punctualWorkBeforeAnUpdateIsListedIfOthersHaveItToo(String option) throws Exception {
        handOut("ann", "bob", "cy", "dag", "eve");
        commit("ann", 90, IN_TIME);
        commitAsKit("ann");
        commit("../handout", 100, IN_TIME);
        commitAsKit("../handout");
        git("bob", LATER, "pull");
        git("cy", LATER, "pull");

        assertThat(mark(COURSE, option))
                .contains("2 notices", "check bob", "check cy", "(other mark: 10.0); mark given: 100.0");
        assertThat(marks()).containsExactly("90.0", "100.0", "100.0", "0.0", "0.0");
    }

    @Test
    void aCommitThatAnotherTeamHasOnlyFetchedIsListedWithoutAHandoutOrADeadline() throws Exception {
        commit("ann", 10, EARLY);
        git("bob", EARLY, "clone", "../ann", ".");
        commit("ann", 100, IN_TIME);
        git("bob", LATER, "fetch");

        assertThat(mark("hints: 1")).containsPattern("check ann: .*another clone has too.*other mark: 10.0");
        Path roster = Files.writeString(folder.resolve("roster.csv"), "Name,Team\nann,owls\nbob,owls\n");
        assertThat(mark("hints: 1", "--roster=" + roster)).doesNotContain("another clone");
    }

    @Test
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
    void anAnswerCostsPartnersWithoutATeamNoLateWork() throws Exception {
        commit("ann", 10, EARLY);
        commit("ann", 100, LATE);
        commit("ann", 98, LATER);
        update("ann");
        git("bob", LATER, "clone", "../ann", ".");
        mark(COURSE);

        assertThat(marks()).containsExactly("90.0", "90.0");
    }

    @Test
    void uncommittedWorkIsNotListedAsShared() throws Exception {
        handOut();
        commit("../handout", 20, EARLY);
        for (String name : List.of("ann", "bob")) {
            git(name, EARLY, "clone", "../../handout", ".");
            edit(name, 90);
        }

        assertThat(mark(COURSE) + mark("hints: 1")).doesNotContain("another clone");
    }

    @Test
    void aSharedEditOfTheReadmeListsNoBloblessClone() throws Exception {
        handOut();
        write("../handout/README.md", "Welcome");
        commitAll("../handout", EARLY);
        for (String name : List.of("ann", "bob")) {
            git("../" + name, EARLY, "clone", "--config=uploadpack.allowFilter=true", "../handout", ".");
            commit("../" + name, 90, IN_TIME);
            git(
                    name,
                    LATER,
                    "clone",
                    "--filter=blob:none",
                    folder.resolve(name).toUri().toString(),
                    ".");
        }

        assertThat(mark(COURSE)).contains("no notices");
    }

    @Test
    void aCorrectedStarterThatEarnsNothingIsNotListedAsShared() throws Exception {
        commit("../handout", 0, EARLY);
        write("../handout/src/VersionedRegister.java", DownloadsTest.source("VersionedRegister", "long score = 0;"));
        commitAll("../handout", EARLY);
        git("ann", EARLY, "clone", "../../handout", ".");
        git("bob", EARLY, "clone", "../../handout", ".");

        assertThat(mark(COURSE)).doesNotContain("another clone");
    }

    @Test
    void aSharedLateCommitCostsNoPunctualWorkWithOrWithoutAnUpdate() throws Exception {
        commit("ann", 10, EARLY);
        commit("ann", 100, IN_TIME);
        commit("ann", 98, LATE);
        git("bob", LATER, "clone", "../ann", ".");
        update("bob");

        mark(COURSE);

        assertThat(marks()).containsExactly("100.0", "100.0");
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
    @ValueSource(strings = {"work.zip", "work.jar"})
    void sourcesInACommittedArchiveAreGraded(String archive) throws Exception {
        commit("../work", 60, IN_TIME);
        git("ann", IN_TIME, "init");
        git("../work", IN_TIME, "archive", "--format=zip", "--output=../in/ann/" + archive, "HEAD");
        commitAll("ann", IN_TIME);
        mark(COURSE, "--at-deadline");

        assertThat(marks()).containsExactly("60.0");
    }

    @Test
    void worseLateWorkCostsNothing() throws Exception {
        for (String name : List.of("ann", "bob", "cy", "dag")) {
            commit(name, 60, IN_TIME);
        }
        commit("ann", 90, LATE);
        commit("bob", 70, LATE);
        commit("cy", 64, LATE);
        commit("dag", 90, LATER);

        assertThat(mark(COURSE.replace("{", "{maxDays: 2, "), adjust("name,points,reason\ncy,-2,style\n")))
                .contains("no notices");
        assertThat(marks()).containsExactly("80.0", "60.0", "58.0", "60.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"is on the branch", "probably rebased", "squash merge"})
    void aNoticesAdviceSettlesItAndTheNextWeekStillWorks(String finding) throws Exception {
        hideWorkWorth90("../ann", finding);
        collect("ann");
        Matcher advice = Pattern.compile(
                        "check ann: .*" + finding + ".*?(?:other mark: ([\\d.]+)|until in --adjust to ([^;(]+))")
                .matcher(mark(COURSE));
        assertThat(advice.find()).isTrue();

        String row = advice.group(1) == null ? "," + advice.group(2) : advice.group(1) + ",";
        assertThat(mark(COURSE, adjust("name,reason,mark,until\nann,agreed," + row)))
                .doesNotContain("check ann");
        assertThat(marks()).startsWith("90.0");

        commit("../ann", 96, "2027-03-08T10:00:00Z");
        git("ann", LATER, "pull");
        assertThat(mark(COURSE.replace("03-01", "03-08"), adjust("name,points,reason\nann,0,none")))
                .doesNotContain("check ann");
        assertThat(marks()).startsWith("96.0");
    }

    private void hideWorkWorth90(String repository, String finding) throws Exception {
        workOnABranch(repository);
        switch (finding) {
            case "is on the branch" -> commit(repository, 20, EARLY);
            case "probably rebased" -> git(repository, LATE, "rebase", "--force-rebase", "HEAD", "work");
            default -> {
                git(repository, LATE, "merge", "--squash", "work");
                git(repository, LATE, "commit", "--no-edit");
                git(repository, LATE, "branch", "-D", "work");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--filter=blob:none, blobless",
        "--filter=tree:0, treeless",
        "--shared, shared clone",
        "--depth=1, shallow"
    })
    void theAdvisedCommandsMendAnIncompleteCloneForGood(String option, String cause) throws Exception {
        commit("../ann", 60, IN_TIME);
        commit("../ann", 70, LATE);
        git("../ann", LATE, "config", "uploadpack.allowFilter", "true");
        git(
                "ann",
                LATE,
                "clone",
                option,
                option.equals("--shared")
                        ? "../../ann"
                        : folder.resolve("ann").toUri().toString(),
                ".");
        String screen = mark(COURSE, "--at-deadline");
        assertThat(screen).contains(cause);

        Matcher advice = Pattern.compile("(?m)(?:run|then) (git|delete) (.+?)(?: in it|$)")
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
    void codeThatChangesAfterDaysWereEnteredIsListedUntilThatIsAnswered() throws Exception {
        commit("ann", 60, LATE);
        edit("bob", 60);
        assertThat(mark(COURSE, adjust("name,days\nann,1\nbob,1\n"))).contains("no notices");
        commit("ann", 100, LATER);
        edit("bob", 100);

        for (int run = 0; run < 2; run++) {
            assertThat(mark(COURSE)).contains("2 notices", "the code has changed since you set days to 1");
        }
        assertThat(mark(COURSE, adjust("name,days\nann,3\nbob,1\n")))
                .contains("1 notice", "learner bob in code-with-days.csv");
        Path record = folder.resolve("out/code-with-days.csv");
        Files.writeString(record, Files.readString(record).replaceAll("bob,.*\\R", ""));
        assertThat(mark(COURSE)).contains("no notices");
        assertThat(marks()).containsExactly("70.0", "90.0");
    }

    @Test
    void anAnswerThatFiveHavePulledOnALateDayEarnsNothingWithoutAnUpdateToo() throws Exception {
        List<String> names = List.of("ann", "bob", "cy", "dag", "eve");
        handOut(names.toArray(String[]::new));
        commit("../handout", 100, LATE);
        for (String name : names) {
            git(name, LATER, "pull");
        }

        assertThat(mark(COURSE)).contains("no notices");
        assertThat(marks()).hasSize(5).containsOnly("0.0");
    }

    @Test
    void anAnswerThatWasWrittenEarlyAndMergedLateEarnsNothing() throws Exception {
        List<String> names = List.of("ann", "bob", "cy", "dag", "eve");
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

        assertThat(mark(STRICT)).contains("no notices");
        assertThat(marks()).containsExactly("60.0", "0.0", "0.0", "0.0", "0.0");
    }

    @Test
    void enteredDaysAcceptLateWorkAtTheDeadline() throws Exception {
        for (String name : List.of("ann", "bob")) {
            commit(name, 60, IN_TIME);
            commit(name, 90, LATER);
            edit(name, 95);
        }

        assertThat(mark(COURSE, "--at-deadline", adjust("name,days\nann,0\nbob,1\n")))
                .doesNotContain("commit ");
        assertThat(marks()).containsExactly("90.0", "80.0");
    }

    @Test
    void aZeroInTheTableOfLateDaysAcceptsNoLateWork() throws Exception {
        for (String name : List.of("ann", "bob", "cy")) {
            commit(name, 100, IN_TIME);
            commit(name, 80, LATE);
            commit(name, 60, LATER);
        }
        Path table = Files.writeString(folder.resolve("late.csv"), "name,days\nann,0\nbob,1\ncy,0\n");

        String screen = mark(COURSE, "--at-deadline", "--late=" + table, adjust("name,until\ncy,2027-03-02\n"));

        assertThat(marks()).containsExactly("100.0", "100.0", "80.0");
        assertThat(screen).contains("no notices");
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
    void workWithinTheGraceIsInTimeAtTheDeadlineToo() throws Exception {
        String course = COURSE.replace("{", "{grace: 15m, ");
        commit("ann", 60, IN_TIME);
        commit("ann", 90, LATE);

        assertThat(mark(course, "--at-deadline")).contains("no notices");
        assertThat(marks()).containsExactly("90.0");
    }

    @Test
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

    @Test
    void aCloneInAFolderOfItsTeamKeepsItsDates() throws Exception {
        commit("ann/ann-task1", 60, LATE);
        commit("bob/bob-sets", 10, EARLY);
        commit("bob/bob-versions", 90, LATE);
        mark(COURSE);

        assertThat(marks()).containsExactly("50.0", "80.0");
    }

    @Test
    void aLateDayEndsByTheClockWhenTheClocksChange() throws Exception {
        commit("ann", 90, "2027-03-28T23:59:00+02:00");
        commit("bob", 90, "2027-03-29T00:00:00+02:00");
        mark(COURSE.replace("03-01", "03-27"));

        assertThat(marks()).containsExactly("80.0", "70.0");
    }

    private String adjust(String table) throws IOException {
        return "--adjust=" + Files.writeString(folder.resolve("adjust.csv"), table);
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

    private void handOut(String... clones) throws Exception {
        git("../handout", EARLY, "init");
        edit("../handout", 10);
        commitAsKit("../handout");
        for (String clone : clones) {
            git(clone, EARLY, "clone", folder.resolve("handout").toString(), ".");
        }
    }

    /** Clones the learners' repositories anew, which leaves their reflogs behind. */
    private void collect(String... names) throws Exception {
        for (String name : names) {
            git(name, LATER, "clone", "../../" + name, ".");
        }
    }

    /** As {@code handout --update} does it: the kit continues its own commit, and merges that. */
    private void update(String repository) throws Exception {
        git(repository, LATER, "checkout", "-b", "kit", git(repository, LATER, "rev-list", "--max-parents=0", "HEAD"));
        write(repository + "/NextLab.java", "class NextLab {}");
        commitAsKit(repository);
        git(repository, LATER, "checkout", "-");
        git(repository, KIT_DATE, "-c", KIT_MAIL, "merge", "--no-edit", "kit");
    }

    private void commitAsKit(String repository) throws Exception {
        git(repository, EARLY, "add", ".");
        git(repository, KIT_DATE, "-c", KIT_MAIL, "commit", "--allow-empty", "-m", "Hand out");
    }

    /** Leaves the starter checked out, and returns the punctual commit of the branch {@code work}. */
    private String workOnABranch(String clone) throws Exception {
        commit(clone, 10, EARLY);
        git(clone, EARLY, "checkout", "-b", "work");
        commit(clone, 90, IN_TIME);
        git(clone, IN_TIME, "checkout", "-");
        return git(clone, IN_TIME, "rev-parse", "work");
    }

    private String mark(String course, String... options) {
        return DownloadsTest.mark(CourseLabs.of("versions", course), folder.resolve("in"), options);
    }

    private String noteOn(String clone) throws IOException {
        return Files.readString(folder.resolve("out/" + clone + ".note"));
    }

    private Stream<String> marks() {
        return Table.cellsOf(folder.resolve("out/final.csv"), "learner", "final").stream()
                .map(row -> row.get(1));
    }

    private void write(String file, String text) {
        OutputFolder.writeFile(folder.resolve("in").resolve(file).normalize(), text);
    }

    private void edit(String clone, int score) {
        write(
                clone + "/src/VersionedRegister.java",
                DownloadsTest.source("VersionedRegister", "int score = " + score + ";"));
    }

    private void commit(String clone, int score, String time) throws Exception {
        edit(clone, score);
        commitAll(clone, time);
    }

    private void commitAs(String author, String clone, int score, String time) throws Exception {
        edit(clone, score);
        git(clone, time, "commit", "-am", "Work", "--author", author);
    }

    /** The message keeps two clones from making the very same commit. */
    private void commitAll(String clone, String time) throws Exception {
        git(clone, time, "init");
        git(clone, time, "add", ".");
        git(clone, time, "commit", "-m", "Work in " + clone);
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
                .directory(Files.createDirectories(
                                folder.resolve("in").resolve(clone).normalize())
                        .toFile())
                .redirectErrorStream(true);
        git.command().addAll(List.of(arguments));
        git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        git.environment()
                .putAll(Map.of(
                        "GIT_AUTHOR_DATE",
                        time,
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
