package gossipkit.grading.importer.suggest;

import gossipkit.grading.remote.sequence.LiteralTerms;
import gossipkit.grading.remote.sequence.Term;
import gossipkit.grading.remote.sequence.Term.Kind;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/** Changes one argument of a call slightly for the fuzzer, using values from the tests and the reference. */
final class ValueVariation {

    private static final int SMALL_BOUND = 12;
    private static final int PER_MILLE = 1_000;
    private static final List<ChronoUnit> UNITS = List.of(
            ChronoUnit.SECONDS,
            ChronoUnit.MINUTES,
            ChronoUnit.HOURS,
            ChronoUnit.DAYS,
            ChronoUnit.MONTHS,
            ChronoUnit.YEARS);

    private final RandomChoices random;
    private final ArgumentDomains domains;
    private final ReferenceConstants constants;
    private final List<String> characters;
    private final ReferenceTypes types;
    private List<Term> currentReusableValues;

    ValueVariation(RandomChoices random, ArgumentDomains domains, ReferenceConstants constants, ReferenceTypes types) {
        this.random = random;
        this.domains = domains;
        this.constants = constants;
        this.characters = constants.characters().distinct().toList();
        this.types = types;
    }

    /** Changes one argument. It may reuse a value of the same sequence, since many bugs need two equal values. */
    Term vary(Term call, List<Term> reusableValues) {
        currentReusableValues = reusableValues;
        return call.arguments().size() > 1 && random.oneIn(SMALL_BOUND)
                ? swapOrRepeatArgumentOfSameType(call)
                : varyOnePart("", call);
    }

    private Term swapOrRepeatArgumentOfSameType(Term call) {
        Type[] parameters = Type.getArgumentTypes(call.descriptor());
        int from = random.below(parameters.length);
        int to = random.below(parameters.length);
        int first = call.parts().size() - parameters.length;
        if (!parameters[from].equals(parameters[to]) || parameters[to].equals(Type.getType(Object.class))) {
            return call;
        }
        Term copied = call.withPart(first + to, call.arguments().get(from));
        return random.oneIn(2)
                ? copied
                : copied.withPart(first + from, call.arguments().get(to));
    }

    private Term varyOnePart(String place, Term parent) {
        if (parent.arguments().isEmpty()) {
            return parent;
        }
        int index = parent.parts().size() - 1 - random.below(parent.arguments().size());
        return parent.withPart(
                index,
                varyValue(
                        ArgumentDomains.placeOf(place, parent, index),
                        parent.parts().get(index)));
    }

    private Term varyValue(String place, Term value) {
        ArgumentDomain domain = domains.at(place);
        Term other = exampleFor(value, domain);
        Term reusable = random.of(currentReusableValues);
        boolean fits = reusable.kind() == value.kind()
                && reusable.type().equals(value.type())
                && value.parts().isEmpty()
                && !value.isContainer();
        if (fits && (random.oneIn(4) || value.kind() == Kind.VARIABLE)) {
            return reusable;
        } else if (random.oneIn(8) || value.kind() == Kind.NULL) {
            return other;
        } else if (value.kind() == Kind.LITERAL) {
            return varyLiteral(value, domain, other, reusable);
        } else if (value.isContainer() && random.oneIn(2)) {
            return value.with(random.edited(value.parts(), other.kind() == value.kind() ? other.parts() : List.of()));
        }
        return varyOnePart(place, value);
    }

    /** One of the tests' values that can take the place of this one, or else the value itself. */
    private Term exampleFor(Term value, ArgumentDomain domain) {
        Term example = domain.examples().isEmpty() ? value : random.of(domain.examples());
        boolean changesType = example.kind() == Kind.LITERAL
                && value.kind() == Kind.LITERAL
                && !example.type().equals(value.type());
        return changesType || example.contains(Kind.VARIABLE) ? value : example;
    }

    private Term varyLiteral(Term literal, ArgumentDomain domain, Term other, Term reusable) {
        Object value = LiteralTerms.value(literal).orElse(null); // null for an enum constant
        Optional<BigDecimal> number = ReferenceConstants.numberOf(literal);
        if (number.isPresent()) {
            return withNumber(
                    literal,
                    varyNumber(
                            number.get(),
                            domain,
                            ReferenceConstants.numberOf(reusable).orElse(BigDecimal.ONE)));
        } else if (value instanceof String text) {
            return LiteralTerms.of(varyText(text, domain, ArgumentDomain.isText(other) ? other.text() : ""));
        } else if (value instanceof Character) {
            return literal.withText(character(domain).substring(0, 1));
        } else if (value instanceof Boolean flag) {
            return LiteralTerms.of(!flag);
        } else if (value instanceof Temporal time) {
            return LiteralTerms.of(shifted(time));
        } else if (value instanceof Duration length) {
            return LiteralTerms.of(length.dividedBy(4).multipliedBy(random.below(5)));
        }
        return value != null
                ? other
                : literal.withText(random.of(Stream.of(types.get(literal.type()).getFields())
                        .filter(Field::isEnumConstant)
                        .map(Field::getName)
                        .sorted()
                        .toList()));
    }

