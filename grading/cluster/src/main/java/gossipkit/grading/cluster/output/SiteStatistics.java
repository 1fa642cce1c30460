package gossipkit.grading.cluster.output;

import gossipkit.grading.cluster.metrics.Detection;
import gossipkit.grading.cluster.metrics.SiteCounts;
import gossipkit.grading.cluster.output.Statistic.Unit;
import gossipkit.grading.cluster.simulation.ClusterRun;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds the extra statistics that {@code simulate} prints for a run with several data centres (sites). */
final class SiteStatistics {

    private SiteStatistics() {}

    static List<Statistic> of(ClusterRun run) {
        SiteCounts counts = run.counts().sites().orElseThrow();
        List<Statistic> all = new ArrayList<>();
        all.add(Statistic.of("sites.messages", "messages between sites", Unit.MESSAGES, counts.messages()));
        all.add(Statistic.of("sites.bytes", "bytes between sites", Unit.BYTES, counts.bytes()));
        counts.beliefs().ifPresent(beliefs -> {
            all.add(Statistic.of(
                    "sites.false.suspicions", "false suspicions between sites", Unit.TIMES, beliefs.falseSuspicions()));
            all.addAll(crashDetectionTimes(Detection.lasting(beliefs.detections())));
            if (run.scenario().hasPools()) {
                all.addAll(timesWithoutBridge(SiteLayout.of(run.scenario()), beliefs));
            }
            all.add(Statistic.of(
                    "sites.believed_dead",
                    "running members believed dead at the end",
                    Unit.MEMBERS,
                    beliefs.believedDead()));
        });
        return all;
    }

    private static List<Statistic> crashDetectionTimes(List<Detection> crashes) {
        return crashes.isEmpty()
                ? List.of()
                : List.of(
                        Statistic.median(
                                "sites.declared", "first known in another site", crashes, Detection::declaredAt),
                        Statistic.median("sites.known", "known to all in other sites", crashes, Detection::learnedAt));
    }

    /** Covers each site that lost a bridge, a member that links it to other sites. */
    private static List<Statistic> timesWithoutBridge(List<SiteLayout> sites, SiteCounts.Beliefs beliefs) {
        Set<String> crashed =
                beliefs.detections().stream().map(Detection::member).collect(Collectors.toSet());
        List<Statistic> all = new ArrayList<>();
        for (SiteLayout site : sites) {
            long millis = beliefs.millisWithoutBridge().get(site.name());
            if (millis > 0 || site.bridges().stream().anyMatch(crashed::contains)) {
                all.add(Statistic.after(
                        "sites.without_bridge." + site.name(),
                        "time without any bridge in " + site.name(),
                        0,
                        OptionalLong.of(millis)));
            }
        }
        return all;
    }
}
