package gossipkit.tests.rumour;

import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.rumour.harness.Demands.demandNo;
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
import gossipkit.tests.rumour.harness.Member;
import gossipkit.tests.rumour.harness.Step;
import gossipkit.tests.rumour.harness.Step.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 3: each tick tells what is hot to a few peers. */
@Checks(value = "push", builtIn = true)
public class PushChecks {

    @Example
    @Check(rules = "P1")
    void newsIsToldToAFewPeers() {
        Member ann = Member.start(PUSH_ONLY);
        ann.isGiven(CAKE);
        Actions actions = ann.pushTick(PEERS);
        Set<Address> told = new HashSet<>(actions.receivers(Push.class));
        ann.demandOfPushes(actions, told.size() == 3 && PEERS.containsAll(told), "a Push to 3 different peers");
    }

    @Example
    @Check(rules = {"H3", "P1"})
    void noTickTellsMoreThanFanout() {
        Symptoms.demandBoundedTelling();
        Member ann = Member.start(PUSH_ONLY);
        ann.isGiven(CAKE);
        Actions actions = ann.pushTick(PEERS);
        ann.demandOfPushes(actions, actions.tell(CAKE), "a Push of cake");
        ann.demandOfPushes(actions, actions.sends(Push.class).size() <= 3, "at most 3 Pushes");
    }

    @Example
    @Check(rules = "P1")
    void fewPeersAreToldOnceEach() {
        Member ann = Member.start(PUSH_ONLY);
        ann.isGiven(CAKE);
        demandAllTold(ann, List.of(BOB));
        demandAllTold(ann, List.of());
    }

    private static void demandAllTold(Member ann, List<Address> peers) {
        Actions actions = ann.pushTick(peers);
        ann.demandOfPushes(actions, actions.receivers(Push.class).equals(peers), "one Push to each peer");
    }

    @Example
    @Check(rules = "P1", falseAlarm = 4e-12)
    void eachPeerIsAsLikelyAsAnyOther() {
        Member ann = Member.start(PUSH_ONLY.withFanout(2));
        // Whoever has told it something is no more and no less likely.
        ann.hears(BOB, CAKE);
        ann.hears(CAT, CAKE);
        ann.demandFairDraws("P1.fair-draw", Push.class, 2, () -> ann.pushTick(PEERS));
    }

    @Example
    @Check(rules = "P2")
    void whatDoesNotFitStaysHot() {
        Member ann = Member.start(PUSH_ONLY.withMaxRumours(2));
        ann.isGiven(CAKE, SOUP, RAIN);
        Actions actions = ann.pushTick(PEERS);
        List<Push> pushes = actions.messages(Push.class);
        ann.demandOfPushes(
                actions,
                !pushes.isEmpty()
                        && pushes.stream().allMatch(push -> new HashSet<>(push.rumours()).size() == 2)
                        && pushes.stream().allMatch(push -> push.rumours().size() == 2),
                "2 of 3 hot rumours in each Push");
        demandEqual("P2.the-rest-stays-hot", "hot() after the tick", Set.of("cake", "rain", "soup"), ann.hot());
    }

    @Example
    @Check(rules = {"H3", "P1"})
    void newsWaitsForTheNextTick() {
        Member ann = Member.start(ONE_PUSH);
        demandNo("H3.publish-sends-nothing", Push.class, ann.publish(CAKE));
        demandNo("H3.a-push-is-not-passed-on", Push.class, ann.hears(BOB, SOUP));
        Actions actions = ann.pushTick(List.of(BOB));
        ann.demandOfPushes(actions, actions.sends(Push.class).size() == 1, "one Push to bob");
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
