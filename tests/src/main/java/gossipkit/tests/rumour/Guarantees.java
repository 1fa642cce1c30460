package gossipkit.tests.rumour;

import static gossipkit.tests.rumour.harness.Demands.demandNo;

import gossipkit.rumour.RumourSettings;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Measurement;
import gossipkit.tests.SharedRuns;
import gossipkit.tests.rumour.harness.Load;
import gossipkit.tests.rumour.harness.Spread;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Example;

/** Checks the guarantees of "rumour": all members hear each rumour once, traffic ends, and the load is bounded. */
@Checks(value = Checks.GUARANTEES, builtIn = true)
public class Guarantees {

    private enum Harm {
        MISSING(Spread::missingDeliveries),
        REPEATED(Spread::repeatedDeliveries),
        ENDLESS(Spread::lateCopies);

        private final Function<Spread, Measurement> measure;

        Harm(Function<Spread, Measurement> measure) {
            this.measure = measure;
        }
    }

    /**
     * Only the run with six members leaves room for chance. When its partition ends, a rumour has two holders, because
     * its publisher tells it until somebody knows it. From then on, each other member asks at least 60 times, and meets
     * a holder in 2 of 5 cases. It needs two answers. That fails with a probability below 3 &times; 10<sup>-12</sup>,
     * for each of 12 pairs of member and rumour.
     */
    @Example
    @Check(
            rules = {},
            falseAlarm = 4e-11)
    void everybodyHears() {
        demandNo(Harm.MISSING);
    }

    @Example
    @Check(rules = {})
    void nobodyHearsTwice() {
        demandNo(Harm.REPEATED);
    }

    /**
     * Each push tick causes a Known (the answer "I knew that"), and nine Knowns end the pushing of all rumours. So only
     * a late delivery can fail this by chance.
     */
    @Example
    @Check(
            rules = {},
            falseAlarm = 4e-11)
    void theGroupFallsQuiet() {
        demandNo(Harm.ENDLESS);
    }

    @Example
    @Check(rules = {})
    void theLoadDoesNotGrow() {
        Load load = Load.of(RumourSettings.defaults(), tick -> tick.sends().size());
        String what = "extra messages in a tick, when a member has " + Load.MANY + " peers instead of " + Load.FEW;
        Measurement.of(what, load.growth()).demandAtMost(Load.GROWTH_MAX, "0");
    }

    @Example
    @Check(rules = {})
    void everybodyHearsWithExpire() {
        demandNo(Harm.MISSING, "expiring spread", Spread::expiring);
    }

    @Example
    @Check(rules = {})
    void nobodyHearsTwiceWithExpire() {
        demandNo(Harm.REPEATED, "expiring spread", Spread::expiring);
    }

    @Example
    @Check(rules = {})
    void theGroupFallsQuietWithExpire() {
        demandNo(Harm.ENDLESS, "expiring spread", Spread::expiring);
    }

    private static void demandNo(Harm harm) {
        demandNo(harm, "calm spread", Spread::calm);
        demandNo(harm, "spread in a pair", Spread::pair);
        demandNo(harm, "faulty spread", Spread::faulty);
        demandNo(harm, "spread with a restart", Spread::restart);
        demandNo(harm, "burst", Spread::burst);
        demandNo(harm, "spread with a late Known", Spread::lateKnown);
    }

    private static void demandNo(Harm harm, String name, Supplier<Spread> run) {
        SharedRuns.judge(harm, name, () -> {
            Spread spread = run.get();
            harm.measure.apply(spread).demandNone();
            return Stream.of(Harm.values())
                    .filter(other -> other.measure.apply(spread).value() > 0)
                    .collect(Collectors.toSet());
        });
    }
}
