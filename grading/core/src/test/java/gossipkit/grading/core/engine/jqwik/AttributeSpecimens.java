package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.versions.Order;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.Assume;
import net.jqwik.api.Data;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.FixedSeedMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.FromData;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Table;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;

/** Examples, attributes of properties, and kinds of results. */
@Checks("overwrite")
public class AttributeSpecimens {

    @Example
    @Check(rules = "V1")
    void example() {
        Claim.check("new");
    }

    @Example
    @Check(rules = "V1")
    boolean booleanExample() {
        return Claim.holds("new");
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    boolean booleanResult(@ForAll int n) {
        return Claim.holds(n);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void noParameters() {
        Claim.check("new");
    }

    @Property(tries = 10, seed = "4711")
    @Check(rules = "V1")
    void fixedSeed(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10, seed = "12", whenFixedSeed = FixedSeedMode.WARN)
    @Check(rules = "V1")
    void fixedSeedWarning(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10, afterFailure = AfterFailureMode.SAMPLE_ONLY)
    @Check(rules = "V1")
    void rerunSampleOnly(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10, afterFailure = AfterFailureMode.RANDOM_SEED)
    @Check(rules = "V1")
    void rerunRandomSeed(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10, shrinking = ShrinkingMode.OFF)
    @Check(rules = "V1")
    void shrinkingOff(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10, shrinking = ShrinkingMode.FULL)
    @Check(rules = "V1")
    void shrinkingFull(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10, shrinking = ShrinkingMode.BOUNDED)
    @Check(rules = "V1")
    void shrinkingBounded(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10, edgeCases = EdgeCasesMode.FIRST)
    @Check(rules = "V1")
    void edgeCasesFirst(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10, edgeCases = EdgeCasesMode.NONE)
    @Check(rules = "V1")
    void edgeCasesNone(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10, generation = GenerationMode.EXHAUSTIVE)
    @Check(rules = "V1")
    void exhaustive(@ForAll boolean flag, @ForAll Order order) {
        Claim.check(flag, order);
    }

    @Property(tries = 10, generation = GenerationMode.RANDOMIZED)
    @Check(rules = "V1")
    void randomized(@ForAll boolean flag) {
        Claim.check(flag);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void assumption(@ForAll int n) {
        Assume.that(n != 0);
        Claim.check(n);
    }

    @Property(tries = 10, maxDiscardRatio = 20)
    @Check(rules = "V1")
    void discardRatio(@ForAll @IntRange(max = 9) int n) {
        Assume.that(n == 7);
        Claim.check(n);
    }

    @Property(tries = 10)
    @FromData("rows")
    @Check(rules = "V1")
    void dataDriven(@ForAll int n, @ForAll String text) {
        Claim.check(n, text);
    }

    @Data
    Iterable<Tuple.Tuple2<Integer, String>> rows() {
        return Table.of(Tuple.of(4, "tea"), Tuple.of(9, "milk"));
    }
}
