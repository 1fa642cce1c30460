package gossipkit.grading.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class SimulateSitesTest {

    private static final String POOLS = "solution --sites north=4,south=3 --topology pools --crash node1@5s --for 25s";

    @Test
    void textJsonAndCsvAgreeOnTheBytesBetweenSites() throws IOException {
        JsonNode json = new ObjectMapper().readTree(simulate(POOLS + " --json").ending(0));
        List<String> csv = simulate(POOLS + " --csv").ending(0).lines().toList();
        List<Long> bytes = csv.stream()
                .skip(1)
                .map(line -> Long.parseLong(line.substring(line.lastIndexOf(',') + 1)))
                .toList();

        assertThat(csv.get(0)).endsWith(",bytes_between_sites");
        assertThat(json.at("/betweenSites/bytesByRound")).map(JsonNode::asLong).isEqualTo(bytes);
        assertThat(json.at("/settings/sites/1/bridges")).map(JsonNode::asString).containsExactly("node5", "node6");
        assertThat(simulate(POOLS).ending(0))
                .contains("sites: north (node1..node4), south (node5..node7)\n")
                .containsPattern(String.format(
                        Locale.ROOT,
                        "bytes between sites +%,d\n",
                        bytes.stream().mapToLong(Long::longValue).sum()))
                .containsPattern("the crash known to all in other sites +[0-9.]+ s\n")
                .containsPattern("time without any bridge in north +0.0 s\n");
    }

    @Test
    void compareWithoutAValueSetsBothTopologiesSideBySide() {
        assertThat(simulate("solution --sites north=4,south=3 --for 10s --seeds 1 --compare")
                        .ending(0))
                .doesNotContain("deprecated")
                .containsPattern("(?s)^ +topology flat +topology pools\n.*\nbytes between sites ")
                .contains("if a member of north crashes (node4)", "if a bridge of north crashes (node1)")
                .containsPattern("\\(node1, node2\\)\n.*\n  running members believed dead at the end +0 +2\n");
    }

    @Test
    void aSiteThatNeverHeardOfAMemberDoesNotKnowOfItsCrash() {
        assertThat(simulate("solution --sites a=2,b=2 --wan-loss 100% --crash node2@1s --for 3s")
                        .ending(0))
                .containsPattern("the crash known to all in other sites +not yet\n");
    }

    @Test
    void otherLabsHaveSitesButNoPools() {
        String rumour = "solution:rumour --sites a,b --nodes 6 --for 5s";

        assertThat(simulate(rumour + " --seeds 1 --compare wan-loss=0%,100%").ending(0))
                .containsPattern("\nknow it in the end .* 50.0 %\n")
                .contains("bytes between sites")
                .doesNotContain("suspicions");
        assertThat(simulate(rumour + " --topology pools").ending(2)).contains("only the lab swim");
    }

    @Test
    void sitesAreNeitherComparedNorIgnored() {
        assertThat(simulate("solution --compare sites=a=1,b=2").ending(2)).contains("sites cannot be compared");
        assertThat(simulate("solution --sites a,b --claims").ending(2)).contains("choose either --sites or --claims");
    }

    @Test
    @Tag("weekly")
    void poolsRunTheSameInTheSandbox() {
        assertThat(simulate(POOLS + " --isolation process --csv").out())
                .hasLineCount(26)
                .isEqualTo(simulate(POOLS + " --isolation none --csv").out());
    }

    private static KitRun simulate(String arguments) {
        return KitRun.of((Object[]) ("simulate " + arguments).split(" "));
    }
}
