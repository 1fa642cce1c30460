package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ArbitrarySupplier;
import net.jqwik.api.ForAll;
import net.jqwik.api.From;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.arbitraries.ArbitraryDecorator;
import net.jqwik.api.providers.TypeUsage;

/** Ways to name the source of an argument. */
@Checks("overwrite")
public class ProviderSpecimens {

    @Property(tries = 10)
    @Check(rules = "V1")
    void namedProvider(@ForAll("small") int n) {
        Claim.check(n);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void embeddedProvider(@ForAll List<@From("small") Integer> numbers) {
        Claim.check(numbers);
    }

    @Provide("small")
    Arbitrary<Integer> smallNumbers() {
        return Arbitraries.integers().between(1, 99);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void supplier(@ForAll(supplier = Numbers.class) int n) {
        Claim.check(n);
    }

    static class Numbers implements ArbitrarySupplier<Integer> {
        @Override
        public Arbitrary<Integer> get() {
            return Arbitraries.integers().between(1, 99);
        }
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void providerWithTypeUsage(@ForAll("typeNames") String name) {
        Claim.check(name);
    }

    @Provide
    Arbitrary<String> typeNames(TypeUsage type) {
        return Arbitraries.just(type.getRawType().getName());
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void implicitFlatMap(@ForAll("neighbors") int n) {
        Claim.check(n);
    }

    @Provide
    Arbitrary<Integer> neighbors(@ForAll("small") int n) {
        return Arbitraries.of(n - 1, n + 1);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void providerIgnoringExceptions(@ForAll("quotients") int n) {
        Claim.check(n);
    }

    @Provide(ignoreExceptions = ArithmeticException.class)
    Arbitrary<Integer> quotients() {
        return Arbitraries.integers().between(1, 99).map(n -> 60 / (n % 4));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void ownArbitrary(@ForAll("ownArbitraryValues") Integer value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Integer> ownArbitraryValues() {
        return new ArbitraryDecorator<>() {
            @Override
            protected Arbitrary<Integer> arbitrary() {
                return Arbitraries.integers().between(1, 99);
            }
        };
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void ownGenerator(@ForAll("ownGeneratorValues") Integer value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Integer> ownGeneratorValues() {
        return Arbitraries.fromGenerator(random -> Shrinkable.unshrinkable(random.nextInt(50)));
    }
}
