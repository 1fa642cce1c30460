package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** If the last commit of a day does not compile, the last one that does is a candidate. */
@Tag("ci")
class UncompilableCommitsTest extends ClonesFixture {

    @ParameterizedTest
    @ValueSource(strings = {STRICT, COURSE, "hints: 1"})
    void theLastCommitThatCompilesCountsEvenIfAnOlderOneIsBetter(String course) throws Exception {
        commit("ann", 100, EARLY);
        commit("ann", 80, EARLY);
        String compiles = head("ann");
        for (int attempt = 1; attempt <= 4; attempt++) {
            commitTypo("ann", attempt, IN_TIME);
        }

        assertThat(mark(course)).contains("no notices");
        assertThat(marks()).containsExactly("80.0");
        assertThat(noteOn("ann")).contains(compiles, "the last one before commits that do not compile");
    }

    @Test
    void aLateDayFallsBackOnItsOwnCommitsAtItsOwnCost() throws Exception {
        for (String name : List.of("ann", "bob")) {
            commit(name, 60, IN_TIME);
            commit(name, name.equals("ann") ? 90 : 64, LATE);
            commitTypo(name, 100, "2027-03-02T10:00:00Z");
        }

        assertThat(mark(COURSE)).contains("no notices");
        assertThat(marks()).containsExactly("80.0", "60.0");
    }

    @Test
    void aLateFixCompetesWithTheCodeBeforeTheTypo() throws Exception {
        for (String name : List.of("ann", "bob")) {
            commit(name, 80, EARLY);
            commitTypo(name, 100, IN_TIME);
            commit(name, name.equals("ann") ? 100 : 80, LATE);
        }
        mark(COURSE);

        assertThat(marks()).containsExactly("90.0", "80.0");
    }

    @Test
    void aLateDayThatEndsWithAnOldTypoKeepsItsWork() throws Exception {
        commit("ann", 40, EARLY);
        commitTypo("ann", 50, IN_TIME);
        commit("ann", 90, LATE);
        git("ann", LATE, "revert", "--no-edit", "HEAD");
        mark(COURSE);

        assertThat(marks()).containsExactly("80.0");
    }

    @Test
    void enteredDaysAlsoAcceptTheCommitBeforeATypo() throws Exception {
        for (String name : List.of("ann", "bob")) {
            commit(name, 40, IN_TIME);
            commit(name, 90, LATER);
            commitTypo(name, 100, LATER);
        }

        assertThat(mark(STRICT, adjust("name,days\nann,1\nbob,0\n"))).contains("no notices");
        assertThat(marks()).containsExactly("80.0", "90.0");
    }

    @Test
    void enteredDaysGiveNoZeroForATypoOnADayOfItsOwn() throws Exception {
        handOut("ann");
        commit("ann", 90, "2027-03-03T10:00:00Z");
        commitTypo("ann", 100, LATER);
        mark(STRICT, adjust("name,days\nann,0\n"));

        assertThat(marks()).containsExactly("90.0");
    }

    @Test
    void aTypoInTheGradedTestsFallsBackToo() throws Exception {
        String test = DownloadsTest.source(
                "VersionedRegisterTest", "int score = 60; @org.junit.jupiter.api.Test void test() {}");
        write("ann/src/VersionedRegisterTest.java", test);
        commit("ann", 100, EARLY);
        write("ann/src/VersionedRegisterTest.java", StoredScores.withTypo(test));
        commitAll("ann", IN_TIME);
        mark(STRICT + ", parts: {code: 50, tests: 50}");

        assertThat(marks()).containsExactly("80.0");
    }

    @Test
    void aDeletedClassIsLikeATypo() throws Exception {
        commit("ann", 80, EARLY);
        git("ann", IN_TIME, "rm", SOURCE);
        write("ann/README.md", "Tidied up");
        commitAll("ann", IN_TIME);

        assertThat(mark(COURSE)).contains("no notices");
        assertThat(marks()).containsExactly("80.0");
    }

    @Test
    void codeThatHasNeverCompiledGivesZeroAndTheReportShowsTheLastCommit() throws Exception {
        handOut("ann");
        commitTypo("ann", 80, EARLY);
        commitTypo("ann", 90, IN_TIME);
        mark(COURSE);

        assertThat(marks()).containsExactly("0.0");
        assertThat(noteOn("ann")).contains(head("ann"), "the last one in time");
    }

    @Test
    void aTypoInTheFolderFallsBackOnTheCommitsWithoutADeadline() throws Exception {
        commit("ann", 80, EARLY);
        write("ann/" + SOURCE, StoredScores.withTypo(StoredScores.source(90)));
        mark("hints: 1");

        assertThat(marks()).containsExactly("80.0");
    }

    @Test
    void aShallowCloneGetsNoMarkOnlyIfItLacksTheCommitThatCompiles() throws Exception {
        for (String name : List.of("ann", "bob")) {
            commit("../" + name, 60, EARLY);
            commit("../" + name, 80, EARLY);
            commitTypo("../" + name, 90, IN_TIME);
            git(name, LATE, "clone", name.equals("ann") ? "--depth=1" : "--depth=2", urlOf("../" + name), ".");
        }

        assertThat(mark(COURSE)).containsPattern("no mark for ann: .*is a shallow clone");
        assertThat(marks()).containsExactly("", "80.0");
    }
}
