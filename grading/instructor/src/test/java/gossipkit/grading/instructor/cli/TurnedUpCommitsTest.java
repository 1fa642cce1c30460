package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.instructor.clones.SeenCommits;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Without looks, only an earlier batch can show that a commit came later than its date says. */
@Tag("ci")
class TurnedUpCommitsTest extends ClonesFixture {

    @BeforeEach
    void workInTime() throws Exception {
        commit("ann", 60, EARLY);
    }

    @Test
    void aBetterCommitThatTurnsUpLeavesNoMarkUntilOneIsNamed() throws Exception {
        markAt(LATE, STRICT);
        commit("ann", 100, IN_TIME);

        for (int run = 0; run < 2; run++) {
            assertThat(markAt(LATER, STRICT))
                    .contains("it was not in the clone when", "Without it, the mark is 60.0", "(rule 17)");
            assertThat(marks()).containsExactly("");
        }
        assertThat(markAt(LATER, STRICT, adjust("name,commit\nann," + head("ann"))))
                .contains("no notices");
        assertThat(marks()).containsExactly("100.0");
    }

    @Test
    void aWorseCommitThatTurnsUpChangesNothing() throws Exception {
        markAt(LATE, STRICT);
        commit("ann", 40, IN_TIME);

        assertThat(markAt(LATER, STRICT)).contains("no notices");
        assertThat(marks()).containsExactly("60.0");
    }

    @Test
    void aBatchOnAnAcceptedDayShowsNothing() throws Exception {
        String course = COURSE.replace("{", "{maxDays: 1, ");
        markAt(LATE, course);
        commit("ann", 100, IN_TIME);

        assertThat(markAt(LATER, course)).contains("no notices");
        assertThat(marks()).containsExactly("100.0");
    }

    @Test
    void anExtensionAcceptsNewCommitsUntilABatchHasRunAfterIt() throws Exception {
        markAt(LATE, STRICT);
        commit("ann", 80, LATE);

        assertThat(markAt(LATER, STRICT, adjust("name,until\nann,2027-03-02\n")))
                .contains("no notices");
        assertThat(marks()).containsExactly("80.0");
        commit("ann", 100, LATE);
        assertThat(markAt(LATER, STRICT)).contains("Without it, the mark is 80.0", "(rule 17)");
    }

    @Test
    void deletingTheRecordAcceptsClonesThatWereOutdated() throws Exception {
        markAt(LATE, STRICT);
        commit("ann", 100, IN_TIME);
        assertThat(markAt(LATER, STRICT)).contains("delete " + SeenCommits.FILE);
        Files.delete(folder.resolve("out").resolve(SeenCommits.FILE));
        markAt(LATER, STRICT);

        assertThat(marks()).containsExactly("100.0");
    }

    @Test
    void aCloneThatWasEmptyGetsNoMarkForACommitThatTurnsUp() throws Exception {
        git("bob", EARLY, "init");
        markAt(LATE, STRICT);
        commit("bob", 100, IN_TIME);

        assertThat(markAt(LATER, STRICT)).containsPattern("no mark for bob: .*rule 17");
        assertThat(marks()).containsExactly("60.0", "");
    }
}
