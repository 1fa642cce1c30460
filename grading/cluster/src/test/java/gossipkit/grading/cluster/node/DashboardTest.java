package gossipkit.grading.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.net.Address;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The Grafana dashboard against a scrape of a running node. */
@Timeout(300)
class DashboardTest {

    /** Prometheus adds this label to each sample. */
    private static final String INSTANCE = "instance";

    private static JsonNode dashboard;
    private static List<String> samples;

    @BeforeAll
    static void scrapeANodeThatHasJoined() throws IOException, InterruptedException {
        dashboard = new JsonMapper()
                .readTree(Checkout.path("exercise/swim/grafana-dashboard.json").toFile());
        Address http = LocalCluster.freeAddress();
        try (TestNode a = new TestNode("a");
                TestNode b = new TestNode("b", a.address())) {
            b.awaitReport("a: ALIVE, new");
            NodeServer server = new NodeServer(b.node(), http);
            try (InputStream scrape =
                    URI.create("http://" + http + "/metrics").toURL().openStream()) {
                samples = new String(scrape.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> !line.startsWith("#"))
                        .toList();
            } finally {
                server.close();
            }
        }
    }

    @Test
    void eachQueryFindsItsMetricsLabelsAndLabelValues() {
        assertThat(dashboard.findParents("expr")).isNotEmpty().allSatisfy(target -> {
            String query = target.get("expr").asString();
            List<String> labels = matches(
                            "(?<=by \\()\\w+|(?<=\\{\\{)\\w+|\\w+(?==~)",
                            query + target.path("legendFormat").asString())
                    .stream()
                    .map(MatchResult::group)
                    .filter(label -> !INSTANCE.equals(label))
                    .toList();
            assertThat(matches("(\\w+)\\{([^}]*)}", query))
                    .as(query)
                    .isNotEmpty()
                    .allSatisfy(selector -> assertScraped(selector.group(1), selector.group(2), labels));
        });
    }

    private static void assertScraped(String metric, String matchers, List<String> labels) {
        assertThat(samples).as("%s{%s} with %s", metric, matchers, labels).anySatisfy(sample -> {
            assertThat(metricOf(sample)).isEqualTo(metric);
            assertThat(labels).allSatisfy(label -> assertThat(sample).containsPattern("[{,]" + label + "="));
            assertThat(matches("\\w+=\"[^\"]*\"", matchers))
                    .allSatisfy(pair -> assertThat(sample).contains(pair.group()));
        });
    }

    @Test
    void theDashboardNamesExactlyTheMetricsOfTheScrape() {
        assertThat(matches("gossipkit_\\w+", dashboard.toString()))
                .map(MatchResult::group)
                .hasSameElementsAs(samples.stream().map(DashboardTest::metricOf).toList());
    }

    @Test
    void eachColouredSeriesIsAStateOfTheScrape() {
        assertThat(dashboard.findValues("matcher"))
                .isNotEmpty()
                .allSatisfy(
                        matcher -> assertScraped("gossipkit_members", "state=" + matcher.get("options"), List.of()));
    }

    @Test
    void everyPanelAndQueryUsesTheDataSourceThatTheUserChooses() {
        JsonNode variable = dashboard.at("/templating/list/0");
        assertThat(variable.path("type").asString()).isEqualTo("datasource");
        String chosen = "${" + variable.path("name").asString() + "}";
        assertThat(dashboard.findParents("gridPos"))
                .isNotEmpty()
                .allMatch(panel -> chosen.equals(panel.at("/datasource/uid").asString()));
        assertThat(dashboard.findValues("datasource"))
                .allMatch(source -> chosen.equals(source.path("uid").asString()));
    }

    private static String metricOf(String sample) {
        return sample.split("[{ ]", 2)[0];
    }

    private static List<MatchResult> matches(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().toList();
    }
}
