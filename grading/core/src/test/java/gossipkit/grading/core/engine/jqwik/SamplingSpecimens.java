package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Arbitraries used in the body of a check. */
@Checks("overwrite")
public class SamplingSpecimens {

    @Property(tries = 10)
    @Check(rules = "V1")
    void sample(@ForAll int n) {
        Claim.check(n, Arbitraries.integers().between(1, 99).sample());
    }

    @Example
    @Check(rules = "V1")
    void sampleStream() {
        Arbitraries.integers().between(1, 99).sampleStream().limit(3).forEach(Claim::check);
    }

    @Example
    @Check(rules = "V1")
    void allValues() {
        Arbitraries.of(3, 5).allValues().orElseThrow().forEach(Claim::check);
    }

    @Example
    @Check(rules = "V1")
    void forEachValue() {
        Arbitraries.of(3, 5).forEachValue(Claim::check);
    }
}
