package gossipkit.grading.cluster.output;

import gossipkit.grading.cluster.metrics.Agreement;
import gossipkit.grading.cluster.metrics.Counts;
import gossipkit.grading.cluster.metrics.Detection;
import gossipkit.grading.cluster.metrics.FalseAlarms;
import gossipkit.grading.cluster.metrics.Happening;
import gossipkit.grading.cluster.metrics.Round;
import gossipkit.grading.cluster.metrics.SwimCounts;
import gossipkit.grading.cluster.metrics.Traffic;
import gossipkit.grading.cluster.output.Statistic.Expected;
import gossipkit.grading.cluster.output.Statistic.Unit;
import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.swim.MemberState;
import gossipkit.tests.swim.simulation.Hops;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The figures of a run, with what theory expects beside them. */
public final class Statistics {

    private static final String SPREAD = "Spread of news";
    private static final String MESSAGES = "Messages";

    private final ClusterRun run;
    private final Counts counts;
    private final SwimCounts swim;
    private final Theory theory;

    private Statistics(ClusterRun run, SwimCounts swim) {
        this.run = run;
        this.swim = swim;
        counts = run.counts();
        theory = new Theory(run.scenario());
    }

    static List<Statistic> of(ClusterRun run) {
        return groups(run).stream()
                .flatMap(group -> group.statistics().stream())
                .toList();
    }

    static List<StatisticGroup> groups(ClusterRun run) {
        List<StatisticGroup> usual =
                run.counts().swim().map(swim -> new Statistics(run, swim).all()).orElseGet(() -> ofNews(run));
        if (run.counts().sites().isEmpty()) {
            return usual;
        }
        // The formulas assume one cluster on one network.
        StatisticGroup sites = new StatisticGroup("Sites", SiteStatistics.of(run));
        return Stream.concat(usual.stream().map(StatisticGroup::withoutTheory), Stream.of(sites))
                .toList();
    }

    /** The figures of a run's sites and its false alarms, by their ids. Infinite stands for never. */
    public static Map<String, Double> ofSites(ClusterRun run) {
        List<Statistic> all = new ArrayList<>(SiteStatistics.of(run));
        run.counts().swim().ifPresent(swim -> all.addAll(new Statistics(run, swim).falseAlarms()));
        return all.stream()
                .collect(Collectors.toMap(Statistic::id, one -> one.measured().orElse(Double.POSITIVE_INFINITY)));
    }

    private List<StatisticGroup> all() {
        List<Statistic> spread = new ArrayList<>();
        counts.agreements().forEach(agreement -> spread.addAll(agreement(agreement)));
        spread.addAll(hops());
        TrafficStatistics traffic = new TrafficStatistics(run, theory);
        return Stream.of(
                        new StatisticGroup(SPREAD, spread),
                        new StatisticGroup("Time to notice a crash", detections()),
                        new StatisticGroup("False alarms", falseAlarms()),
                        new StatisticGroup(MESSAGES, traffic.messages()),
                        new StatisticGroup("Bytes", traffic.bytes()))
                .filter(group -> !group.statistics().isEmpty())
                .toList();
    }

    private List<Statistic> falseAlarms() {
        List<Statistic> all = new ArrayList<>();
        double probes = counts.rounds().stream().mapToLong(Round::up).sum();
        all.addAll(falseAlarms(
                "suspicions",
                "false suspicions raised",
                MemberState.SUSPECT,
                Expected.about(probes * theory.probeFails(), "direct and indirect probes lost, network whole")));
        all.addAll(falseAlarms(
                "deaths",
                "false deaths declared",
                MemberState.DEAD,
                Expected.about(0, "there is time to refute, network whole")));
        return all;
    }

    /** How long it took, after something had happened, until all that were up were right about everybody. */
    private List<Statistic> agreement(Agreement agreement) {
        Statistic time = timeUntil("all agree", agreement).with(expected(agreement.what()));
        List<Statistic> all = new ArrayList<>(List.of(time));
        long since = agreement.sinceMillis();
        double roundMillis = run.scenario().round().toMillis();
        agreement
                .agreedMillis()
                .ifPresent(agreed -> all.add(Statistic.of(
                        time.id() + ".rounds", "  in rounds", Unit.ROUNDS, (agreed - since) / roundMillis)));
        return all;
    }