    private Temporal shifted(Temporal time) {
        try {
            return time.plus(
                    random.below(2 * SMALL_BOUND) - SMALL_BOUND,
                    random.of(UNITS.stream().filter(time::isSupported).toList()));
        } catch (DateTimeException pastTheLastDate) {
            return time;
        }
    }

    /** A new number from the old one, a reusable one, or a landmark: a number in the tests or the reference. */
    private BigDecimal varyNumber(BigDecimal old, ArgumentDomain domain, BigDecimal reusable) {
        BigDecimal landmark = random.of(domain.landmarks());
        BigDecimal step = BigDecimal.valueOf(random.oneIn(2) ? 1 : -1, Math.max(0, random.oneIn(2) ? old.scale() : 0));
        return switch (random.below(9)) {
            case 0, 1 -> landmark;
            case 2 -> landmark.add(step);
            case 3 -> old.add(step);
            case 4 -> BigDecimal.valueOf(random.below(SMALL_BOUND));
            case 5 -> landmark.multiply(BigDecimal.valueOf(random.below(SMALL_BOUND)));
            case 6 ->
                random.of(List.of(
                        reusable.add(landmark),
                        reusable.subtract(landmark),
                        landmark.subtract(reusable),
                        old.negate()));
            default ->
                old.add(landmark.subtract(old).multiply(BigDecimal.valueOf(random.below(PER_MILLE), 3)))
                        .setScale(Math.max(0, old.scale()), RoundingMode.HALF_UP);
        };
    }

    /** A literal of the same type with that number, or the literal itself if its type cannot hold the number. */
    static Term withNumber(Term literal, BigDecimal number) {
        boolean fractional = literal.isFloatingPoint() || literal.isLiteralOf(BigDecimal.class);
        try {
            return LiteralTerms.of(LiteralTerms.value(literal.withText(
                            fractional
                                    ? number.toPlainString()
                                    : number.toBigInteger().toString()))
                    .orElseThrow());
        } catch (NumberFormatException outOfRange) {
            return literal;
        }
    }

    private String varyText(String old, ArgumentDomain domain, String other) {
        String constant = constants.strings().isEmpty() ? other : random.of(constants.strings());
        List<String> parts = switch (random.below(10)) {
            case 0 -> random.oneIn(2) ? List.of(constant) : random.edited(StringTokens.tokens(old), List.of(constant));
            case 1, 2 -> random.edited(StringTokens.tokens(old), StringTokens.tokens(other));
            case 3 -> random.edited(StringTokens.characters(old), StringTokens.characters(other));
            case 4, 5 -> random.edited(StringTokens.characters(old), List.of(character(domain)));
            case 6, 7 -> withOneReplaced(StringTokens.characters(old), any -> character(domain));
            default -> withOneReplaced(StringTokens.tokens(old), token -> similarToken(token, domain));
        };
        return String.join("", parts);
    }

    private List<String> withOneReplaced(List<String> parts, UnaryOperator<String> change) {
        List<String> changed = new ArrayList<>(parts);
        if (!parts.isEmpty()) {
            int index = random.below(parts.size());
            changed.set(index, change.apply(parts.get(index)));
        }
        return changed;
    }

    private String similarToken(String token, ArgumentDomain domain) {
        char kind = StringTokens.shape(token).charAt(0);
        if (kind == '0' && random.oneIn(2)) {
            return varyNumber(new BigDecimal(token), domain, BigDecimal.ONE)
                    .abs()
                    .toBigInteger()
                    .toString();
        }
        List<String> similar = domain.tokens().stream()
                .filter(one -> StringTokens.shape(one).charAt(0) == kind)
                .toList();
        return similar.size() < 2 ? character(domain) : random.of(similar);
    }

    private String character(ArgumentDomain domain) {
        List<String> choices = random.oneIn(SMALL_BOUND) && !characters.isEmpty() ? characters : domain.alphabet();
        return choices.isEmpty() ? "a" : random.of(choices);
    }
}
