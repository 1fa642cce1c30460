package gossipkit.tests.seal;

import static gossipkit.tests.Demands.demand;
import static gossipkit.tests.seal.harness.Scene.ALICE;

import gossipkit.seal.SealConfig;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Simplifiable;
import gossipkit.tests.seal.harness.ObservedGate;
import gossipkit.tests.seal.harness.Scene;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Task 2: a member that restarts gives no number twice, though nothing was stored. */
@Checks(value = "restart", builtIn = true)
public class RestartChecks {

    private static final int SECOND_MILLIS = 1_000;
    private static final int HOUR_MILLIS = 3_600_000;
    /** Fewer than one in a millisecond. */
    private static final int MANY = 900;

    /**
     * A generated life of a member.
     *
     * @param messages how many it seals, as early as it may: up to {@value #MANY} at once, then a second passes
     * @param millis how long it lasts
     */
    public record Life(int messages, int millis) implements Simplifiable<Life> {

        @Override
        public List<Life> simpler() {
            return List.of(new Life(1, millis), new Life(messages, SECOND_MILLIS));
        }
    }

    /** Mallory has kept the farewell. If its number comes again, she can put it in the place of the new message. */
    @Example
    @Check(rules = "S4")
    void theSameNumberAgain() {
        Scene scene = Scene.begin(SealConfig.defaults());
        ObservedGate alice = scene.gate(ALICE);
        long farewell = alice.seal("alice leaves").number();
        scene.pass(5 * SECOND_MILLIS);
        ObservedGate again = scene.restart(ALICE);
        demandAbove("S4", farewell, again.seal("alice is back").number());
    }

    @Example
    @Check(rules = "S4")
    void aBusyLifeIsOutnumbered() {
        demandRisingNumbers(List.of(
                new Life(MANY, SECOND_MILLIS), new Life(SECOND_MILLIS + 50, 2 * SECOND_MILLIS - 100), new Life(1, 0)));
    }

    @Property(tries = 25)
    @Check(rules = "S4")
    void anyLives(@ForAll("lives") List<Life> lives) {
        demandRisingNumbers(lives);
    }

    @Provide
    Arbitrary<List<Life>> lives() {
        return Combinators.combine(
                        Arbitraries.integers().between(1, 4),
                        Arbitraries.oneOf(
                                Arbitraries.integers().between(SECOND_MILLIS, HOUR_MILLIS),
                                Arbitraries.of(SECOND_MILLIS, 23 * HOUR_MILLIS, 24 * HOUR_MILLIS, Integer.MAX_VALUE)))
                .as(Life::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(5);
    }

    private static void demandRisingNumbers(List<Life> lives) {
        Scene scene = Scene.begin(SealConfig.defaults());
        long highest = -1;
        for (Life life : lives) {
            ObservedGate alice = scene.restart(ALICE);
            long end = scene.nowMillis() + life.millis();
            for (int i = 0; i < life.messages(); i++) {
                if (i > 0 && i % MANY == 0) {
                    scene.pass(SECOND_MILLIS + 1);
                }
                long number = alice.seal("alice is up").number();
                demandAbove(i == 0 ? "S4" : "S3", highest, number);
                highest = number;
            }
            scene.pass(end - scene.nowMillis());
        }
    }

    private static void demandAbove(String rule, long earlier, long number) {
        demand(rule, number > earlier, "a number above " + earlier + ", which alice has used before", number);
    }
}