    private Expected expected(List<Happening> what) {
        double spread = theory.seconds(theory.spreadRounds());
        String last = what.isEmpty() ? "" : what.get(what.size() - 1).what();
        return switch (last) {
            case "crashed" ->
                Expected.about(
                        theory.suspicionSeconds() + theory.timeoutSeconds() + spread, "detection, timeout, spreading");
            case "was healed" -> Expected.about(2 * spread, "rumours spread, and refutations, if nobody was buried");
            default -> Expected.about(spread, "log(n) to the base f+1, and ln(n)/f rounds");
        };
    }

    /**
     * Over how many members news came. Theory: if whoever is told next is told by anyone of those who know, the ways
     * are those in a random recursive tree (Devroye 1987).
     */
    private List<Statistic> hops() {
        Hops.Sum hops = swim.hops();
        double logarithm = StrictMath.log(run.members().size());
        return List.of(
                Statistic.of("hops.mean", "hops of news, mean", Unit.HOPS, hops.mean())
                        .about(logarithm, "ln(n), the mean depth of a random recursive tree"),
                Statistic.of("hops.max", "hops of news, longest", Unit.HOPS, hops.max())
                        .about(StrictMath.E * logarithm, "e ln(n), the height of such a tree"));
    }

    private List<Statistic> detections() {
        List<Detection> crashes = swim.detections();
        if (crashes.isEmpty()) {
            return List.of();
        }
        double suspicion = theory.suspicionSeconds();
        double declared = suspicion + theory.timeoutSeconds();
        double known = declared + theory.seconds(theory.spreadRounds());
        return List.of(
                Statistic.median(crashes, Detection.Stage.SUSPECTED)
                        .about(suspicion, "a round until it is probed, one until that has failed"),
                Statistic.median(crashes, Detection.Stage.DECLARED).about(declared, "and the suspicion timeout"),
                Statistic.median(crashes, Detection.Stage.KNOWN)
                        .about(known, "and at most the spreading of the suspicion"));
    }

    private List<Statistic> falseAlarms(String id, String title, MemberState state, Expected expected) {
        FalseAlarms alarms = swim.falseAlarms();
        String of = "false." + id;
        return List.of(
                Statistic.of(of, title, Unit.TIMES, alarms.raised(state)).with(expected),
                Statistic.of(of + ".split", "  of them while it was split", Unit.TIMES, alarms.raisedWhileSplit(state)),
                Statistic.of(of + ".adopted", "  adopted from others", Unit.TIMES, alarms.adopted(state)));
    }

    /** The figures of a run in which news spreads among members that do not watch each other. */
    private static List<StatisticGroup> ofNews(ClusterRun run) {
        List<Statistic> spread = run.counts().agreements().stream()
                .map(agreement -> timeUntil("all know", agreement))
                .toList();
        List<Statistic> all = new ArrayList<>();
        Traffic traffic = run.counts().traffic();
        Traffic.Sum sent = traffic.all();
        all.add(Statistic.of("messages", "messages sent", Unit.MESSAGES, sent.messages()));
        traffic.sent().forEach((kind, sum) -> all.add(Statistic.sent(kind, sum)));
        traffic.lost().forEach((why, lost) -> all.add(Statistic.lost("messages lost: " + why, why, lost, run)));
        all.add(Statistic.of("bytes", "bytes sent", Unit.BYTES, sent.bytes()));
        return List.of(new StatisticGroup(SPREAD, spread), new StatisticGroup(MESSAGES, all));
    }

    private static Statistic timeUntil(String outcome, Agreement agreement) {
        String what = agreement.what().stream().map(Happening::text).collect(Collectors.joining(", "));
        String title = outcome + " after " + (what.isEmpty() ? "the start" : what);
        long since = agreement.sinceMillis();
        return Statistic.after("agreement." + since, title, since, agreement.agreedMillis());
    }
}
