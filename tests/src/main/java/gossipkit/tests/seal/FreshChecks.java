package gossipkit.tests.seal;

import static gossipkit.tests.seal.harness.Scene.BOB;
import static gossipkit.tests.seal.harness.Scene.DAVE;
import static gossipkit.tests.seal.harness.Scene.MALLORY;

import gossipkit.seal.SealConfig;
import gossipkit.seal.Sealed;
import gossipkit.seal.Verdict;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.seal.harness.Concern;
import gossipkit.tests.seal.harness.Histories;
import gossipkit.tests.seal.harness.Move;
import gossipkit.tests.seal.harness.ObservedGate;
import gossipkit.tests.seal.harness.Scene;
import java.time.Duration;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/** Task 7: a message has its time. */
@Checks(value = "fresh", builtIn = true)
public class FreshChecks {

    private static final int HOUR_MILLIS = 3_600_000;
    private static final int TEN_SECONDS_MILLIS = 10_000;

    /** Dave has just started. He has accepted nothing yet, so he cannot know that the farewell is a repetition. */
    @Example
    @Check(rules = "A2")
    void theNewcomer() {
        Scene scene = Scene.begin(SealConfig.defaults());
        Sealed farewell = scene.message(BOB, "node3 leaves");
        Sealed back = scene.message(BOB, 2, "node3 is back", -HOUR_MILLIS);
        scene.pass(HOUR_MILLIS);
        ObservedGate dave = scene.gate(DAVE);
        dave.demand(Verdict.STALE, MALLORY, farewell);
        dave.demand(Verdict.ACCEPTED, BOB, back);
    }

    @Example
    @Check(rules = "A2")
    void clocksDiffer() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate dave = scene.gate(DAVE);
        dave.demand(Verdict.ACCEPTED, BOB, scene.message(BOB, 1, "node3 is up", -TEN_SECONDS_MILLIS));
        dave.demand(Verdict.ACCEPTED, BOB, scene.message(BOB, 2, "node4 is up", TEN_SECONDS_MILLIS));
        dave.demand(Verdict.STALE, BOB, scene.message(BOB, 3, "node5 is up", -HOUR_MILLIS));
    }

    /** @param beyond how far the message is from the limit; above 0 it is too old, or too far ahead */
    @Property(tries = 30)
    @Check(rules = "A2", direct = true)
    void anyAge(
            @ForAll @IntRange(min = 1, max = HOUR_MILLIS) int maxAgeMillis,
            @ForAll("distances") int beyond,
            @ForAll boolean ahead) {
        Scene scene = Scene.begin(SealConfig.defaults().withMaxAge(Duration.ofMillis(maxAgeMillis)));
        ObservedGate dave = scene.gate(DAVE);
        long age = Math.max(0, (long) maxAgeMillis + beyond);
        Verdict expected = beyond > 0 ? Verdict.STALE : Verdict.ACCEPTED;
        dave.demand(expected, BOB, scene.message(BOB, 1, "node3 is up", ahead ? -age : age));
    }

    @Provide
    Arbitrary<Integer> distances() {
        return Arbitraries.of(0, 1, -1, TEN_SECONDS_MILLIS, -TEN_SECONDS_MILLIS);
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = "A2")
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand(Concern.AGE, history);
    }
}
