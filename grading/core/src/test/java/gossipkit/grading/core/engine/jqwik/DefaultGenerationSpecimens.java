package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.versions.Order;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Types that need no provider. */
@Checks("overwrite")
public class DefaultGenerationSpecimens {

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultIntegrals(@ForAll byte b, @ForAll short s, @ForAll Integer i, @ForAll long l) {
        Claim.check(b, s, i, l);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultDecimals(@ForAll float f, @ForAll double d) {
        Claim.check(f, d);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultBigNumbers(@ForAll BigInteger whole, @ForAll BigDecimal decimal) {
        Claim.check(whole, decimal);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultText(@ForAll char letter, @ForAll String text) {
        Claim.check(letter, text);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultEnum(@ForAll Order order) {
        Claim.check(order);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultObject(@ForAll Object any) {
        Claim.check(any != null);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultRandom(@ForAll Random random) {
        Claim.check(random.nextInt());
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultOptional(@ForAll Optional<Integer> number) {
        Claim.check(number);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultList(@ForAll List<String> texts) {
        Claim.check(texts);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultSet(@ForAll Set<Integer> numbers) {
        Claim.check(numbers);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultStream(@ForAll Stream<Integer> numbers) {
        Claim.check(numbers.toList());
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultIterable(@ForAll Iterable<Integer> numbers) {
        Claim.check(numbers);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultIterator(@ForAll Iterator<Integer> numbers) {
        Claim.check(numbers.hasNext() ? numbers.next() : 0);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultArrays(@ForAll byte[] bytes, @ForAll String[] texts, @ForAll int[][] grid) {
        Claim.check(bytes, texts, grid);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultMap(@ForAll Map<Integer, String> map) {
        Claim.check(map);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultMapEntry(@ForAll Map.Entry<Integer, String> entry) {
        Claim.check(entry.getKey(), entry.getValue());
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultFunction(@ForAll Function<String, Integer> function) {
        Claim.check(function.apply("key"));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultArbitrary(@ForAll Arbitrary<Integer> numbers) {
        Claim.check(numbers.sample());
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    <T> void typeVariable(@ForAll List<T> items) {
        Claim.check(items.size());
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    <T extends Number> void boundedTypeVariable(@ForAll T number) {
        Claim.check(number);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void wildcard(@ForAll List<? extends Number> numbers) {
        Claim.check(numbers);
    }
}
