package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pattern of names says whose a clone is, unless the instructor names it as a submission. */
@Tag("ci")
class CloneNamesTest extends ClonesFixture {

    private static final String ROSTER = "Name,Login\nAnn Berg,ann\nBob Ek,bob\nKay Roy,kay\n";

    @BeforeEach
    void threeClones() throws Exception {
        commit("ds-ann", 60, IN_TIME);
        commit("ds-bob", 70, IN_TIME);
        commit("ds-mary-kay", 80, IN_TIME);
    }

    @Test
    void aFolderThatDeviatesFromThePatternGetsNoMarkUntilItIsNamed() throws Exception {
        assertThat(mark(COURSE, roster(ROSTER)))
                .contains("pattern of names: ds-{login}", "does not fit the pattern ds-{login}");
        assertThat(marks()).containsExactly("60.0", "70.0", "", "");

        assertThat(mark(COURSE, adjust("name,submission\nkay,in/ds-mary-kay/\n")))
                .contains("no notices");
        assertThat(marks()).containsExactly("60.0", "70.0", "80.0");
    }

    @Test
    void thePatternIsKeptUntilItIsForgotten() throws Exception {
        mark(COURSE, roster(ROSTER));
        Files.move(pathOf("ds-bob"), pathOf("ds-mary-bob"));

        assertThat(mark(COURSE)).contains("pattern of names: ds-{login}");
        assertThat(marks()).startsWith("60.0", "", "");
        assertThat(markAfterForgetting("pattern", COURSE)).contains("pattern of names: ds-mary-{login}");
        assertThat(marks()).startsWith("", "70.0", "80.0");
    }

    @Test
    void anEditedPatternCountsAndOneWithoutALoginIsRefused() throws Exception {
        mark(COURSE, roster(ROSTER));
        Path kept = Files.writeString(folder.resolve("out/terms/pattern.txt"), "DS-Mary-{login}\r\n");
        mark(COURSE);
        assertThat(marks()).startsWith("", "", "80.0");

        Files.writeString(kept, "ds-");
        assertThatThrownBy(() -> mark(COURSE)).hasMessageContaining("must have one pattern of names");
    }

    @Test
    void aPartnersSubmissionCanBeNamedAndStaysThePartners() throws Exception {
        mark(COURSE, roster(ROSTER), adjust("name,submission\nann,ds-bob\n"));

        assertThat(marks()).startsWith("70.0", "70.0", "");
    }

    @Test
    void anUnknownSubmissionStopsTheBatch() {
        assertThatThrownBy(() -> mark(COURSE, roster(ROSTER), adjust("name,submission\nkay,ds-kay\n")))
                .hasMessageContainingAll("ds-kay", "is no submission of this batch");
    }
}
