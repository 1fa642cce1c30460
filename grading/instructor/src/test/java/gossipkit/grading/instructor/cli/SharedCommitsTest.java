package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.submission.KitFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Code that somebody else committed, and that is not known to be the instructor's. */
@Tag("ci")
class SharedCommitsTest extends ClonesFixture {

    @Test
    void aSharedCommitByAnUnknownAuthorLeavesNoMarkEvenIfTheHandoutIsKnown() throws Exception {
        handOut("ann", "bob");
        commitAs("moonfish <me@home.example>", "ann", 90, LATE);
        git("bob", LATE, "pull", "../ann");

        assertThat(mark(COURSE)).contains("1 notice", "no mark for 2 learners", "(ann; bob)", "(rule 11)");
        assertThat(marks()).containsExactly("", "");
        knowHandout("../handout");
        mark(COURSE);
        assertThat(marks()).containsExactly("", "");
    }

    @Test
    void aCommitThatAnotherTeamHasOnlyFetchedIsSharedWithoutAHandoutOrADeadline() throws Exception {
        commit("ann", 0, EARLY);
        git("bob", EARLY, "clone", "../ann", ".");
        commitAs("moonfish <me@home.example>", "ann", 100, IN_TIME);
        git("bob", LATER, "fetch");

        assertThat(mark("hints: 1"))
                .containsPattern("no mark for ann: .*another team has too.*Without it, the mark is 0.0");
        assertThat(mark("hints: 1", roster("Name,Team\nann,owls\nbob,owls\n"))).doesNotContain("another team");
        assertThat(marks()).startsWith("100.0");
    }

    @Test
    void lateWorkCountsForItsAuthorAndForAPartnerOnceTheyAreATeam() throws Exception {
        commit("ann", 10, EARLY);
        commit("ann", 100, LATE);
        commit("ann", 98, LATER);
        update("ann");
        git("bob", LATER, "clone", "../ann", ".");
        mark(COURSE);

        assertThat(marks()).containsExactly("90.0", "");
        mark(COURSE, roster("Name\nann\nbob\n"), groups("name,group\nann,owls\nbob,owls\n"));
        assertThat(marks()).containsExactly("90.0", "90.0");
    }

    @Test
    @Tag("weekly")
    void aSharedLateCommitCostsNoPunctualWorkWithOrWithoutAnUpdate() throws Exception {
        commit("ann", 10, EARLY);
        commit("ann", 100, IN_TIME);
        commit("ann", 98, LATE);
        git("bob", LATER, "clone", "../ann", ".");
        update("bob");

        mark(COURSE);

        assertThat(marks()).containsExactly("100.0", "");
        mark(COURSE, roster("Name\nann\nbob\n"), groups("name,group\nann,owls\nbob,owls\n"));
        assertThat(marks()).containsExactly("100.0", "100.0");
    }

    @Test
    @Tag("weekly")
    void uncommittedWorkIsNotListedAsShared() throws Exception {
        handOut();
        commit("../handout", 20, EARLY);
        for (String name : List.of("ann", "bob")) {
            git(name, EARLY, "clone", "../../handout", ".");
            edit(name, 90);
        }

        assertThat(mark(COURSE) + mark("hints: 1")).doesNotContain("rule 11");
    }

    @Test
    @Tag("weekly")
    void aSharedEditOfTheReadmeListsNoBloblessClone() throws Exception {
        handOut();
        write("../handout/README.md", "Welcome");
        commitAll("../handout", EARLY);
        for (String name : List.of("ann", "bob")) {
            git("../" + name, EARLY, "clone", "--config=uploadpack.allowFilter=true", "../handout", ".");
            commit("../" + name, 90, IN_TIME);
            git(name, LATER, "clone", "--filter=blob:none", urlOf("../" + name), ".");
        }

        assertThat(mark(COURSE)).contains("no notices");
    }

    @Test
    @Tag("weekly")
    void aCorrectedStarterThatEarnsNothingIsNotListedAsShared() throws Exception {
        commit("../handout", 0, EARLY);
        write("../handout/src/VersionedRegister.java", DownloadsTest.source("VersionedRegister", "long score = 0;"));
        commitAll("../handout", EARLY);
        git("ann", EARLY, "clone", "../../handout", ".");
        git("bob", EARLY, "clone", "../../handout", ".");

        assertThat(mark(COURSE)).doesNotContain("rule 11");
    }

    @Test
    void theReferenceLeavesNoMarkIfSomebodyElseCommittedIt() throws Exception {
        Path reference = KitFolder.find().solution(CourseLabs.of("versions", STRICT));
        for (String name : List.of("ann", "bob")) {
            commit(name, 60, EARLY);
            git(name, EARLY, "rm", SOURCE);
            for (String file : List.of("VersionedRegister.java", "Events.java")) {
                write(name + "/src/" + file, Files.readString(reference.resolve(file)));
            }
            git(name, IN_TIME, "add", ".");
        }
        git("ann", IN_TIME, "commit", "-m", "Solution", "--author=Prof <prof@uni.example>");
        git("bob", IN_TIME, "commit", "-m", "Solution");

        assertThat(mark(COURSE))
                .contains("no mark for ann", "which is the reference", "Without it, the mark is 60.0", "(rule 11)");
        assertThat(marks()).containsExactly("", "100.0");
    }

    @Test
    void aClassmatesCommitCountsWithANoticeOnceTheHandoutIsKnown() throws Exception {
        handOut("ann", "bob");
        commit("ann", 90, IN_TIME);
        git("bob", LATE, "pull", "../ann");

        assertThat(mark(COURSE)).contains("1 notice", "no mark for bob", "somebody else committed its code");
        assertThat(marks()).containsExactly("90.0", "");
        knowHandout("../handout");
        assertThat(mark(COURSE)).contains("1 notice", "check bob", head("ann") + " by ann, which another clone has");
        assertThat(marks()).containsExactly("90.0", "90.0");
    }
}
