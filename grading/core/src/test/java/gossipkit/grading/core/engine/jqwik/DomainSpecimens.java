package gossipkit.grading.core.engine.jqwik;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.SampleReportingFormat;
import net.jqwik.api.configurators.ArbitraryConfiguratorBase;
import net.jqwik.api.domains.Domain;
import net.jqwik.api.domains.DomainContext;
import net.jqwik.api.domains.DomainContextBase;
import net.jqwik.api.providers.ArbitraryProvider;
import net.jqwik.api.providers.TypeUsage;

/** A domain with its own providers, configurator and report format. */
@Checks("overwrite")
public class DomainSpecimens {

    @Property(tries = 10)
    @Domain(Shop.class)
    @Check(rules = "V1")
    void domain(@ForAll Price price) {
        Claim.check(price);
    }

    @Property(tries = 10)
    @Domain(Shop.class)
    @Domain(DomainContext.Global.class)
    @Check(rules = "V1")
    void parameterizedProvider(@ForAll Box<Long> box) {
        Claim.check(box);
    }

    @Property(tries = 10)
    @Domain(Shop.class)
    @Domain(DomainContext.Global.class)
    @Check(rules = "V1")
    void configurator(@ForAll @Tens Integer n) {
        assertThat(n % 10).isZero();
        Claim.check(n);
    }

    record Price(int cents) {}

    record Box<T>(T content) {}

    @Target(ElementType.PARAMETER)
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Tens {}

    public static class Shop extends DomainContextBase {

        @Provide
        Arbitrary<Price> prices() {
            return Arbitraries.integers().between(1, 99).map(Price::new);
        }

        public class Boxes implements ArbitraryProvider {
            @Override
            public boolean canProvideFor(TypeUsage type) {
                return type.isOfType(Box.class);
            }

            @Override
            public Set<Arbitrary<?>> provideFor(TypeUsage type, SubtypeProvider contents) {
                return Set.of(contents.apply(type.getTypeArgument(0))
                        .iterator()
                        .next()
                        .map(Box::new));
            }

            @Override
            public int priority() {
                return 3;
            }
        }

        public class Rounding extends ArbitraryConfiguratorBase {
            public Arbitrary<Integer> configure(Arbitrary<Integer> numbers, Tens tens) {
                return numbers.map(n -> n / 10 * 10);
            }
        }

        public class PriceFormat implements SampleReportingFormat {
            @Override
            public boolean appliesTo(Object value) {
                return value instanceof Price;
            }

            @Override
            public Object report(Object value) {
                return ((Price) value).cents() + " cents";
            }
        }
    }
}
