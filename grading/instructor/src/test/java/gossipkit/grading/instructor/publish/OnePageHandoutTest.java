package gossipkit.grading.instructor.publish;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OnePageHandoutTest {

    private static final String RULE = "\\b[DGJKLMPRSTV]\\d\\b";
    private static final String STARTER = "exercise/src/main/java/gossipkit/exercise/swim/GossipProtocol.java";

    private static HandoutFiles handout(String rules) throws IOException {
        Lab lab = CourseLabs.of("swim", "rules: " + rules);
        HandoutFiles files = new HandoutFiles(new TreeMap<>(), new TreeMap<>());
        files.add("pom.xml", "");
        new HandoutModules(KitFolder.find(), files).add(List.of(lab), "1");
        return files;
    }

    @ParameterizedTest
    @CsvSource({".md, (not needed in your course)", ".fr.md, (inutile dans votre cours)"})
    void theReadmeIsThePageAndTheDetailsAreMarkedAsNotNeeded(String suffix, String mark) throws IOException {
        HandoutFiles files = handout("page");

        assertThat(files.text("exercise/swim/README" + suffix))
                .contains("| 10 `fanout_limit` |", "no indirect probe (A)", "](RULES" + suffix + ")")
                .containsOnlyOnce("\n## ")
                .doesNotContainPattern(RULE);
        assertThat(files.text("exercise/swim/RULES" + suffix)).contains("**P3**");
        assertThat(List.of("RULES", "SUMMARY"))
                .allSatisfy(name -> assertThat(
                                files.text("exercise/swim/" + name + suffix).lines())
                        .first()
                        .asString()
                        .endsWith(mark));
    }

    @Test
    void otherPagesSayThatTheRulesEarnNothingButTheBonusKeepsThem() throws IOException {
        HandoutFiles files = handout("page");

        assertThat(files.text("exercise/swim/GLOSSARY.md")).contains("earn no points", "[P3](RULES.md#p3)");
        assertThat(files.text("exercise/swim/BONUS.md"))
                .contains("[RULES.md](RULES.md)")
                .doesNotContain("earn no points");
    }

    @Test
    void theStarterCitesNoRuleAndKeepsItsLines() throws IOException {
        assertThat(handout("page").text(STARTER))
                .doesNotContainPattern(RULE)
                .contains("earn no points")
                .hasLineCount((int) handout("true").text(STARTER).lines().count());
    }

    @Test
    void otherMarkingsKeepTheRulesInTheReadme() throws IOException {
        HandoutFiles files = handout("false");

        assertThat(files.text("exercise/swim/README.md")).contains("**P3**");
        assertThat(files.ofKit()).doesNotContainKey("exercise/swim/RULES.md");
    }
}
