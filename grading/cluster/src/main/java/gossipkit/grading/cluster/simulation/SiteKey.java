package gossipkit.grading.cluster.simulation;

import gossipkit.sim.Sites;
import gossipkit.tests.swim.simulation.PoolSimulation;
import gossipkit.tests.swim.simulation.SwimSimulation;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

/** What can be said about the data centres of a run. */
public enum SiteKey implements Key {
    SITES(
            "NAME=N,...",
            "Put the members into data centres: east=10,west=10. Without sizes, the sites share --nodes evenly. A fault"
                    + " may name a site in place of its members. Name 2 to 12 sites. A name begins with a letter,"
                    + " and has up to 20 letters, digits, - and _.",
            SiteKey::sites),
    WAN_LATENCY("MIN..MAX", "How long a message takes between sites (default 80..120ms).", (run, text) -> {
        Quantities.Range range = Quantities.latency(text);
        return run.withSites(sitesOf(run).withLatency(range.min(), range.max()));
    }),
    WAN_LOSS(
            "SHARE",
            "Share of messages between sites that are lost, in addition to --loss (default none).",
            (run, text) -> run.withSites(sitesOf(run).withLoss(Quantities.share(text)))),
    TOPOLOGY(
            "flat|pools",
            "swim: One cluster over all sites (flat, the default), or a fast pool in each site and a slow pool of"
                    + " bridges between them (pools).",
            SiteKey::topology);

    /** The value of {@link #TOPOLOGY} for one cluster over all sites. */
    public static final String FLAT = "flat";

    /** The value of {@link #TOPOLOGY} for pools with bridges. */
    public static final String POOLS = "pools";

    private static final Duration LATENCY_MIN = Duration.ofMillis(80);
    private static final Duration LATENCY_MAX = Duration.ofMillis(120);

    private final String form;
    private final String meaning;
    private final BiFunction<Scenario, String, Scenario> reader;

    SiteKey(String form, String meaning, BiFunction<Scenario, String, Scenario> reader) {
        this.form = form;
        this.meaning = meaning;
        this.reader = reader;
    }

    @Override
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public String form() {
        return form;
    }

    @Override
    public String meaning() {
        return meaning;
    }

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public Scenario read(Scenario run, String text) {
        return reader.apply(run, text);
    }

    /** Whether the user said anything about this key. */
    public boolean isIn(List<Said> said) {
        return said.stream().anyMatch(one -> one.key() == this);
    }

    private static Scenario sites(Scenario run, String text) {
        return run.withSites(new Sites(SiteList.parse(text, run.settings().members()), LATENCY_MIN, LATENCY_MAX, 0));
    }

    private static Scenario topology(Scenario run, String text) {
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
