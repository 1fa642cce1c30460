package gossipkit.tests.rumour;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.Demands.demandNoSymptom;
import static gossipkit.tests.rumour.harness.Demands.demandFair;
import static gossipkit.tests.rumour.harness.Values.BOB;
import static gossipkit.tests.rumour.harness.Values.CAKE;
import static gossipkit.tests.rumour.harness.Values.CAT;
import static gossipkit.tests.rumour.harness.Values.ONE_PUSH;
import static gossipkit.tests.rumour.harness.Values.PEERS;
import static gossipkit.tests.rumour.harness.Values.PUSH_ONLY;
import static gossipkit.tests.rumour.harness.Values.RAIN;
import static gossipkit.tests.rumour.harness.Values.SOUP;

import gossipkit.net.Address;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.rumour.harness.Actions;
import gossipkit.tests.rumour.harness.Conversation;
import gossipkit.tests.rumour.harness.Load;
import gossipkit.tests.rumour.harness.Member;
import gossipkit.tests.rumour.harness.Step;
import gossipkit.tests.rumour.harness.Step.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 3: each tick tells what is hot to a few peers. */
@Checks("push")
public class PushChecks {

    private static final int DRAWS = 1_000;

    @Example
    @Check(rules = "P1")
    void newsIsToldToAFewPeers() {
        Member ann = Member.start(PUSH_ONLY);
        ann.publish(CAKE);
        Actions actions = ann.pushTick(PEERS);
        Set<Address> told = new HashSet<>(actions.receivers(Push.class));
        demand("P1", told.size() == 3, "a Push to 3 different peers", actions);
        demand("P1", PEERS.containsAll(told), "Pushes to peers only", actions);
    }

    @Example
    @Check(rules = {"H3", "P1"})
    void noTickTellsMoreThanFanout() {
        Load load = Load.of(PUSH_ONLY, tick -> tick.sends(Push.class).size());
        demandNoSymptom(
                "P1",
                load.growth() > Load.GROWTH_MAX,
                "3 Pushes in a tick, however many peers there are",
                load.amongFew() + " with " + Load.FEW + " peers, and " + load.amongMany() + " with " + Load.MANY);
        Member ann = Member.start(PUSH_ONLY);
        ann.publish(CAKE);
        Actions actions = ann.pushTick(PEERS);
        demand("H3", actions.tell(CAKE), "a Push of cake in the next tick", actions);
        demand("P1", actions.sends(Push.class).size() <= 3, "at most 3 Pushes", actions);
    }

    @Example
    @Check(rules = "P1")
    void fewPeersAreToldOnceEach() {
        Member ann = Member.start(PUSH_ONLY);
        ann.publish(CAKE);
        demandEqual("P1", "who is told, if only bob is there", List.of(BOB), receivers(ann, List.of(BOB)));
        demandEqual("P1", "who is told, if nobody is there", List.of(), receivers(ann, List.of()));
    }

    private static List<Address> receivers(Member ann, List<Address> peers) {
        return ann.pushTick(peers).receivers(Push.class);
    }

    @Example
    @Check(rules = "P1", falseAlarm = 1e-12)
    void eachPeerIsAsLikelyAsAnyOther() {
        Member ann = Member.start(PUSH_ONLY.withFanout(2));
        // Whoever has told it something is no more and no less likely.
        ann.hears(BOB, CAKE);
        ann.hears(CAT, CAKE);
        List<Address> told = new ArrayList<>();
        for (int draw = 0; draw < DRAWS; draw++) {
            told.addAll(ann.pushTick(PEERS).receivers(Push.class));
        }
        demandFair("P1", told, DRAWS, 2);
    }

    @Example
    @Check(rules = "P2")
    void whatDoesNotFitStaysHot() {
        Member ann = Member.start(PUSH_ONLY.withMaxRumours(2));
        ann.hears(BOB, CAKE, SOUP, RAIN);
        Actions actions = ann.pushTick(PEERS);
        List<Push> pushes = actions.messages(Push.class);
        demand(
                "P2",
                !pushes.isEmpty()
                        && pushes.stream().allMatch(push -> new HashSet<>(push.rumours()).size() == 2)
                        && pushes.stream().allMatch(push -> push.rumours().size() == 2),
                "2 of 3 hot rumours in each Push",
                actions);
        demandEqual("P2", "hot() after that", Set.of("cake", "rain", "soup"), ann.hot());
    }

    @Example
    @Check(rules = {"H3", "P1"})
    void newsWaitsForTheNextTick() {
        Member ann = Member.start(ONE_PUSH);
        demandEqual("H3", "Pushes at once", List.of(), ann.publish(CAKE).sends(Push.class));
        demandEqual("H3", "Pushes at once", List.of(), ann.hears(BOB, SOUP).sends(Push.class));
        Actions actions = ann.pushTick(List.of(BOB));
        demandEqual(
                "P1", "Pushes in the next tick", 1, actions.sends(Push.class).size());
    }

    @Property(tries = 50)
    @Check(rules = {"H3", "P1", "P2"})
    void anyTicks(@ForAll("ticks") List<Step> steps) {
        Conversation.demand(steps, PUSH_ONLY.withMaxRumours(2), "H3", "P1", "P2");
    }

    @Provide
    Arbitrary<List<Step>> ticks() {
        return Step.conversations(Kind.PUSH, Kind.PUBLISH, Kind.TICK, Kind.LONELY_TICK);
    }
}
