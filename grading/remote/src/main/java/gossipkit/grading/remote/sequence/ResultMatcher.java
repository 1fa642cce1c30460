package gossipkit.grading.remote.sequence;

import gossipkit.grading.remote.sequence.Term.Kind;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Compares a call's result with the expected {@link Term}, as a test generated from its {@link Sequence} would. */
public final class ResultMatcher {

    private static final int DOUBLE_DIGITS = 6;
    private static final int FLOAT_DIGITS = 4;

    private final TermEvaluator evaluator;
    private final double toleranceMin;

    ResultMatcher(TermEvaluator evaluator, double toleranceMin) {
        this.evaluator = evaluator;
        this.toleranceMin = toleranceMin;
    }

    /** The allowed error of a floating-point result: a power of ten that grows with it, at least {@code minimum}. */
    public static double tolerance(Term expected, double minimum) {
        double size = Math.abs(Double.parseDouble(expected.text()));
        int magnitude = Double.isFinite(size) && size > 1 ? (int) StrictMath.log10(size) : 0;
        int digits = expected.isLiteralOf(Float.class) ? FLOAT_DIGITS : DOUBLE_DIGITS;
        return Math.max(minimum, Double.parseDouble("1e" + (magnitude - digits)));
    }

    /** Whether a result has the expected kind of type. Tests often accept several, such as a list and an array. */
    static boolean isComparable(Term expected, Object actual) {
        return actual == null
                || switch (expected.kind()) {
                    case ANY -> true;
                    case ARRAY -> actual.getClass().isArray();
                    case LIST -> actual instanceof List;
                    case SET -> actual instanceof Set;
                    case BAG -> actual instanceof Collection;
                    case LITERAL -> LiteralTerms.isLiteral(actual);
                    // Void.class is the result of a void method.
                    default -> actual != Void.class;
                };
    }

    boolean matches(Term expected, Object actual) throws ReflectiveOperationException {
        if (expected.kind() == Kind.ANY || actual == null) {
            return expected.kind() == Kind.ANY || expected.kind() == Kind.NULL;
        } else if (expected.kind() == Kind.LITERAL) {
            return matchesLiteral(expected, actual);
        } else if (expected.isExact()) {
            return Objects.equals(evaluator.value(expected), actual);
        }
        List<Term> parts = expected.parts();
        return switch (expected.kind()) {
            case ARRAY -> actual.getClass().isArray() && matchInOrder(parts, TermReader.elementsOf(actual));
            case LIST -> actual instanceof List<?> list && matchInOrder(parts, list);
            case OPTIONAL ->
                actual instanceof Optional<?> optional
                        && matchInOrder(parts, optional.stream().toList());
            case SET, BAG -> actual instanceof Collection<?> elements && matchInAnyOrder(expected, elements);
            case MAP -> actual instanceof Map<?, ?> map && matchByKey(parts, map);
            case NEW -> matchInOrder(parts, components(actual));
            default -> true;
        };
    }

    private boolean matchesLiteral(Term expected, Object actual) throws ReflectiveOperationException {
        Object value = evaluator.value(expected);
        if (!(value instanceof Number wanted && actual instanceof Number found)) {
            return value.equals(actual);
        } else if (expected.isFloatingPoint()) {
            return Double.compare(wanted.doubleValue(), found.doubleValue()) == 0
                    || Math.abs(wanted.doubleValue() - found.doubleValue()) <= tolerance(expected, toleranceMin);
        }
        // javac widens the expected number if a submission returns a wider type.
        return wanted.getClass() == found.getClass()
                ? wanted.equals(found)
                : wanted.doubleValue() == found.doubleValue();
    }

    private boolean matchInOrder(List<Term> expected, List<?> actual) throws ReflectiveOperationException {
        boolean same = expected.size() == actual.size();
        for (int index = 0; same && index < expected.size(); index++) {
            same = matches(expected.get(index), actual.get(index));
        }
        return same;
    }

    /** Compares the size, and looks up the elements that {@code equals} can compare. Others are only counted. */
    private boolean matchInAnyOrder(Term expected, Collection<?> actual) throws ReflectiveOperationException {
        Term exact =
                expected.with(expected.parts().stream().filter(Term::isExact).toList());
        return expected.parts().size() == actual.size() && actual.containsAll(evaluator.parts(exact));
    }

    private boolean matchByKey(List<Term> entries, Map<?, ?> actual) throws ReflectiveOperationException {
        for (Term entry : entries) {
            Term key = entry.parts().get(0);
            if (key.isExact() && !matches(entry.parts().get(1), actual.get(evaluator.value(key)))) {
                return false;
            }
        }
        return entries.size() == actual.size();
    }

    private static List<Object> components(Object value) throws ReflectiveOperationException {
        if (!(value instanceof Record)) {
            throw new NoSuchMethodException(value.getClass() + " is no record");
        }
        List<Object> values = new ArrayList<>();
        for (RecordComponent component : value.getClass().getRecordComponents()) {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            values.add(accessor.invoke(value));
        }
        return values;
    }
}
