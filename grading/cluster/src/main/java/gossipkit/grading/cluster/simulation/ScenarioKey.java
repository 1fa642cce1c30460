package gossipkit.grading.cluster.simulation;

import gossipkit.grading.cluster.simulation.Fault.Blow;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;

/** What can be said about a run of any lab: its size and length, the network, and faults. */
public enum ScenarioKey implements Key {
    NODES(
            "N",
            "Number of members (default 50; quorum: 5).",
            (run, text) -> run.with(all -> all.withMembers(members(text)))),
    SEED("N", "Random seed (default 1).", (run, text) -> run.with(all -> all.withSeed(Quantities.seed(text)))),
    FOR(
            "TIME",
            "Length of the run in virtual time (default 60s; quorum: 6s).",
            (run, text) -> run.withLength(Quantities.duration(text))),
    LATENCY(
            "MIN..MAX",
            "How long a message takes, such as 10..50ms (default 1..20ms; quorum: 500..700ms).",
            (run, text) -> {
                Quantities.Range range = Quantities.latency(text);
                return run.with(all -> all.withLatency(range.min(), range.max()));
            }),
    LOSS(
            "SHARE",
            "Share of messages that are lost, such as 5%% (default none).",
            (run, text) -> run.with(all -> all.withLoss(Quantities.share(text)))),
    DUPLICATE(
            "SHARE",
            "Share of messages that arrive twice (default none).",
            (run, text) -> run.with(all -> all.withDuplication(Quantities.share(text)))),
    CRASH(
            "WHO@TIME",
            "Crash this many members, chosen at random, or these members: 3@10s, node3,node5@10s.",
            text -> Fault.instant(Blow.CRASH, text)),
    RESTART(
            "WHO@TIME",
            "Restart these members, or this many crashed ones: node7@20s, 2@20s.",
            text -> Fault.instant(Blow.RESTART, text)),
    LEAVE("WHO@TIME", "These members leave: node3@10s.", text -> Fault.instant(Blow.LEAVE, text)),
    PAUSE("WHO@FROM..TO", "These members pause: node3@10s..15s.", Fault::pause),
    PARTITION(
            "A|B@FROM..TO",
            "No message passes between the two sides: 0-24/25-49@15s..40s (node1 is 0), or names: node1-node25.",
            Fault::partition);

    private final String form;
    private final String meaning;
    private final boolean repeatable;
    private final BiFunction<Scenario, String, Scenario> reader;

    ScenarioKey(String form, String meaning, BiFunction<Scenario, String, Scenario> reader) {
        this(form, meaning, false, reader);
    }

    ScenarioKey(String form, String meaning, Function<String, Fault> fault) {
        this(
                form,
                meaning + " Repeatable.",
                true,
                (run, text) -> run.with(fault.apply(SiteList.expand(text, run.sites()))));
    }

    ScenarioKey(String form, String meaning, boolean repeatable, BiFunction<Scenario, String, Scenario> reader) {
        this.form = form;
        this.meaning = meaning;
        this.repeatable = repeatable;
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
        return repeatable;
    }

    @Override
    public Scenario read(Scenario run, String text) {
        return reader.apply(run, text.strip());
    }

    private static int members(String text) {
        if (text.matches("[0-9]+") && Double.parseDouble(text) > Scenario.MEMBERS_MAX) {
            throw new IllegalArgumentException(text + " members are too many: at most " + Scenario.MEMBERS_MAX);
        }
        int members = Quantities.whole(text);
        if (members < 1) {
            throw new IllegalArgumentException(members + " is too few: at least 1");
        }
        return members;
    }
}
