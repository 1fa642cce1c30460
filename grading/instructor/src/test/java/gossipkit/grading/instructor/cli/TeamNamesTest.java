package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TeamNamesTest {

    private MarksDesk desk;

    @BeforeEach
    void open(@TempDir Path folder) {
        desk = new MarksDesk(folder);
    }

    @ParameterizedTest
    @CsvSource({
        "Otters,otters-versions,2",
        "Otters,Versions_otters.zip,2",
        "1,group-1-versions,2",
        "bob-ann,bob-ann-versions,2",
        "ann,ann-versions,1",
        "Otters,otters-ann-versions,1",
        "Otters,otters-stranger-versions,0",
        "ann-emmy,ann-emmy-versions,0",
        "Team 1,team-11-versions,0"
    })
    void theLabsNameMayStandBesideATeams(String team, String submission, int authors) {
        desk.write("in/" + submission, "");
        run(team, team);

        assertThat(desk.sheet().authorsOf(submission)).hasSize(authors);
    }

    @Test
    void sharedPartsMaySurroundATeamsName() {
        for (int team = 1; team <= 3; team++) {
            desk.write("in/ds-team-" + team + "-task-2", "");
        }
        run("Team 1", "Team 2");

        assertThat(desk.out("final.csv")).content().contains("Ann,ds-team-1-task-2,", "Bob,ds-team-2-task-2,");
    }

    @ParameterizedTest
    @CsvSource({
        "Otters,Oters,true", "Night Owls,night-owls,true", "Team 1,team-01,true", "Team 1,1,true",
        "Otters,otters,false", "Team 1,Team 2,false", "Team 11,Team 1-2,false", "TutorialA,TutorialB,false",
        "Team II,Team III,false", "Red,Blue,false"
    })
    void aLearnerWhomASpellingLeavesOutIsListed(String one, String other, boolean listed) {
        desk.write("in/" + one, "");

        assertThat(run(one, other).contains("check Bob: the groups")).isEqualTo(listed);
    }

    @Test
    void similarTeamsThatBothHandInAreNotListed() {
        desk.write("in/bats", "");
        desk.write("in/cats", "");

        assertThat(run("Bats", "Cats")).doesNotContain("two teams");
    }

    private String run(String ann, String bob) {
        return desk.run(80, desk.table("roster", "Name,Group~Emmy,~Ann," + ann + "~Bob," + bob));
    }
}
