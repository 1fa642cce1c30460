package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Teams whose members each have a repository. */
@Tag("ci")
class CloneTeamsTest extends ClonesFixture {

    private static final String ROSTER = "Name\nann\nbob\n";
    private static final String OWLS = "name,group\nann,owls\nbob,owls\n";

    @BeforeEach
    void bobWorks() throws Exception {
        handOut("bob");
        commit("bob", 60, EARLY);
        commit("bob", 90, IN_TIME);
    }

    @ParameterizedTest
    @ValueSource(strings = {"untouched", "empty", "behind", "identical"})
    void aPartnersRepositoryWithoutWorkOfItsOwnIsIgnored(String state) throws Exception {
        git("ann", EARLY, "init");
        switch (state) {
            case "untouched" -> git("ann", EARLY, "pull", "../../handout");
            case "behind" -> {
                git("ann", EARLY, "pull", "../bob");
                git("ann", EARLY, "reset", "--hard", "HEAD~");
            }
            case "identical" -> git("ann", EARLY, "pull", "../bob");
            default -> assertThat(state).isEqualTo("empty");
        }

        assertThat(mark(COURSE, roster(ROSTER), groups(OWLS))).contains("no notices");
        assertThat(marks()).containsExactly("90.0", "90.0");
    }

    @Test
    void repositoriesWithDifferentWorkLeaveNoMarkUntilOneIsNamed() throws Exception {
        handOutTo("ann");
        commit("ann", 70, IN_TIME);

        assertThat(mark(COURSE, roster(ROSTER), groups(OWLS)))
                .contains("has several submissions: ann, bob", "(rule 5)");
        assertThat(marks()).containsExactly("", "");
        assertThat(mark(COURSE, adjust("name,submission\nann,bob\nbob,bob\n"))).contains("no notices");
        assertThat(marks()).containsExactly("90.0", "90.0");
    }

    @Test
    void aNamedCommitSaysWhichRepositoryCounts() throws Exception {
        handOutTo("ann");
        commit("ann", 70, IN_TIME);
        String table = "name,commit\nann,%1$s\nbob,%1$s\n".formatted(head("bob"));

        assertThat(mark(COURSE, roster(ROSTER), groups(OWLS), adjust(table))).contains("no notices");
        assertThat(marks()).containsExactly("90.0", "90.0");
    }

    @Test
    @Tag("weekly")
    void workThatAPartnerContinuesLateIsStillInTime() throws Exception {
        git("ann", LATE, "clone", "../bob", ".");
        commit("ann", 92, LATE);

        assertThat(mark(COURSE, roster(ROSTER), groups(OWLS))).contains("no notices");
        assertThat(marks()).containsExactly("90.0", "90.0");
    }

    @Test
    void aGroupOnTheRosterSharesNoRepository() throws Exception {
        handOutTo("ann");
        mark(COURSE, roster("Name,Group\nann,owls\nbob,owls\n"));

        assertThat(marks()).containsExactly("0.0", "90.0");
    }

    @Test
    void learnersWhoWroteCommitsInAnothersRepositoryGetNoZero() throws Exception {
        handOutTo("ann");
        commitAs("ann <ann@home.example>", "bob", 92, IN_TIME);
        commitAs("Cy <7+cy@users.noreply.github.com>", "bob", 94, IN_TIME);

        assertThat(mark(COURSE, roster(ROSTER + "cy\n")))
                .containsPattern("no mark for ann: .*wrote commits in bob.*rule 6")
                .contains("no mark for cy: handed in nothing, but wrote commits in bob");
        assertThat(marks()).containsExactly("", "94.0", "");
        assertThat(mark(COURSE, groups(OWLS + "cy,owls\n"))).contains("no notices");
        assertThat(marks()).containsExactly("94.0", "94.0", "94.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"submodule", "branch"})
    @Tag("weekly")
    void anUntouchedRepositoryGivesNoZeroIfAPartnersMayHideWork(String place) throws Exception {
        handOutTo("ann");
        git("bob", IN_TIME, "branch", "work");
        git("bob", IN_TIME, "reset", "--hard", "HEAD~2");
        if (place.equals("submodule")) {
            git("../lab", IN_TIME, "clone", "--branch=work", urlOf("bob"), ".");
            git("../bob", IN_TIME, "clone", "../handout", ".");
            addSubmodule("../bob", "../lab");
            Files.move(pathOf("bob"), pathOf("../old"));
            cloneAnew("bob");
        }
        mark(COURSE, roster(ROSTER), groups(OWLS));

        assertThat(marks()).containsExactly("", "");
    }
}
