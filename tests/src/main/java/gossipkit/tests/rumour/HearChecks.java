package gossipkit.tests.rumour;

import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.rumour.harness.Values.BOB;
import static gossipkit.tests.rumour.harness.Values.CAKE;
import static gossipkit.tests.rumour.harness.Values.CAT;
import static gossipkit.tests.rumour.harness.Values.RAIN;
import static gossipkit.tests.rumour.harness.Values.SOUP;
import static gossipkit.tests.rumour.harness.Values.START;

import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourSettings;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.rumour.harness.Actions;
import gossipkit.tests.rumour.harness.Conversation;
import gossipkit.tests.rumour.harness.Member;
import gossipkit.tests.rumour.harness.Step;
import gossipkit.tests.rumour.harness.Step.Kind;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 1: the application hears each piece of news once. */
@Checks(value = "hear", builtIn = true)
public class HearChecks {

    @Example
    @Check(rules = {"H1", "H2"})
    void newsIsDeliveredOnce() {
        Member ann = Member.start();
        ann.demandDelivered(ann.hears(BOB, CAKE), CAKE);
        ann.demandDelivered(ann.hears(CAT, CAKE));
    }

    @Example
    @Check(rules = {"H1", "H2"})
    void ownNewsIsDeliveredToo() {
        Member ann = Member.start();
        ann.demandDelivered(ann.publish(CAKE), CAKE);
        ann.demandDelivered(ann.hears(BOB, CAKE));
    }

    @Example
    @Check(rules = {"H1", "H2"})
    void ofManyRumoursTheNewOnesAreDelivered() {
        Member ann = Member.start();
        ann.demandDelivered(ann.hears(BOB, CAKE, SOUP), CAKE, SOUP);
        ann.demandDelivered(ann.hears(CAT, SOUP, RAIN, CAKE), RAIN);
    }

    @Example
    @Check(rules = "H1")
    void aRumourArrivesAsItWasTold() {
        Member ann = Member.start();
        Rumour told = new Rumour("", START.plusSeconds(60), "the lift works again");
        demandText(ann, ann.hears(BOB, told), told);
        demandText(ann, ann.publish(CAKE), CAKE);
    }

    private static void demandText(Member ann, Actions actions, Rumour rumour) {
        List<String> texts = actions.delivered().stream().map(Rumour::text).toList();
        ann.demand(
                actions,
                any -> demandEqual("H1.delivered-as-it-came", "delivered texts", List.of(rumour.text()), texts),
                "H1");
    }

    @Example
    @Check(rules = "V1")
    void theViewsNameWhatWasHeard() {
        Member ann = Member.start();
        demandEqual("V1.only-what-is-held", "held() of a new member", Set.of(), ann.held());
        ann.hears(BOB, CAKE);
        demandEqual("V1.held-names-all", "held()", Set.of("cake"), ann.held());
        demandEqual("V1.hot-names-the-hot", "hot()", Set.of("cake"), ann.hot());
    }

    @Property(tries = 25)
    @Check(rules = {"H1", "H2", "V1"})
    void anyNews(@ForAll("news") List<Step> steps) {
        Conversation.demand(steps, RumourSettings.defaults(), "H1", "H2", "V1");
    }

    @Provide
    Arbitrary<List<Step>> news() {
        return Step.conversations(Kind.PUSH, Kind.PUBLISH);
    }
}
