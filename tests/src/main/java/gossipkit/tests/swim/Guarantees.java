package gossipkit.tests.swim;

import gossipkit.sim.Simulation;
import gossipkit.sim.SimulationSettings;
import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Measurement;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Cluster;
import gossipkit.tests.swim.harness.Invariants;
import gossipkit.tests.swim.harness.Opinion;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SwimStep;
import gossipkit.tests.swim.harness.WholeRuns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Example;

/**
 * What a membership protocol is for. The runs need tasks 1 to 7 only: no Gossip in ticks, and no update that retires.
 * Their times suit a correct class that sends one update in a message.
 */
@Checks(Checks.GUARANTEES)
public class Guarantees {

    private static final double LOSS = 0.1;

    /** For a backlog of news to be sent, so that it does not delay the news that a run is about. */
    private static final Duration SETTLING_MAX = Duration.ofSeconds(45);

    @Example
    @Check(
            rules = {},
            falseAlarm = WholeRuns.FALSE_ALARM)
    void everyJoinIsNoticed() {
        int members = 7;
        WholeRuns.demandOneWithNone("join", members, cluster -> {
            cluster.act(Simulation::joinAll);
            List<Opinion> missing;
            int seconds = 0;
            do {
                seconds += 2;
                missing = Opinion.all(cluster.runForSeconds(2)).stream()
                        .filter(opinion -> !opinion.isActive())
                        .toList();
            } while (!missing.isEmpty() && seconds < 60);
            return Opinion.count("missing entries in the views of 7 members, 60 s after they joined", missing);
        });
    }

    /** A member's own probes are enough: 9 ticks until the Ping, one until the suspicion, and 7.5 s until the death. */
    @Example
    @Check(
            rules = {},
            falseAlarm = WholeRuns.FALSE_ALARM)
    void everyCrashIsNoticed() {
        int members = 6;
        WholeRuns.demandOneWithNone("crash", members, cluster -> {
            cluster.introduceAll().runForSeconds(2);
            List<Opinion> before = Opinion.allOf(cluster, members);
            cluster.act(running -> running.crash(members)).act(running -> running.setLoss(LOSS));
            cluster.runForSeconds(25);
            List<Opinion> unaware = Opinion.allOf(cluster, members).stream()
                    .filter(opinion -> opinion.isActive() || !opinion.wasActiveIn(before))
                    .toList();
            return Opinion.count("members, of 5, that have not declared node6 dead 25 s after its crash", unaware);
        });
    }

    /**
     * A probe fails if the direct path and three relays do: 0.19 x 0.344^3 = 0.0077. More than 26 of 500 probes fail
     * with probability 1e-14. The false alarm leaves room for a rate of 0.01, since a suspect is no relay.
     */
    @Example
    @Check(
            rules = {},
            falseAlarm = 1e-11)
    void falseSuspicionsAreRare() {
        List<MemberId> suspects = new ArrayList<>();
        // Nobody dies, so that each probe has its relays.
        GossipConfig patient = GossipConfig.defaults().withSuspicionMultiplier(1000);
        SimulationSettings lossy =
                WholeRuns.settings("loss", 10).withConfig(patient).withLoss(LOSS);
        Cluster watched = new Cluster(lossy, Invariants.watching(step -> suspects.addAll(suspectedIn(step))));
        Measurement suspicions = WholeRuns.play(watched, cluster -> {
            cluster.introduceAll().runForSeconds(50);
            return new Measurement(
                    "false suspicions among 10 members in 50 s, with 10 % loss",
                    suspects.size(), suspects.stream().findFirst().map(MemberId::value));
        });
        suspicions.demandAtMost(26, "about 4");
    }

    /** What a message brings is hearsay, and was counted where it began. */
    private static List<MemberId> suspectedIn(SwimStep step) {
        return new Actions(step.actions())
                .changes().stream()
                        .filter(change -> !step.isMessage() && change.newState() == MemberState.SUSPECT)
                        .map(MembershipChange::member)
                        .toList();
    }

    /**
     * One member pauses until it has been a suspect for 1 to 2 s, of the 10 s that it has to refute. It cannot reach four
     * of the others, so the rest must pass its refutation on.
     */
    @Example
    @Check(
            rules = {},
            falseAlarm = WholeRuns.FALSE_ALARM)
    void noRunningMemberIsDeclaredDead() {
        int members = 10;
        WholeRuns.demandOneWithNone("stall", members, cluster -> {
            cluster.introduceAll().runUntilQuiet(SETTLING_MAX);
            List<Opinion> before = Opinion.all(cluster);
            cluster.act(running -> {
                running.setLoss(LOSS);
                IntStream.rangeClosed(1, 4).forEach(receiver -> running.cut(members, receiver));
            });
            List<Opinion> deaths = List.of();
            for (int second = 0; second < 20 && deaths.isEmpty(); second++) {
                if (second < 6 && !wasSuspected(cluster, members)) {
                    cluster.act(running -> running.pause(members, Duration.ofMillis(2100)));
                }
                deaths = Opinion.all(cluster.runForSeconds(1)).stream()
                        .filter(opinion -> !opinion.isActive() && opinion.wasActiveIn(before))
                        .toList();
            }
            return Opinion.count("false deaths among 10 members, with 10 % loss and a short pause of node10", deaths);
        });
    }

    private static boolean wasSuspected(Cluster cluster, int member) {
        return cluster.changesTo(MemberState.SUSPECT).stream()
                .anyMatch(change -> change.about().equals(Peer.number(member).id()));
    }

    /** The run ends before deadRetention does: a member that is forgotten would come back as a stranger. */
    @Example
    @Check(
            rules = {},
            falseAlarm = WholeRuns.FALSE_ALARM)
    void aRestartedMemberComesBack() {
        int members = 4;
        WholeRuns.demandOneWithNone("restart", members, cluster -> {
            cluster.introduceAll().runForSeconds(2).act(running -> running.crash(members));
            cluster.runForSeconds(20).act(running -> running.restart(members)).act(running -> running.join(members, 1));
            cluster.runForSeconds(20);
            List<Opinion> missing = Opinion.allOf(cluster, members).stream()
                    .filter(opinion -> !opinion.isActive())
                    .toList();
            return Opinion.count("members, of 3, that have not taken node4 back 20 s after its restart", missing);
        });
    }
}
