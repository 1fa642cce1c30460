package gossipkit.grading.remote.sequence;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Converts simple values, such as numbers and strings, to and from the {@link Term}s of a call sequence. */
public final class LiteralTerms {

    private static final Map<String, Function<String, Object>> PARSERS = Map.ofEntries(
            parser(String.class, text -> text),
            parser(Character.class, text -> text.charAt(0)),
            parser(Boolean.class, Boolean::valueOf),
            parser(Byte.class, Byte::valueOf),
            parser(Short.class, Short::valueOf),
            parser(Integer.class, Integer::valueOf),
            parser(Long.class, Long::valueOf),
            parser(Float.class, Float::valueOf),
            parser(Double.class, Double::valueOf),
            parser(BigInteger.class, BigInteger::new),
            parser(BigDecimal.class, BigDecimal::new),
            parser(LocalDate.class, LocalDate::parse),
            parser(LocalTime.class, LocalTime::parse),
            parser(LocalDateTime.class, LocalDateTime::parse),
            parser(Instant.class, Instant::parse),
            parser(Duration.class, Duration::parse));

    private LiteralTerms() {}

    private static Map.Entry<String, Function<String, Object>> parser(Class<?> type, Function<String, Object> parse) {
        return Map.entry(type.getName(), parse);
    }

    static boolean isLiteral(Object value) {
        return value instanceof Enum || PARSERS.containsKey(value.getClass().getName());
    }

    public static Term of(Object value) {
        return value instanceof Enum<?> constant
                ? new Term(Term.Kind.LITERAL, constant.getDeclaringClass().getName(), constant.name(), List.of())
                : new Term(Term.Kind.LITERAL, value.getClass().getName(), value.toString(), List.of());
    }

    /** The value of a term; empty unless it is a literal other than an enum constant. */
    public static Optional<Object> value(Term term) {
        return Optional.ofNullable(term.kind() == Term.Kind.LITERAL ? PARSERS.get(term.type()) : null)
                .map(parser -> parser.apply(term.text()));
    }
}
