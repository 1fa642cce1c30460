package gossipkit.tests.rumour;

import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.rumour.harness.Demands.demandDelivered;
import static gossipkit.tests.rumour.harness.Values.BOB;
import static gossipkit.tests.rumour.harness.Values.CAT;
import static gossipkit.tests.rumour.harness.Values.ONE_PUSH;
import static gossipkit.tests.rumour.harness.Values.SOUP;
import static gossipkit.tests.rumour.harness.Values.rumour;

import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.rumour.harness.Conversation;
import gossipkit.tests.rumour.harness.Member;
import gossipkit.tests.rumour.harness.Step;
import gossipkit.tests.rumour.harness.Step.Kind;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 6: every rumour ends. */
@Checks("expire")
public class ExpireChecks {

    /** It leaves between the third tick and the fourth. */
    private static final Rumour BUS = rumour("bus", Duration.ofMillis(3_500));

    private static final Rumour SALE = rumour("sale", Duration.ofMillis(5_500));

    @Example
    @Check(rules = "E2")
    void eachRumourIsToldUntilItsOwnEnd() {
        Member ann = Member.start(ONE_PUSH);
        ann.publish(BUS);
        ann.publish(SALE);
        ann.tick(List.of());
        demandTold(ann, "before both ends", BUS, SALE);
        ann.tick(List.of());
        demandTold(ann, "when the bus has left", SALE);
        ann.tick(List.of());
        demandTold(ann, "when the sale is over, too");
    }

    private static void demandTold(Member ann, String when, Rumour... expected) {
        List<Rumour> told = ann.pushTick(List.of(CAT)).messages(Push.class).stream()
                .flatMap(push -> push.rumours().stream())
                .toList();
        demandEqual("E2", "rumours that are told " + when, Set.of(expected), new HashSet<>(told));
    }

    @Example
    @Check(rules = "E1")
    void aLateCopyIsNoNews() {
        Member ann = Member.start(ONE_PUSH);
        demandDelivered("E1", ann.hears(BOB, BUS), BUS);
        for (int tick = 1; tick <= 4; tick++) {
            ann.tick(List.of(CAT));
        }
        demandDelivered("E1", ann.hears(CAT, BUS));
        demandDelivered("E1", ann.publish(rumour("yesterday", Duration.ofSeconds(-1))));
        demandEqual("E1", "held()", Set.of(), ann.held());
    }

    @Example
    @Check(rules = "E2")
    void aTickForgetsEvenIfNobodyIsThere() {
        Member ann = Member.start(ONE_PUSH);
        ann.hears(BOB, BUS, SOUP);
        for (int tick = 1; tick <= 4; tick++) {
            ann.tick(List.of());
        }
        demandEqual("E2", "held()", Set.of("soup"), ann.held());
        demandEqual("E2", "hot()", Set.of("soup"), ann.hot());
    }

    @Property(tries = 120)
    @Check(rules = {"E1", "E2"})
    void anyEnds(@ForAll("ends") List<Step> steps) {
        Conversation.demand(steps, RumourSettings.defaults().withFanout(1).withPullEvery(2), "E1", "E2");
    }

    @Provide
    Arbitrary<List<Step>> ends() {
        return Step.withEnds(Kind.TICK, Kind.PUSH, Kind.PUBLISH, Kind.LONELY_TICK, Kind.WAIT, Kind.KNOWN, Kind.PULL);
    }
}
