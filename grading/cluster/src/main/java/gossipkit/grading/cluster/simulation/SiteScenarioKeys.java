package gossipkit.grading.cluster.simulation;

import gossipkit.sim.Sites;
import gossipkit.tests.swim.simulation.PoolSimulation;
import gossipkit.tests.swim.simulation.SwimSimulation;
import java.time.Duration;
import java.util.List;

/** The scenario keys, and so the options of {@code simulate}, that set up data centres (sites). */
public final class SiteScenarioKeys {

    public static final Key SITES = Key.of(
            "sites",
            "NAME=N,...",
            "Put the members into data centres: east=10,west=10. Without sizes, the sites share --nodes evenly. A fault"
                    + " may name a site in place of its members. Name 2 to 12 sites. A name begins with a letter,"
                    + " and has up to 20 letters, digits, - and _.",
            SiteScenarioKeys::applySites);
    public static final Key WAN_LATENCY = Key.of(
            "wan-latency", "MIN..MAX", "How long a message takes between sites (default 80..120ms).", (run, text) -> {
                Quantities.Range range = Quantities.latency(text);
                return run.withSites(sitesOf(run).withLatency(range.min(), range.max()));
            });
    public static final Key WAN_LOSS = Key.of(
            "wan-loss",
            "SHARE",
            "Share of messages between sites that are lost, in addition to --loss (default none).",
            (run, text) -> run.withSites(sitesOf(run).withLoss(Quantities.share(text))));
    public static final Key TOPOLOGY = Key.of(
            "topology",
            "flat|pools",
            "swim: One cluster over all sites (flat, the default), or a fast pool in each site and a slow pool of"
                    + " bridges between them (pools).",
            SiteScenarioKeys::applyTopology);

    /** The value of {@link #TOPOLOGY} for one cluster over all sites. */
    public static final String FLAT = "flat";

    /** The value of {@link #TOPOLOGY} for a cluster (pool) in each site, linked by some members (bridges). */
    public static final String POOLS = "pools";

    private static final Duration LATENCY_MIN = Duration.ofMillis(80);
    private static final Duration LATENCY_MAX = Duration.ofMillis(120);

    static final List<Key> ALL = List.of(SITES, WAN_LATENCY, WAN_LOSS, TOPOLOGY);

    private SiteScenarioKeys() {}

    private static Scenario applySites(Scenario run, String text) {
        return run.withSites(
                new Sites(SiteListParser.parse(text, run.settings().members()), LATENCY_MIN, LATENCY_MAX, 0));
    }

    private static Scenario applyTopology(Scenario run, String text) {
        Sites sites = sitesOf(run);
        if (text.equals(FLAT)) {
            return run;
        }
        if (!text.equals(POOLS)) {
            throw new IllegalArgumentException("'" + text + "' is not a topology; choose from flat, pools");
        }
        if (!(run.lab() instanceof SwimSimulation)) {
            throw new IllegalArgumentException("only the lab swim, without --stack, can run in pools");
        }
        return run.withLab(new PoolSimulation(sites));
    }

    private static Sites sitesOf(Scenario run) {
        return run.sites()
                .orElseThrow(() -> new IllegalArgumentException("there are no sites: add --sites east=10,west=10"));
    }
}
