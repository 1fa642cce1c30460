package gossipkit.tests.rumour;

import static gossipkit.tests.Demands.demandEqual;
import static gossipkit.tests.rumour.harness.Values.BOB;
import static gossipkit.tests.rumour.harness.Values.CAT;
import static gossipkit.tests.rumour.harness.Values.ONE_PUSH;
import static gossipkit.tests.rumour.harness.Values.rumour;

import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.HeldObjects;
import gossipkit.tests.rumour.harness.Conversation;
import gossipkit.tests.rumour.harness.Member;
import gossipkit.tests.rumour.harness.Step;
import gossipkit.tests.rumour.harness.Step.Kind;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 6: every rumour ends. */
@Checks(value = "expire", builtIn = true)
public class ExpireChecks {

    /** It leaves between the third tick and the fourth. */
    private static final Rumour BUS = rumour("bus", Duration.ofMillis(3_500));

    private static final int FEW_ROUNDS = 3;
    private static final int ROUND_TICKS = 2;
    private static final int RUMOURS_OF_A_ROUND = 4;

    /** A class may free its memory so much later. */
    private static final int TICKS_TO_TIDY_UP = 61;

    @Example
    @Check(rules = "E2")
    void eachRumourIsToldUntilItsOwnEnd() {
        Member ann = Member.start(ONE_PUSH);
        ann.isGiven(BUS);
        demandTold(ann, "before bus expires at 3500 ms", BUS.id());
        ann.tick(List.of(CAT));
        ann.tick(List.of(CAT));
        demandTold(ann, "after bus expired at 3500 ms");
    }

    private static void demandTold(Member ann, String when, String... expected) {
        List<String> told = ann.pushTick(List.of(CAT)).messages(Push.class).stream()
                .flatMap(push -> push.rumours().stream().map(Rumour::id))
                .toList();
        String clause = told.isEmpty() ? "E2.kept-until-over" : "E2.not-sent-when-over";
        demandEqual(clause, "pushed rumours " + when, Set.of(expected), new HashSet<>(told));
    }

    @Example
    @Check(rules = "E1")
    void aLateCopyIsNoNews() {
        Member ann = Member.start(ONE_PUSH);
        ann.demandDelivered(ann.hears(BOB, BUS), BUS);
        for (int tick = 1; tick <= 4; tick++) {
            ann.tick(List.of(CAT));
        }
        ann.demandDelivered(ann.hears(CAT, BUS));
        ann.demandDelivered(ann.publish(rumour("yesterday", Duration.ofSeconds(-1))));
        demandEqual("E1.not-held-when-over", "held()", Set.of(), ann.held());
    }

    @Example
    @Check(rules = "E2")
    void aTickForgetsEvenIfNobodyIsThere() {
        // A loop that removes from its own collection throws only for some places in it.
        List<String> ids = List.of("bus", "cake", "soup");
        for (String over : ids) {
            Member ann = Member.start(ONE_PUSH);
            ids.forEach(
                    id -> ann.isGiven(rumour(id, id.equals(over) ? Duration.ofMillis(3_500) : Duration.ofHours(1))));
            for (int tick = 1; tick <= 4; tick++) {
                ann.tick(List.of());
            }
            Set<String> rest = new TreeSet<>(ids);
            rest.remove(over);
            String when = " after " + over + " expired at 3500 ms";
            demandOnly(rest, "held()" + when, ann.held(), "E2.kept-until-over");
            demandOnly(rest, "hot()" + when, ann.hot(), "C1.only-a-known-cools");
        }
    }

    private static void demandOnly(Set<String> rest, String view, Set<String> ids, String ifMissing) {
        demandEqual(ids.containsAll(rest) ? "E2.forgotten-when-over" : ifMissing, view, rest, ids);
    }

    /** Each round has the same calls, so a member that keeps nothing of what is over is as large after each. */
    @Example
    @Check(rules = "E2")
    void nothingIsKeptOfWhatIsOver() {
        Member ann = Member.start(RumourSettings.defaults().withCoolAfter(2));
        OptionalLong few = heldAfter(ann, 0, FEW_ROUNDS);
        OptionalLong many = heldAfter(ann, FEW_ROUNDS * ROUND_TICKS + TICKS_TO_TIDY_UP, 9 * FEW_ROUNDS);
        int more = 9 * FEW_ROUNDS * RUMOURS_OF_A_ROUND;
        HeldObjects.demandBounded(
                "E2.memory-is-freed", "ann", few, many, 9 * FEW_ROUNDS, more + " more rumours came and ended");
    }

    /** In each round rumours come in every way, some cool, all end, and others still speak of them. */
    private static OptionalLong heldAfter(Member ann, int firstSecond, int rounds) {
        for (int round = 0; round < rounds; round++) {
            int second = firstSecond + round * ROUND_TICKS;
            Rumour[] news = IntStream.range(0, RUMOURS_OF_A_ROUND)
                    .mapToObj(number ->
                            rumour("news" + second + "." + number, Duration.ofMillis(second * 1_000L + 1_500)))
                    .toArray(Rumour[]::new);
            ann.demandDelivered(ann.publish(news[0]), news[0]);
            ann.hears(BOB, news[0], news[1], news[2]);
            ann.learnsKnown(CAT, news[0], news[1]);
            ann.learnsKnown(BOB, news[0]);
            ann.isAsked(CAT, news[2]);
            IntStream.range(0, ROUND_TICKS).forEach(tick -> ann.tick(List.of(BOB, CAT)));
            ann.hears(CAT, news[1], news[3]);
            ann.learnsKnown(BOB, news[2], news[3]);
        }
        IntStream.range(0, TICKS_TO_TIDY_UP).forEach(tick -> ann.tick(List.of(BOB, CAT)));
        demandEqual("E2.forgotten-when-over", "held()", Set.of(), ann.held());
        return ann.heldObjects();
    }

    @Property(tries = 50)
    @Check(rules = {"E1", "E2"})
    void anyEnds(@ForAll("ends") List<Step> steps) {
        Conversation.demand(steps, RumourSettings.defaults().withFanout(1).withPullEvery(2), "E1", "E2");
    }

    @Provide
    Arbitrary<List<Step>> ends() {
        return Step.withEnds(Kind.TICK, Kind.PUSH, Kind.PUBLISH, Kind.LONELY_TICK, Kind.WAIT, Kind.KNOWN, Kind.PULL);
    }
}
