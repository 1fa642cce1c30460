package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Late days and extensions that the instructor enters for a clone. */
@Tag("ci")
class CloneExtensionsTest extends ClonesFixture {

    @Test
    void daysOfOneMemberAcceptLateWorkForThatMemberAlone() throws Exception {
        commit("owls", 60, IN_TIME);
        commit("owls", 90, LATER);
        mark(STRICT, roster("Name,Team\nAnn,owls\nBob,owls\n"), adjust("name,days\nBob,0\n"));

        assertThat(marks()).containsExactly("60.0", "90.0");
    }

    @Test
    void oneMembersExtensionCountsForTheWholeTeam() throws Exception {
        commit("owls", 60, IN_TIME);
        commit("owls", 90, LATER);
        mark(
                COURSE,
                "--at-deadline",
                roster("Name,Team\nAnn,owls\nBob,owls\n"),
                adjust("name,until\nBob,04.03.2027\n"));

        assertThat(marks()).containsExactly("90.0", "90.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {STRICT, COURSE})
    @Tag("weekly")
    void daysForLateWorkGiveNoMarkToBetterCodeThatCameMuchLater(String course) throws Exception {
        for (String name : List.of("ann", "bob", "cy", "dag")) {
            commit(name, 60, name.equals("dag") ? IN_TIME : LATE);
            commit(name, name.equals("bob") ? 40 : 100, "2027-03-20T10:00:00Z");
        }

        assertThat(mark(course, adjust("name,days\nann,1\nbob,1\ncy,0\ndag,1\n")))
                .contains(
                        "1 notice", "no mark for ann", "may be meant for earlier work", "Without it, the mark is 50.0");
        assertThat(marks()).containsExactly("", "50.0", "100.0", "90.0");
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
    @Tag("weekly")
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
}
