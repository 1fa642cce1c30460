package gossipkit.tests.rumour;

import static gossipkit.tests.CarelessCaller.tryToEmpty;
import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.rumour.harness.Values.BOB;
import static gossipkit.tests.rumour.harness.Values.CAKE;
import static gossipkit.tests.rumour.harness.Values.CAT;
import static gossipkit.tests.rumour.harness.Values.FAR_FUTURE;
import static gossipkit.tests.rumour.harness.Values.LONG_AGO;
import static gossipkit.tests.rumour.harness.Values.PEERS;
import static gossipkit.tests.rumour.harness.Values.RAIN;
import static gossipkit.tests.rumour.harness.Values.SOUP;

import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourAction;
import gossipkit.rumour.RumourMessage.Known;
import gossipkit.rumour.RumourMessage.Pull;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.rumour.Rumours;
import gossipkit.sim.ProtocolCrash;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Trial;
import gossipkit.tests.rumour.harness.Actions;
import gossipkit.tests.rumour.harness.Conversation;
import gossipkit.tests.rumour.harness.Member;
import gossipkit.tests.rumour.harness.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 7: the same calls give the same run, and nobody outside can change a member. */
@Checks(value = "replay", builtIn = true)
public class ReplayChecks {

    private static final int TICKS = 20;

    /** Whatever the draws are, two streams agree in all of 20 ticks with a probability below 10<sup>-13</sup>. */
    @Example
    @Check(rules = "D1", falseAlarm = 1e-13)
    void theSameSeedGivesTheSameRun() {
        List<Actions> run = run(1);
        List<Actions> again = run(1);
        for (int tick = 0; tick < TICKS; tick++) {
            String what = "in tick " + (tick + 1) + " the same as in a first run with this seed";
            demandEqual("D1.same-seed-same-actions", what, run.get(tick), again.get(tick));
        }
        boolean sends = run.stream().anyMatch(tick -> !tick.sends().isEmpty());
        demand("P1.hot-rumours-are-pushed", sends, "a Push in one of 20 ticks", "no message");
        demand(
                "D1.the-seed-matters",
                !run.equals(run(2)),
                "other peers in 20 ticks with another seed",
                "the same peers in each tick");
    }

    /** A view that is wrong from the start says nothing about R2. */
    private static Member withCake() {
        Member ann = Member.start();
        ann.isGiven(CAKE);
        demandEqual("V1.held-names-all", "held()", Set.of("cake"), ann.held());
        demandEqual("V1.hot-names-the-hot", "hot()", Set.of("cake"), ann.hot());
        return ann;
    }

    private static List<Actions> run(long seed) {
        Member ann = Member.start(RumourSettings.defaults(), seed);
        ann.hears(BOB, CAKE, SOUP, RAIN);
        List<Actions> run = new ArrayList<>();
        for (int tick = 0; tick < TICKS; tick++) {
            run.add(ann.tick(PEERS));
        }
        return run;
    }

    @Example
    @Check(rules = "R2")
    void whatIsReturnedDoesNotChangeLater() {
        Member ann = withCake();
        Set<String> held = ann.ask("held()", Rumours::held);
        Set<String> hot = ann.ask("hot()", Rumours::hot);
        List<RumourAction> actions = ann.ask("publish(soup)", member -> member.publish(SOUP));
        List<RumourAction> returned = new ArrayList<>(actions);
        ann.hears(CAT, RAIN);
        ann.tick(PEERS);
        demandEqual("R2", "a set that held() returned earlier", Set.of("cake"), held);
        demandEqual("R2", "a set that hot() returned earlier", Set.of("cake"), hot);
        demandEqual("R2", "a list of actions returned earlier", returned, actions);
    }

    @Example
    @Check(rules = "R2")
    void whoeverChangesWhatIsReturnedDoesNotChangeTheMember() {
        Member ann = withCake();
        tryToEmpty(ann.ask("held()", Rumours::held));
        tryToEmpty(ann.ask("hot()", Rumours::hot));
        demandEqual("R2", "held() after a caller has emptied what it got", Set.of("cake"), ann.held());
        demandEqual("R2", "hot() after a caller has emptied what it got", Set.of("cake"), ann.hot());
    }

    @Example
    @Check(rules = "R1")
    void nothingIsTooLargeOrTooStrange() {
        int most = Integer.MAX_VALUE;
        Member ann = Member.start(new RumourSettings(most, most, most, most));
        ann.receive(BOB, new Known(Set.of("never heard of")));
        ann.receive(BOB, new Push(List.of()));
        ann.receive(BOB, new Known(Set.of()));
        ann.receive(CAT, new Pull(Set.of("never heard of")));
        Rumour forEver = new Rumour("", FAR_FUTURE, "");
        ann.isGiven(forEver);
        ann.demandDelivered(ann.publish(new Rumour("long ago", LONG_AGO, "")));
        ann.tick(List.of());
        ann.tick(PEERS);
        ann.learnsKnown(BOB, forEver);
        ann.tick(PEERS);
        demandEqual("V1.held-names-all", "held()", Set.of(""), ann.held());
    }

    @Example
    @Check(rules = "R1")
    void nullIsRefusedAndChangesNothing() {
        Member ann = Member.start();
        ann.hears(BOB, CAKE);
        Push push = new Push(List.of(SOUP));
        demandRefused(ann, "publish(null)", member -> member.publish(null));
        demandRefused(ann, "tick(null)", member -> member.tick(null));
        demandRefused(ann, "handleMessage(bob, null)", member -> member.handleMessage(BOB, null));
        demandRefused(ann, "handleMessage(null, Push[soup])", member -> member.handleMessage(null, push));
        demandEqual("R1", "held() after the calls with null", Set.of("cake"), ann.held());
    }

    private static void demandRefused(Member ann, String what, Function<Rumours, List<?>> call) {
        try {
            ann.ask(what, call);
        } catch (ProtocolCrash crash) {
            if (crash.getCause() instanceof NullPointerException) {
                return;
            }
            throw crash;
        }
        throw ann.notRefused(what);
    }

    @Property(tries = Trial.CARELESS_TRIES)
    @Check(rules = {"R1", "R2"})
    void anyCarelessCaller(@ForAll("mixed") List<Step> steps) {
        Conversation.trial(steps, RumourSettings.defaults().withCoolAfter(2)).demandRobustness();
    }

    @Provide
    Arbitrary<List<Step>> mixed() {
        return Step.mixed();
    }
}
