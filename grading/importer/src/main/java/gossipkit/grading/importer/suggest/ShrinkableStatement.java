package gossipkit.grading.importer.suggest;

import gossipkit.grading.remote.sequence.LiteralTerms;
import gossipkit.grading.remote.sequence.Term;
import gossipkit.tests.Simplifiable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A statement of a suggested test. It offers simpler forms of itself, which the {@link Minimiser} tries. */
record ShrinkableStatement(int id, Term call) implements Simplifiable<ShrinkableStatement> {

    private static final int FORMS_MAX = 300;

    @Override
    public List<ShrinkableStatement> simpler() {
        return withSimplerPart(call)
                .limit(FORMS_MAX)
                .map(simpler -> new ShrinkableStatement(id, simpler))
                .toList();
    }

    /** Simplifies a literal in all statements at once, since a value such as a key must stay equal everywhere. */
    @Override
    public List<UnaryOperator<ShrinkableStatement>> tamings() {
        return call.arguments().stream()
                .filter(value -> value.kind() == Term.Kind.LITERAL)
                .flatMap(value -> simpler(value).limit(4).map(other -> replacing(value, other)))
                .toList();
    }

    private static UnaryOperator<ShrinkableStatement> replacing(Term value, Term other) {
        return one -> new ShrinkableStatement(one.id, one.call.map(node -> node.equals(value) ? other : node));
    }

    private static Stream<Term> withSimplerPart(Term parent) {
        return Stream.concat(
                withoutColumn(parent),
                IntStream.range(0, parent.parts().size())
                        .boxed()
                        .flatMap(
                                index -> simpler(parent.parts().get(index)).map(part -> parent.withPart(index, part))));
    }

    /** Shortens all rows of a grid at once, since the code may require rows of equal length. */
    private static Stream<Term> withoutColumn(Term parent) {
        List<List<Term>> rows =
                parent.parts().stream().map(row -> shorter(row).toList()).toList();
        if (rows.size() < 2 || rows.stream().map(List::size).distinct().count() > 1) {
            return Stream.empty();
        }
        return IntStream.range(0, rows.get(0).size())
                .mapToObj(cut ->
                        parent.with(rows.stream().map(forms -> forms.get(cut)).toList()));
    }

    private static Stream<Term> simpler(Term value) {
        Optional<BigDecimal> number = ReferenceConstants.numberOf(value);
        if (number.isPresent()) {
            return smaller(number.get())
                    .map(one -> ValueVariation.withNumber(value, one))
                    .distinct();
        } else if (value.isLiteralOf(String.class)) {
            return Stream.concat(
                    shorter(StringTokens.tokens(value.text())).map(rest -> LiteralTerms.of(String.join("", rest))),
                    shorter(value));
        }
        return Stream.concat(shorter(value), withSimplerPart(value));
    }

    private static Stream<Term> shorter(Term value) {
        if (value.isLiteralOf(String.class)) {
            return shorter(StringTokens.characters(value.text())).map(rest -> LiteralTerms.of(String.join("", rest)));
        }
        return value.isContainer() ? shorter(value.parts()).map(value::with) : Stream.empty();
    }

    /** The shorter lists to try: the empty list, the list without each half, and so on down to single elements. */
    private static <T> Stream<List<T>> shorter(List<T> all) {
        return Stream.iterate(all.size(), cut -> cut > 0, cut -> cut > 4 ? (cut + 1) / 2 : cut - 1)
                .flatMap(cut -> Stream.iterate(0, start -> start < all.size(), start -> start + cut)
                        .map(start -> Stream.concat(
                                        all.stream().limit(start), all.stream().skip(start + cut))
                                .toList()));
    }

    /** Small and round numbers first, then a bisection towards the number. */
    private static Stream<BigDecimal> smaller(BigDecimal number) {
        BigInteger whole = number.toBigInteger();
        Stream<BigDecimal> round = Stream.of(
                BigDecimal.ZERO,
                BigDecimal.ONE,
                BigDecimal.valueOf(2),
                BigDecimal.ONE.negate(),
                number.round(new MathContext(1, RoundingMode.DOWN)),
                new BigDecimal(whole));
        Stream<BigDecimal> nearer = Stream.iterate(
                        whole.divide(BigInteger.TWO), gap -> gap.signum() != 0, gap -> gap.divide(BigInteger.TWO))
                .map(gap -> new BigDecimal(whole.subtract(gap)));
        return Stream.concat(round, nearer).filter(one -> one.abs().compareTo(number.abs()) < 0);
    }
}
