package gossipkit.tests.rumour;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.rumour.harness.Values.BOB;
import static gossipkit.tests.rumour.harness.Values.CAKE;
import static gossipkit.tests.rumour.harness.Values.CAT;
import static gossipkit.tests.rumour.harness.Values.DAN;
import static gossipkit.tests.rumour.harness.Values.ONE_PUSH;
import static gossipkit.tests.rumour.harness.Values.PEERS;
import static gossipkit.tests.rumour.harness.Values.SOUP;

import gossipkit.rumour.RumourMessage.Known;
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

/** Task 4: what others know already is no longer told. */
@Checks(value = "cool", builtIn = true)
public class CoolChecks {

    private static final int OFTEN = 100;

    @Example
    @Check(rules = "C1")
    void theThirdKnownEndsTheTelling() {
        Member ann = Member.start(ONE_PUSH);
        ann.isGiven(CAKE);
        ann.pushTick(List.of(BOB));
        ann.learnsKnown(BOB, CAKE);
        ann.learnsKnown(CAT, CAKE);
        Actions hot = ann.pushTick(List.of(BOB));
        demand("C1.hot-until-cool-after", hot.tell(CAKE), "a Push of cake after 2 Knowns (coolAfter: 3)", hot);
        ann.learnsKnown(DAN, CAKE);
        Actions cold = ann.pushTick(List.of(BOB));
        demand("C1.cold-at-cool-after", !cold.tell(CAKE), "no Push of cake after 3 Knowns (coolAfter: 3)", cold);
    }

    @Example
    @Check(rules = {"C1", "C2"})
    void theTellingEnds() {
        Symptoms.demandTellingEnds();
        Member ann = Member.start(ONE_PUSH);
        ann.isGiven(CAKE);
        for (int times = 0; times < OFTEN && ann.hot().contains("cake"); times++) {
            ann.learnsKnown(PEERS.get(times % PEERS.size()), CAKE);
        }
        Actions actions = ann.pushTick(List.of(BOB));
        demand(
                "C1.cold-at-cool-after",
                !actions.tell(CAKE),
                "no Push of cake after these Knowns (coolAfter: 3)",
                actions);
        demandEqual("C2.cold-is-still-held", "held()", Set.of("cake"), ann.held());
    }

    @Example
    @Check(rules = {"C1", "C2"})
    void whatIsColdDoesNotComeBackAsNews() {
        Symptoms.demandColdIsNotForgotten();
        Member ann = Member.start(ONE_PUSH.withCoolAfter(1));
        ann.isGiven(CAKE);
        demandEqual("C1.only-a-known-cools", "hot() before any Known", Set.of("cake"), ann.hot());
        ann.learnsKnown(CAT, CAKE);
        boolean forgotten = ann.held().isEmpty();
        Actions actions = ann.hears(DAN, CAKE);
        demand(
                "C2.cold-is-still-held",
                !forgotten || actions.delivered().isEmpty(),
                "no second Deliver of cake, which is cold but still held",
                actions);
    }

    @Example
    @Check(rules = {"C1", "C2"})
    void whatIsColdIsStillHeld() {
        Member ann = Member.start(ONE_PUSH.withCoolAfter(1));
        ann.isGiven(CAKE, SOUP);
        ann.learnsKnown(CAT, CAKE);
        Set<String> hot = ann.hot();
        String clause = hot.contains("cake") ? "C1.cold-at-cool-after" : "C1.only-a-known-cools";
        demandEqual(clause, "hot() after one Known of cake (coolAfter: 1)", Set.of("soup"), hot);
        demandEqual("C2.cold-is-still-held", "held()", Set.of("cake", "soup"), ann.held());
        ann.demandSent(ann.hears(DAN, CAKE), DAN, new Known(Set.of("cake")));
    }

    @Property(tries = 50)
    @Check(rules = {"C1", "C2"})
    void anyAnswers(@ForAll("answers") List<Step> steps) {
        Conversation.demand(steps, ONE_PUSH.withCoolAfter(2), "C1", "C2");
    }

    @Provide
    Arbitrary<List<Step>> answers() {
        return Step.repetitive(Kind.KNOWN, Kind.PUSH, Kind.TICK, Kind.PUBLISH);
    }
}
