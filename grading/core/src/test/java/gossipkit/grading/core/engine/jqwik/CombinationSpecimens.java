package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Builders;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;

/** Arbitraries made from other arbitraries. */
@Checks("overwrite")
public class CombinationSpecimens {

    @Property(tries = 10)
    @Check(rules = "V1")
    void injectNull(@ForAll("injectNullValues") Integer value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Integer> injectNullValues() {
        return Arbitraries.integers().between(1, 99).injectNull(0.5);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void injectDuplicates(@ForAll("injectDuplicatesValues") List<Integer> value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<List<Integer>> injectDuplicatesValues() {
        return Arbitraries.integers()
                .between(1, 99)
                .injectDuplicates(0.5)
                .list()
                .ofSize(4);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void filter(@ForAll("filterValues") Integer value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Integer> filterValues() {
        return Arbitraries.integers().between(1, 99).filter(n -> n % 3 == 1);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void mapEach(@ForAll("mapEachValues") List<Integer> value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<List<Integer>> mapEachValues() {
        return Arbitraries.integers().between(1, 99).list().ofMaxSize(3).mapEach((all, n) -> n + all.size());
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void flatMap(@ForAll("flatMapValues") String value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<String> flatMapValues() {
        return Arbitraries.integers()
                .between(1, 99)
                .flatMap(n -> Arbitraries.strings().numeric().ofMaxLength(n));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void flatMapToTuple(@ForAll("flatMapToTupleValues") Tuple.Tuple2<Integer, Integer> value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Tuple.Tuple2<Integer, Integer>> flatMapToTupleValues() {
        return Arbitraries.integers()
                .between(1, 99)
                .flatMap(n -> Arbitraries.of(0, n).map(m -> Tuple.of(n, m)));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void flatMapEach(@ForAll("flatMapEachValues") List<Integer> value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<List<Integer>> flatMapEachValues() {
        return Arbitraries.integers().between(1, 99).list().ofSize(2).flatMapEach((all, n) -> Arbitraries.of(n, -n));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void oneOf(@ForAll("oneOfValues") Integer value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Integer> oneOfValues() {
        return Arbitraries.oneOf(
                List.of(Arbitraries.just(-1), Arbitraries.integers().between(1, 99)));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void frequencyOf(@ForAll("frequencyOfValues") Integer value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Integer> frequencyOfValues() {
        return Arbitraries.frequencyOf(
                Tuple.of(1, Arbitraries.just(-1)),
                Tuple.of(4, Arbitraries.integers().between(1, 99)));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void uniqueBy(@ForAll("uniqueByValues") List<Integer> value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<List<Integer>> uniqueByValues() {
        return Arbitraries.integers().between(1, 99).list().ofSize(3).uniqueElements(n -> n % 10);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void ignoreException(@ForAll("ignoreExceptionValues") Integer value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Integer> ignoreExceptionValues() {
        return Arbitraries.integers().between(1, 99).map(n -> 60 / (n % 4)).ignoreException(ArithmeticException.class);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void fixGenSize(@ForAll("fixGenSizeValues") String value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<String> fixGenSizeValues() {
        return Arbitraries.strings().fixGenSize(4);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void combine(@ForAll("combineValues") Span value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Span> combineValues() {
        return Combinators.combine(
                        Arbitraries.integers().between(1, 99),
                        Arbitraries.integers().between(1, 99))
                .as(Span::new);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void filteredCombination(@ForAll("filteredCombinationValues") Span value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Span> filteredCombinationValues() {
        return Combinators.combine(
                        Arbitraries.integers().between(1, 99),
                        Arbitraries.integers().between(1, 99))
                .filter((a, b) -> a < b)
                .as(Span::new);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void flatCombination(@ForAll("flatCombinationValues") Integer value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Integer> flatCombinationValues() {
        return Combinators.combine(
                        Arbitraries.integers().between(1, 99),
                        Arbitraries.integers().between(1, 99))
                .flatAs((a, b) -> Arbitraries.of(a, b));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void builder(@ForAll("builderValues") String value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<String> builderValues() {
        return Builders.withBuilder(() -> new StringBuilder("v"))
                .use(Arbitraries.integers().between(1, 99))
                .in((text, n) -> text.append(n))
                .build(StringBuilder::toString);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void forType(@ForAll("forTypeValues") Span value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Span> forTypeValues() {
        return Arbitraries.forType(Span.class);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void lazyOf(@ForAll("lazyOfValues") String value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<String> lazyOfValues() {
        return Arbitraries.lazyOf(
                () -> Arbitraries.just("x"),
                () -> Arbitraries.just("y"),
                () -> lazyOfValues().map(text -> text + "+"));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void lazy(@ForAll("lazyValues") String value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<String> lazyValues() {
        return Arbitraries.randomValue(Random::nextBoolean)
                .flatMap(end -> end
                        ? Arbitraries.just("x")
                        : Arbitraries.lazy(this::lazyValues).map(text -> text + "+"));
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void recursive(@ForAll("recursiveValues") Link value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Link> recursiveValues() {
        return Arbitraries.recursive(() -> Arbitraries.just(new Link(null)), inner -> inner.map(Link::new), 1, 4);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void countedRecursion(@ForAll("countedRecursionValues") Link value) {
        Claim.check(value);
    }

    @Provide
    Arbitrary<Link> countedRecursionValues() {
        return links(3);
    }

    private static Arbitrary<Link> links(int depth) {
        return depth == 0 ? Arbitraries.just(new Link(null)) : links(depth - 1).map(Link::new);
    }

    public record Span(int from, int to) {}

    record Link(Link next) {}
}
