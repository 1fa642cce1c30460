package gossipkit.grading.core.engine.jqwik;

import gossipkit.net.Bytes;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Functions;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;

/** The families of arbitraries. */
@Checks("overwrite")
public class ArbitrariesSpecimens {

    @Property(tries = 10)
    @Check(rules = "V1")
    void randomValue(@ForAll("randomValueValues") Long value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Long> randomValueValues() {
        return Arbitraries.randomValue(Random::nextLong);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void selection(@ForAll("selectionValues") String value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<String> selectionValues() {
        return Arbitraries.of("tea", "milk");
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void created(@ForAll("createdValues") StringBuilder value) {
        Claim.check(value.append("tea"));
    }

    @Provide
    Arbitrary<StringBuilder> createdValues() {
        return Arbitraries.create(StringBuilder::new);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void frequency(@ForAll("frequencyValues") String value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<String> frequencyValues() {
        return Arbitraries.frequency(Tuple.of(3, "tea"), Tuple.of(1, "milk"));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void characters(@ForAll("charactersValues") Character value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Character> charactersValues() {
        return Arbitraries.chars().range('k', 'z');
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void fluentStrings(@ForAll("fluentStringsValues") String value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<String> fluentStringsValues() {
        return Arbitraries.strings().alpha().ofMinLength(1).ofMaxLength(5).uniqueChars();
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void randoms(@ForAll("randomsValues") Random value) {
        Claim.check(value.nextLong());
    }

    @Provide
    Arbitrary<Random> randomsValues() {
        return Arbitraries.randoms();
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void shuffle(@ForAll("shuffleValues") List<Integer> value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<List<Integer>> shuffleValues() {
        return Arbitraries.shuffle(2, 4, 6, 8);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void defaultFor(@ForAll("defaultForValues") Long value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Long> defaultForValues() {
        return Arbitraries.defaultFor(Long.class);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void specialDecimal(@ForAll("specialDecimalValues") Double value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Double> specialDecimalValues() {
        return Arbitraries.doubles().between(1, 2).withSpecialValue(Double.NaN);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void distribution(@ForAll("distributionValues") Integer value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Integer> distributionValues() {
        return Arbitraries.integers().between(1, 99).withDistribution(RandomDistribution.gaussian());
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void shrinkingTarget(@ForAll("shrinkingTargetValues") Integer value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Integer> shrinkingTargetValues() {
        return Arbitraries.integers().between(1, 99).shrinkTowards(40);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void ownEdgeCases(@ForAll("ownEdgeCasesValues") Integer value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Integer> ownEdgeCasesValues() {
        return Arbitraries.integers().between(1, 99).edgeCases(cases -> cases.add(33));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void duration(@ForAll("durationValues") Duration value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Duration> durationValues() {
        return Arbitraries.integers().between(1, 99).map(Duration::ofSeconds);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void providedBytes(@ForAll("providedBytesValues") Bytes value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Bytes> providedBytesValues() {
        return Arbitraries.integers().between(1, 99).map(n -> Bytes.utf8("v" + n));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void providedStream(@ForAll("providedStreamValues") Stream<Integer> value) {
        Claim.check(value.toList());
    }

    @Provide
    Arbitrary<Stream<Integer>> providedStreamValues() {
        return Arbitraries.integers().between(1, 99).stream().ofMaxSize(4);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void providedIterator(@ForAll("providedIteratorValues") Iterator<Integer> value) {
        Claim.check(value.next());
    }

    @Provide
    Arbitrary<Iterator<Integer>> providedIteratorValues() {
        return Arbitraries.integers().between(1, 99).iterator().ofSize(2);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void providedArray(@ForAll("providedArrayValues") int[] value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<int[]> providedArrayValues() {
        return Arbitraries.integers().between(1, 99).array(int[].class).ofSize(3);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void collected(@ForAll("collectedValues") List<Integer> value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<List<Integer>> collectedValues() {
        return Arbitraries.integers().between(1, 99).collect(list -> list.size() == 3);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void providedOptional(@ForAll("providedOptionalValues") Optional<Integer> value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Optional<Integer>> providedOptionalValues() {
        return Arbitraries.integers().between(1, 99).optional();
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void tuple(@ForAll("tupleValues") Tuple.Tuple2<Integer, Integer> value) {
        Claim.check(value.get1(), value.get2());
    }

    @Provide
    Arbitrary<Tuple.Tuple2<Integer, Integer>> tupleValues() {
        return Arbitraries.integers().between(1, 99).tuple2();
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void providedMap(@ForAll("providedMapValues") Map<Integer, Long> value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Map<Integer, Long>> providedMapValues() {
        return Arbitraries.maps(Arbitraries.integers().between(1, 99), Arbitraries.longs())
                .ofMaxSize(3);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void providedEntry(@ForAll("providedEntryValues") Map.Entry<Integer, Long> value) {
        Claim.check(value.getKey());
    }

    @Provide
    Arbitrary<Map.Entry<Integer, Long>> providedEntryValues() {
        return Arbitraries.entries(Arbitraries.integers().between(1, 99), Arbitraries.longs());
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void providedFunction(@ForAll("providedFunctionValues") Function<String, Integer> value) {
        Claim.check(value.apply("key"));
    }

    @Provide
    Arbitrary<Function<String, Integer>> providedFunctionValues() {
        return Functions.function(Function.class)
                .returning(Arbitraries.integers().between(1, 99));
    }
}
