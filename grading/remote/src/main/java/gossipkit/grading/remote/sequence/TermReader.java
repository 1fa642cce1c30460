package gossipkit.grading.remote.sequence;

import gossipkit.grading.remote.host.SubmissionScope;
import gossipkit.grading.remote.sequence.Term.Kind;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Converts an argument or result to a {@link Term}. A value too large for a test is opaque: only its class is kept. */
final class TermReader {

    private static final int PARTS_MAX = 400;
    private static final int CHARS_MAX = 4_000;
    private static final List<Class<?>> COPYABLE = List.of(
            ArrayList.class,
            LinkedList.class,
            ArrayDeque.class,
            HashSet.class,
            LinkedHashSet.class,
            TreeSet.class,
            HashMap.class,
            LinkedHashMap.class,
            TreeMap.class);

    private final Function<Object, Term> expressionOf;
    private final List<String> constructors;
    private int partsLeft = PARTS_MAX;

    /** {@code expressionOf} gives the term that made an object, or null. See {@link PlaySettings#constructors}. */
    TermReader(Function<Object, Term> expressionOf, List<String> constructors) {
        this.expressionOf = expressionOf;
        this.constructors = constructors;
    }

    static boolean isOfSubmission(Object value) {
        return value != null
                && value.getClass().getClassLoader() instanceof SubmissionScope scope
                && scope.isOfSubmission(value.getClass().getName());
    }

    Term read(Object value) {
        if (value == null) {
            return Term.NULL;
        }
        Term term = --partsLeft < 0 ? opaque(value) : contents(value);
        return partsLeft < 0 || term.text().length() > CHARS_MAX ? opaque(value) : term;
    }

    private Term contents(Object value) {
        if (LiteralTerms.isLiteral(value)) {
            return LiteralTerms.of(value);
        } else if (value.getClass().isArray()) {
            return Term.of(Kind.ARRAY, value.getClass().getComponentType().getName())
                    .with(readAll(elementsOf(value).stream()));
        } else if (isOfSubmission(value)) {
            return Optional.ofNullable(expressionOf.apply(value)).orElseGet(() -> constructed(value));
        } else if (value instanceof Collection<?> elements) {
            Kind kind = value instanceof List ? Kind.LIST : value instanceof Set ? Kind.SET : Kind.BAG;
            return collection(kind, value, readAll(elements.stream()));
        } else if (value instanceof Map<?, ?> map) {
            return collection(Kind.MAP, value, readAll(map.entrySet().stream()));
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return Term.of(Kind.ENTRY, "").with(readAll(Stream.of(entry.getKey(), entry.getValue())));
        } else if (value instanceof Optional<?> optional) {
            return Term.of(Kind.OPTIONAL, "").with(readAll(optional.stream()));
        }
        return opaque(value);
    }

    static List<Object> elementsOf(Object array) {
        return new AbstractList<>() {
            @Override
            public Object get(int index) {
                return Array.get(array, index);
            }

            @Override
            public int size() {
                return Array.getLength(array);
            }
        };
    }

    private List<Term> readAll(Stream<?> values) {
        return values.limit(PARTS_MAX).map(this::read).toList();
    }

    /** Keeps the class, since correct code may change a collection that the tests let it change. */
    private static Term collection(Kind kind, Object value, List<Term> parts) {
        String type = MemberLookup.supertypes(value.getClass())
                .filter(COPYABLE::contains)
                .map(Class::getName)
                .findFirst()
                .orElse("");
        boolean isArrayView = value.getClass().getEnclosingClass() == Arrays.class;
        boolean ordered =
                kind == Kind.LIST || value instanceof Deque || type.contains("Linked") || type.contains("Tree");
        return Term.of(kind, isArrayView ? Arrays.class.getName() : type)
                .with(
                        ordered
                                ? parts
                                : parts.stream()
                                        .sorted(Comparator.comparing(Term::toString))
                                        .toList());
    }

    /** Looks for a constructor that makes an equal object from the values of the fields. */
    private Term constructed(Object value) {
        Class<?> type = value.getClass();
        return Stream.of(type.getDeclaredConstructors())
                .filter(one -> constructors.contains(
                        type.getName() + MemberLookup.of(type, one).descriptor()))
                .sorted(Comparator.comparing(Constructor::toString))
                .flatMap(one -> argumentsFor(one, value).stream()
                        .map(arguments -> MemberLookup.of(type, one).with(readAll(arguments.stream()))))
                .filter(term -> type.isRecord() || term.isExact())
                .findFirst()
                .orElse(opaque(value));
    }

    private static Optional<List<Object>> argumentsFor(Constructor<?> constructor, Object value) {
        List<Field> fields = new ArrayList<>(List.of(value.getClass().getDeclaredFields()));
        fields.removeIf(field -> Modifier.isStatic(field.getModifiers()) || field.isSynthetic());
        List<Object> arguments = new ArrayList<>();
        try {
            for (Class<?> parameter : constructor.getParameterTypes()) {
                Field field = fields.stream()
                        .filter(one -> parameter.isAssignableFrom(one.getType()))
                        .findFirst()
                        .orElseThrow(NoSuchFieldException::new);
                fields.remove(field);
                field.setAccessible(true);
                arguments.add(field.get(value));
            }
            constructor.setAccessible(true);
            boolean equal = constructor.newInstance(arguments.toArray()).equals(value);
            return equal && (fields.isEmpty() || !(value instanceof Record))
                    ? Optional.of(arguments)
                    : Optional.empty();
        } catch (ReflectiveOperationException fieldsDoNotFit) {
            return Optional.empty();
        }
    }

    private static Term opaque(Object value) {
        return Term.of(
                Kind.OBJECT, value.getClass().isHidden() ? "" : value.getClass().getName());
    }
}
