package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An old commit that is too large or has an odd date harms no other commit. */
@Tag("weekly")
class OddCommitsTest extends ClonesFixture {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "4102444800 +0000",
                "-86400 +0000",
                "yesterday",
                "99999999999999999999 +0000",
                "1803000000 +9999",
                "1803000000 +051800",
                "1803000000"
            })
    void anOddDateMakesNoLaterCommitLate(String date) throws Exception {
        commit("ann", 40, EARLY);
        String person = "ann <ann@uni.example> " + date;
        String text = "tree %s\nauthor %s\ncommitter %2$s\n\nWork\n"
                .formatted(git("ann", EARLY, "rev-parse", "HEAD^{tree}"), person);
        String odd = gitWithInput("ann", text, "hash-object", "-t", "commit", "-w", "--literally", "--stdin");
        git("ann", EARLY, "update-ref", "HEAD", odd);
        commit("ann", 90, IN_TIME);

        for (String course : List.of(COURSE, STRICT)) {
            assertThat(mark(course)).contains("no notices");
            assertThat(marks()).containsExactly("90.0");
            assertThat(noteOn("ann")).endsWith("the last one in time");
        }
    }

    @Test
    void aCommitThatIsTooLargeLeavesNoMarkOnlyIfItCouldBeTheBest() throws Exception {
        for (String name : List.of("ann", "bob", "cy")) {
            commit(name, 40, EARLY);
            commitTooManyFiles(name);
        }
        commit("ann", 90, IN_TIME);
        commit("bob", 90, LATE);
        commitTypo("cy", 90, IN_TIME);

        assertThat(mark(COURSE)).contains("2 notices", "has a commit with more than 20000 files");
        assertThat(marks()).containsExactly("90.0", "", "");
    }

    /** The files are not checked out, so the next commit deletes them. */
    private void commitTooManyFiles(String clone) throws Exception {
        String blob = git(clone, EARLY, "rev-parse", "HEAD:" + SOURCE);
        String files = IntStream.rangeClosed(0, 20_000)
                .mapToObj(number -> "100644 " + blob + "\tdata/" + number + "\n")
                .collect(Collectors.joining());
        gitWithInput(clone, files, "update-index", "--index-info");
        git(clone, EARLY, "commit", "--quiet", "-m", "Data");
    }
}
