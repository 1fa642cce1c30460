package gossipkit.tests.swim;

import static gossipkit.tests.swim.harness.Scenario.CRASHES;
import static gossipkit.tests.swim.harness.Scenario.CUTS;
import static gossipkit.tests.swim.harness.Scenario.FAST;
import static gossipkit.tests.swim.harness.Scenario.IDLE;
import static gossipkit.tests.swim.harness.Scenario.LEAVE;
import static gossipkit.tests.swim.harness.Scenario.LOST_REFUTATION;
import static gossipkit.tests.swim.harness.Scenario.METADATA;
import static gossipkit.tests.swim.harness.Scenario.OUTAGE;
import static gossipkit.tests.swim.harness.Scenario.PAUSES;
import static gossipkit.tests.swim.harness.Scenario.RESTARTS;
import static gossipkit.tests.swim.harness.Scenario.SLOW;

import gossipkit.swim.GossipConfig;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RunState;
import gossipkit.tests.swim.harness.Joins;
import gossipkit.tests.swim.harness.Scenario;
import gossipkit.tests.swim.harness.Scenario.Harm;
import net.jqwik.api.Example;

/**
 * The end-to-end checks of the SWIM lab. The runs that decide the pass need only tasks 1 to 7, so neither Gossip in
 * ticks nor retired updates. Their time limits suit a correct solution that sends one update per message.
 */
@Checks(value = Checks.GUARANTEES, builtIn = true)
public class Guarantees {

    @Example
    @Check(
            rules = {},
            falseAlarm = Joins.FALSE_ALARM)
    void everyJoinIsNoticed() {
        RunState.withDefaultSeed(() -> Joins.demandCompleteViews(12, GossipConfig.defaults()));
    }

    /** The news does not fit into one message. A pass does not need this, since task 4 allows a plain queue. */
    @Example
    @Check(
            rules = {},
            falseAlarm = Joins.FALSE_ALARM)
    void everyJoinIsNoticedAtScale() {
        Joins.demandCompleteViewsWithBacklog();
    }

    /** The news does not fit into one message, so some has to wait until other news has retired. */
    @Example
    @Check(
            rules = {},
            falseAlarm = Joins.FALSE_ALARM)
    void everyJoinIsNoticedWithMetadataPropagation() {
        Joins.demandCompleteViewsWithBacklog();
        demandNo(Harm.STALE_METADATA, METADATA);
    }

    @Example
    @Check(rules = {})
    void everyCrashIsNoticed() {
        demandNo(Harm.MISSED_CRASH, CRASHES, RESTARTS, SLOW, OUTAGE);
    }

    @Example
    @Check(rules = {})
    void falseSuspicionsAreRare() {
        demandNo(Harm.FALSE_SUSPICIONS, CUTS, SLOW, FAST);
    }

    @Example
    @Check(rules = {})
    void noRunningMemberIsDeclaredDead() {
        demandNo(Harm.FALSE_DEATH, PAUSES, CUTS, CRASHES, RESTARTS, SLOW, FAST, LOST_REFUTATION);
    }

    @Example
    @Check(rules = {})
    void noRunningMemberIsDeclaredDeadWithMetadataPropagation() {
        demandNo(Harm.FALSE_DEATH, METADATA);
    }

    @Example
    @Check(rules = {})
    void noRunningMemberIsDeclaredDeadWithLeave() {
        demandNo(Harm.FALSE_DEATH, LEAVE);
    }

    @Example
    @Check(rules = {})
    void aRestartedMemberComesBack() {
        demandNo(Harm.EXCLUSION, RESTARTS, SLOW);
    }

    @Example
    @Check(rules = {})
    void aRestartedMemberComesBackWithLeave() {
        demandNo(Harm.EXCLUSION, LEAVE);
    }

    @Example
    @Check(rules = {})
    void theClusterFallsQuiet() {
        demandNo(Harm.NOISE, PAUSES, CRASHES, RESTARTS, SLOW);
    }

    @Example
    @Check(rules = {})
    void theClusterFallsQuietWithMetadataPropagation() {
        demandNo(Harm.NOISE, METADATA);
    }

    @Example
    @Check(rules = {})
    void theClusterFallsQuietWithLeave() {
        demandNo(Harm.NOISE, LEAVE);
    }

    @Example
    @Check(rules = {})
    void theClusterFallsQuietWithFanoutLimit() {
        demandNo(Harm.NOISE, IDLE);
    }

    private static void demandNo(Harm harm, Scenario... scenarios) {
        RunState.withDefaultSeed(() -> Scenario.demandNo(harm, scenarios));
    }
}
