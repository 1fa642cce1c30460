package gossipkit.tests.rumour;

import static gossipkit.tests.rumour.harness.Demands.demandNo;
import static gossipkit.tests.rumour.harness.Values.BOB;
import static gossipkit.tests.rumour.harness.Values.CAKE;
import static gossipkit.tests.rumour.harness.Values.CAT;
import static gossipkit.tests.rumour.harness.Values.SOUP;

import gossipkit.rumour.RumourMessage.Known;
import gossipkit.rumour.RumourSettings;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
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

/** Task 2: whoever tells old news is told so. */
@Checks(value = "known", builtIn = true)
public class KnownChecks {

    @Example
    @Check(rules = "K1")
    void onlyWhatWasHeldBeforeIsKnown() {
        Member ann = Member.start();
        ann.hears(BOB, CAKE);
        ann.demandSent(ann.hears(CAT, CAKE, SOUP), CAT, new Known(Set.of("cake")));
    }

    @Example
    @Check(rules = "K1")
    void newsGetsNoAnswerAndOwnNewsIsKnown() {
        Member ann = Member.start();
        ann.isGiven(CAKE);
        ann.demand(ann.hears(BOB, SOUP), found -> demandNo("K1.news-is-not-known", Known.class, found), "K1");
        ann.demandSent(ann.hears(BOB, CAKE, SOUP), BOB, new Known(Set.of("cake", "soup")));
    }

    @Property(tries = 25)
    @Check(rules = "K1")
    void anyPushes(@ForAll("pushes") List<Step> steps) {
        Conversation.demand(steps, RumourSettings.defaults(), "K1");
    }

    @Provide
    Arbitrary<List<Step>> pushes() {
        return Step.conversations(Kind.PUSH, Kind.PUBLISH);
    }
}
