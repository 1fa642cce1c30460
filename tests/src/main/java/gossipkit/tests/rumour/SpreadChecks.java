package gossipkit.tests.rumour;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.rumour.harness.Values.CAKE;
import static gossipkit.tests.rumour.harness.Values.SOUP;
import static gossipkit.tests.rumour.harness.Values.rumour;

import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourSettings;
import gossipkit.sim.SimulationSettings;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Scripts;
import gossipkit.tests.rumour.harness.Conversation;
import gossipkit.tests.rumour.harness.Group;
import gossipkit.tests.rumour.harness.Step;
import java.time.Duration;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/** Task 8: whole groups of the member. */
@Checks(value = "spread", builtIn = true)
public class SpreadChecks {

    private static final int FEW = 3;
    private static final int MANY = 16;
    private static final int SOME = 8;
    private static final double LOSS = 0.1;

    /** At an odd millisecond, which no member's clock shows. */
    private static final Rumour BUS = rumour("bus", Duration.ofMillis(6_501));

    /**
     * Three members hear all in the first push tick, and tell a shorter story if they do not. Of many, whoever was
     * missed by all Pushes asks once in three ticks. Fifteen times are enough, but in one of 10<sup>15</sup> runs:
     * calculated for the publisher's first Pushes and for Pulls alone, since more Pushes only help.
     */
    @Example
    @Check(
            rules = {"H2", "H3", "C1", "Q1"},
            falseAlarm = 1e-15)
    void everybodyHearsOnceAndThenItIsQuiet() {
        demandSpread(FEW, 4, CAKE);
        demandSpread(MANY, 47, CAKE, SOUP);
    }

    private static void demandSpread(int members, int seconds, Rumour... rumours) {
        Group group = new Group(Group.calm(members, 0), RumourSettings.defaults());
        for (int publisher = 1; publisher <= rumours.length; publisher++) {
            group.publish(publisher, rumours[publisher - 1]);
        }
        group.runFor(seconds);
        for (int member = 1; member <= members; member++) {
            for (Rumour rumour : rumours) {
                demandOneDelivery(group, member, rumour);
            }
        }
        group.runFor(7);
        long pushes = group.pushesInTicks(2);
        demand(
                "C1.the-group-falls-quiet",
                pushes == 0,
                "no Push in the last 2 ticks, because all members hold all rumours",
                pushes + " Pushes");
    }

    private static void demandOneDelivery(Group group, int member, Rumour rumour) {
        long times = group.deliveries(member, rumour);
        if (times != 1) {
            String ifNever = group.holds(member, rumour) ? "H1.news-is-delivered" : "Q1.everybody-hears";
            throw new RuleBroken(
                    times == 0 ? ifNever : "H2.once-in-a-group",
                    "node" + member + " to deliver " + rumour + " once",
                    times + " times",
                    rumour.id());
        }
    }

    /**
     * One of ten messages is lost. Even if no Push ever arrived, 41 Pulls of each member would be enough, but in one of
     * 3 &times; 10<sup>13</sup> runs.
     */
    @Example
    @Check(
            rules = {"H3", "Q1"},
            falseAlarm = 3.2e-14)
    void nobodyIsMissedIfMessagesAreLost() {
        Group group = new Group(Group.calm(SOME, 1).withLoss(LOSS), RumourSettings.defaults());
        group.publish(1, CAKE).runFor(125);
        for (int member = 1; member <= SOME; member++) {
            demandHolds(
                    group.deliveries(member, CAKE) == 0 ? "Q1.everybody-hears" : "C2.cold-is-still-held",
                    group,
                    member);
        }
    }

    /** As above, all hold it before the restart, but in one of 10<sup>13</sup> runs. */
    @Example
    @Check(
            rules = {"H3", "C2", "Q2"},
            falseAlarm = 1.4e-13)
    void whoComesLateHearsByAsking() {
        Group group = new Group(Group.calm(SOME, 2), RumourSettings.defaults());
        group.publish(1, CAKE).runFor(40);
        demandHolds("C2.cold-is-still-held", group, 1);
        group.act(running -> running.restart(SOME)).runFor(5);
        demandHolds("Q2.a-newcomer-catches-up", group, SOME);
    }

    private static void demandHolds(String rule, Group group, int member) {
        if (!group.holds(member, CAKE)) {
            throw new RuleBroken(rule, "node" + member + " to hold cake", "not held", CAKE.id());
        }
    }

    @Property(tries = 4)
    @Check(rules = {"H1", "H2", "H3", "V1", "K1", "P1", "P2", "C1", "C2", "Q1", "Q2", "E1", "E2"})
    void anyGroup(
            @ForAll @IntRange(min = 3, max = 6) int members,
            @ForAll @IntRange(max = 1000) int variant,
            @ForAll boolean slow,
            @ForAll boolean faulty) {
        SimulationSettings calm = Group.calm(members, variant);
        SimulationSettings slowOrNot = slow ? calm.withLatency(Duration.ZERO, Duration.ofSeconds(3)) : calm;
        SimulationSettings network = faulty ? slowOrNot.withLoss(LOSS).withDuplication(LOSS) : slowOrNot;
        String[] rules = {"H1", "H2", "H3", "V1", "K1", "P1", "P2", "C1", "C2", "Q1", "Q2", "E1", "E2"};
        Group group = new Group(network, RumourSettings.defaults().withFanout(2).withMaxRumours(2), rules);
        group.publish(1, CAKE).runFor(2).publish(2, BUS).publish(1, SOUP).runFor(8);
        group.act(running -> running.restart(2)).runFor(10);
    }

    @Property(tries = Scripts.TRIES)
    @Check(
            rules = {"H1", "H2", "H3", "V1", "K1", "P1", "P2", "C1", "C2", "Q1", "Q2", "E1", "E2"},
            direct = true)
    void anyConversation(@ForAll("conversations") List<Step> steps, @ForAll("settings") RumourSettings settings) {
        Conversation.trial(steps, settings).demandTask(Conversation.SPREAD);
    }

    @Provide
    Arbitrary<List<Step>> conversations() {
        return Step.growing();
    }

    @Provide
    Arbitrary<RumourSettings> settings() {
        Arbitrary<Integer> any = Arbitraries.of(3, 1, 2, 2, 5, Integer.MAX_VALUE);
        return Combinators.combine(any, any, any, any).as(RumourSettings::new);
    }
}
