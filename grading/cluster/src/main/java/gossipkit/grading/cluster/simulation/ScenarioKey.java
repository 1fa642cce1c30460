package gossipkit.grading.cluster.simulation;

import gossipkit.grading.cluster.simulation.Fault.Blow;
import gossipkit.grading.core.base.Durations;
import java.util.List;
import java.util.function.Function;

/** What can be said about a run of any lab: its size and length, the network, and faults. */
public final class ScenarioKey {

    public static final Key NODES = Key.of(
            "nodes",
            "N",
            "Number of members (default 50; quorum: 5).",
            (run, text) -> run.with(all -> all.withMembers(members(text))));
    public static final Key SEED = Key.of(
            "seed",
            "N",
            "Random seed (default 1).",
            (run, text) -> run.with(all -> all.withSeed(Quantities.seed(text))));
    public static final Key FOR = Key.of(
            "for",
            "TIME",
            "Length of the run in virtual time (default 60s; quorum: 6s).",
            (run, text) -> run.withLength(Durations.parse(text)));
    public static final Key LATENCY = Key.of(
            "latency",
            "MIN..MAX",
            "How long a message takes, such as 10..50ms (default 1..20ms; broadcast: 5ms; quorum: 500..700ms).",
            (run, text) -> {
                Quantities.Range range = Quantities.latency(text);
                return run.with(all -> all.withLatency(range.min(), range.max()));
            });
    public static final Key LOSS = Key.of(
            "loss",
            "SHARE",
            "Share of messages that are lost, such as 5%% (default none).",
            (run, text) -> run.with(all -> all.withLoss(Quantities.share(text))));
    public static final Key DUPLICATE = Key.of(
            "duplicate",
            "SHARE",
            "Share of messages that arrive twice (default none).",
            (run, text) -> run.with(all -> all.withDuplication(Quantities.share(text))));
    public static final Key CRASH = fault(
            "crash",
            "WHO@TIME",
            "Crash this many members, chosen at random, or these members: 3@10s, node3,node5@10s.",
            text -> Fault.instant(Blow.CRASH, text));
    public static final Key RESTART = fault(
            "restart",
            "WHO@TIME",
            "Restart these members, or this many crashed ones: node7@20s, 2@20s.",
            text -> Fault.instant(Blow.RESTART, text));
    public static final Key LEAVE =
            fault("leave", "WHO@TIME", "These members leave: node3@10s.", text -> Fault.instant(Blow.LEAVE, text));
    public static final Key PAUSE =
            fault("pause", "WHO@FROM..TO", "These members pause: node3@10s..15s.", Fault::pause);
    public static final Key PARTITION = fault(
            "partition",
            "A|B@FROM..TO",
            "No message passes between the two sides: 0-24/25-49@15s..40s (node1 is 0), or names: node1-node25.",
            Fault::partition);

    static final List<Key> BASICS = List.of(NODES, SEED, FOR, LATENCY, LOSS, DUPLICATE);
    static final List<Key> FAULTS = List.of(CRASH, RESTART, LEAVE, PAUSE, PARTITION);

    private ScenarioKey() {}

    private static Key fault(String word, String form, String meaning, Function<String, Fault> fault) {
        return new Key(
                word,
                form,
                meaning + " Repeatable.",
                true,
                (run, text) -> run.with(fault.apply(SiteListParser.expand(text, run.sites()))));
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
