package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The column {@code commit} of {@code --adjust} names the code that counts. */
@Tag("ci")
class NamedCommitTest extends ClonesFixture {

    private String chosen;

    @BeforeEach
    void threeCommits() throws Exception {
        commit("ann", 70, EARLY);
        chosen = head("ann");
        commit("ann", 80, IN_TIME);
        commit("ann", 100, LATER);
    }

    @Test
    void aHashATagOrABranchNamesIt() throws Exception {
        git("ann", LATER, "tag", "light", chosen);
        git("ann", LATER, "tag", "-a", "-m", "Hand in", "annotated", chosen);
        git("ann", LATER, "branch", "hand/in", chosen);

        for (String name : List.of(chosen, chosen.substring(0, 7), "light", "annotated", "hand/in")) {
            assertThat(markWith(COURSE, name)).as(name).contains("no notices");
            assertThat(marks()).as(name).containsExactly("70.0");
            assertThat(noteOn("ann")).startsWith("graded commit " + chosen);
        }
    }

    @Test
    void aBranchHasCandidatesLikeTheDefaultOne() throws Exception {
        git("ann", LATER, "branch", "work");
        git("ann", LATER, "reset", "--hard", chosen);

        assertThat(markWith(STRICT, "work")).contains("no notices");
        assertThat(marks()).containsExactly("80.0");
    }

    @Test
    void aTagCannotPassForAHash() throws Exception {
        git("ann", LATER, "tag", chosen.substring(0, 7), "HEAD~");
        markWith(COURSE, chosen.substring(0, 7));

        assertThat(marks()).containsExactly("70.0");
    }

    @Test
    void anUnknownNameLeavesNoMark() throws Exception {
        assertThat(markWith(COURSE, "v1")).contains("no mark for ann", "has no commit, tag or branch \"v1\"");
        assertThat(marks()).containsExactly("");
    }

    @Test
    void aLateCommitCostsItsDaysAndNeedsThemToBeAccepted() throws Exception {
        markWith(COURSE, head("ann"));
        assertThat(marks()).containsExactly("70.0");

        assertThat(markWith(STRICT, head("ann"))).contains("is 3 days late, and no late work is accepted", "(rule 20)");
        assertThat(marks()).containsExactly("");
        mark(STRICT, adjust("name,days,commit\nann,1," + head("ann")));
        assertThat(marks()).containsExactly("90.0");
    }

    @Test
    void codeInTheFolderDoesNotReplaceIt() throws Exception {
        edit("ann", 98);
        markWith("hints: 1", chosen);

        assertThat(marks()).containsExactly("70.0");
    }

    @Test
    void itHasNoEffectOnAPlainFolder() throws Exception {
        edit("bob", 60);

        assertThat(mark(STRICT, adjust("name,commit\nbob,main\n")))
                .contains("the submission is no git clone", "(rule 28)");
        assertThat(marks()).containsExactly("80.0", "60.0");
    }

    private String markWith(String course, String commit) throws IOException {
        return mark(course, adjust("name,commit\nann," + commit));
    }
}
