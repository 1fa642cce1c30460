package gossipkit.grading.cluster.output;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import gossipkit.grading.cluster.metrics.SiteCounts;
import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.grading.cluster.simulation.SiteKey;
import gossipkit.grading.core.base.JsonText;
import gossipkit.sim.SimulationSettings;
import java.util.List;
import java.util.Map;

/** A run for programs. Times are virtual milliseconds since its start; what never happened is null. */
public final class SimulationJson {

    private static final int SCHEMA = 1;
    private static final JsonMapper JSON =
            JsonMapper.builder().addModule(new Jdk8Module()).build();

    private SimulationJson() {}

    /** All that {@link SimulationText} tells, and every crash, with more keys in {@code settings}. */
    public static String of(ClusterRun run, Map<String, Object> moreSettings) {
        ObjectNode document = JSON.createObjectNode().put("schema", SCHEMA).put("subject", run.subject());
        document.set("settings", settings(run).setAll(JSON.<ObjectNode>valueToTree(moreSettings)));
        document.put("endMillis", run.endMillis());
        document.put("failure", run.failure().map(failure -> failure.found()).orElse(null));
        document.set("rounds", JSON.valueToTree(run.counts().rounds()));
        document.set("crashes", JSON.valueToTree(run.counts().detections()));
        run.counts().sites().ifPresent(counts -> document.set("betweenSites", betweenSites(counts)));
        ArrayNode statistics = document.putArray("statistics");
        Statistics.of(run).forEach(statistic -> statistics.add(statistic(statistic)));
        if (!run.counts().outcome().isEmpty()) {
            document.set("outcome", JSON.valueToTree(run.counts().outcome()));
        }
        return JsonText.of(document);
    }

    private static ObjectNode settings(ClusterRun run) {
        SimulationSettings settings = run.scenario().settings();
        ObjectNode node = JSON.createObjectNode()
                .put("nodes", settings.members())
                .put("seed", settings.seed())
                .put("forMillis", run.scenario().length().toMillis())
                .put("roundMillis", run.scenario().round().toMillis())
                .put("latencyMinMillis", settings.latencyMin().toMillis())
                .put("latencyMaxMillis", settings.latencyMax().toMillis())
                .put("loss", settings.loss())
                .put("duplicate", settings.duplication())
                .put("members", run.scenario().lab().text(run.scenario().config()));
        run.scenario()
                .sites()
                .ifPresent(sites -> node.put("topology", run.scenario().hasPools() ? SiteKey.POOLS : SiteKey.FLAT)
                        .put("wanLatencyMinMillis", sites.latencyMin().toMillis())
                        .put("wanLatencyMaxMillis", sites.latencyMax().toMillis())
                        .put("wanLoss", sites.loss())
                        .set("sites", JSON.valueToTree(SiteLayout.of(run.scenario()))));
        return node;
    }

    private static ObjectNode betweenSites(SiteCounts counts) {
        ObjectNode node = JSON.createObjectNode();
        node.set("bytesByRound", JSON.valueToTree(counts.bytesByRound()));
        node.set(
                "crashes",
                JSON.valueToTree(
                        counts.beliefs().map(SiteCounts.Beliefs::detections).orElse(List.of())));
        return node;
    }

    private static ObjectNode statistic(Statistic statistic) {
        ObjectNode node = JSON.createObjectNode()
                .put("id", statistic.id())
                .put("title", statistic.title().strip())
                .put("unit", statistic.unit().word())
                .put(
                        "measured",
                        statistic.measured().isPresent() ? statistic.measured().getAsDouble() : null);
        statistic
                .expected()
                .ifPresent(theory -> node.putObject("theory")
                        .put("relation", theory.relation())
                        .put("value", theory.value())
                        .put("why", theory.why()));
        return node;
    }
}
