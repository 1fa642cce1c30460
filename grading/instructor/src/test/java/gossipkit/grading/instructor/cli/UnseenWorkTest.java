package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Work that a clone does not bring never gives 0. */
@Tag("ci")
class UnseenWorkTest extends ClonesFixture {

    @Test
    @Tag("weekly")
    void aSubmoduleLeavesNoMarkOnlyInPlaceOfZero() throws Exception {
        handOut("../ann", "../bob");
        commit("../lab", 90, IN_TIME);
        commit("../bob", 60, EARLY);
        addSubmodule("../ann", "../lab");
        addSubmodule("../bob", "../lab");
        cloneAnew("ann", "bob");

        assertThat(mark(COURSE)).contains("1 notice", "does not bring the files of the submodule lab", "(rule 12)");
        assertThat(marks()).containsExactly("", "60.0");
    }

    @Test
    void aSourceInGitLfsLeavesNoMark() throws Exception {
        handOut("ann");
        write(
                "ann/" + SOURCE,
                "version https://git-lfs.github.com/spec/v1\noid sha256:" + "a".repeat(64) + "\nsize 90\n");
        commitAll("ann", IN_TIME);

        assertThat(mark(COURSE)).contains(SOURCE + ", which is stored in Git LFS");
        assertThat(marks()).containsExactly("");
    }

    @Test
    void aCloneOfOneBranchLeavesNoMarkOnlyInPlaceOfZero() throws Exception {
        handOut("../ann", "../bob");
        commit("../bob", 60, IN_TIME);
        for (String name : List.of("ann", "bob")) {
            git(name, LATE, "clone", "--single-branch", "../../" + name, ".");
        }

        assertThat(mark(COURSE)).contains("1 notice", "has only one of the repository's branches");
        assertThat(marks()).containsExactly("", "60.0");
    }

    @Test
    void workOnAnotherBranchLeavesNoMarkInPlaceOfZero() throws Exception {
        handOut("ann");
        git("ann", EARLY, "checkout", "-b", "work");
        commit("ann", 90, IN_TIME);
        git("ann", IN_TIME, "checkout", "-");

        assertThat(mark(COURSE)).contains("1 notice", "no mark for ann", "is on the branch work", "(rule 9)");
        assertThat(marks()).containsExactly("");
    }

    @ParameterizedTest
    @ValueSource(strings = {COURSE, "hints: 1"})
    void aSparseCheckoutIsReadFromItsCommits(String course) throws Exception {
        commit("ann", 90, IN_TIME);
        git("ann", LATE, "sparse-checkout", "set", "docs");
        write("ann/README.md", "Read me");
        assertThat(pathOf("ann/" + SOURCE)).doesNotExist();

        assertThat(mark(course)).contains("no notices");
        assertThat(marks()).containsExactly("90.0");
    }

    @Test
    void aCloneWithSha256GetsNoMarkUntilItsDaysAreEntered() throws Exception {
        git("ann", EARLY, "init", "--object-format=sha256");
        commit("ann", 90, IN_TIME);

        assertThat(mark(COURSE)).contains("no mark for ann", "uses SHA-256");
        mark(COURSE, adjust("name,days\nann,1\n"));
        assertThat(marks()).containsExactly("80.0");
        assertThat(noteOn("ann")).startsWith("graded the files in the folder, since the repository uses SHA-256");
    }
}
