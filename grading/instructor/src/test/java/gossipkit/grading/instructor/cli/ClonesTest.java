package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.submission.KitFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which commits of a clone are candidates, and which of them wins. */
@Tag("ci")
class ClonesTest extends ClonesFixture {

    @Test
    void theLastCommitBeforeTheDeadlineOrTheExtensionCountsAlsoInALaterRun() throws Exception {
        for (String name : List.of("ann", "bob")) {
            commit(name, 60, IN_TIME);
            commit(name, 90, LATE);
        }
        git("ann", LATE, "gc", "-q");

        assertThat(mark(COURSE, "--at-deadline", adjust("name,until\nbob,2027-03-02\n")))
                .contains("no notices");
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
        commit("ann", 88, IN_TIME);
        assertThat(mark(COURSE)).contains("commits compared: 0.");

        commit("ann", 80, LATE);
        commit("ann", 100, LATER);
        assertThat(mark(COURSE)).contains("commits compared: 1.");
        assertThat(mark(STRICT)).contains("commits compared: 0.");
        assertThat(marks()).containsExactly("88.0");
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
        assertThat(noteOn("ann")).contains("the last one in time with your extension");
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
    @Tag("weekly")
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

    @Test
    void workWithinTheGraceIsInTimeAtTheDeadlineToo() throws Exception {
        String course = COURSE.replace("{", "{grace: 15m, ");
        commit("ann", 60, IN_TIME);
        commit("ann", 90, LATE);

        assertThat(mark(course, "--at-deadline")).contains("no notices");
        assertThat(marks()).containsExactly("90.0");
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
    void aCloneInAFolderOfItsTeamKeepsItsDates() throws Exception {
        commit("ann/ann-task1", 60, LATE);
        commit("bob/bob-sets", 10, EARLY);
        commit("bob/bob-versions", 90, LATE);
        mark(COURSE);

        assertThat(marks()).containsExactly("50.0", "80.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"work.zip", "work.jar"})
    @Tag("weekly")
    void sourcesInACommittedArchiveAreGraded(String archive) throws Exception {
        commit("../work", 60, IN_TIME);
        git("ann", IN_TIME, "init");
        git("../work", IN_TIME, "archive", "--format=zip", "--output=../in/ann/" + archive, "HEAD");
        commitAll("ann", IN_TIME);
        mark(COURSE, "--at-deadline");

        assertThat(marks()).containsExactly("60.0");
    }

    @Test
    @Tag("weekly")
    void configurationAttributesAndSubmodulesMakeNoDifference() throws Exception {
        write("ann/.gitattributes", "*.java export-ignore filter=missing\n");
        commit("ann/library", 10, IN_TIME);
        commit("ann", 60, IN_TIME);
        write("ann/.git/config", "[this is no configuration");
        mark(COURSE, "--at-deadline");

        assertThat(marks()).containsExactly("60.0");
    }
}
