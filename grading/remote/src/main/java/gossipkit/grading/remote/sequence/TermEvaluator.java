package gossipkit.grading.remote.sequence;

import gossipkit.grading.remote.sequence.Term.Kind;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Evaluates the {@link Term}s of one call sequence by reflection. An {@link InvocationTargetException} holds what the
 * implementation threw. Any other {@link ReflectiveOperationException} means that a term does not fit its classes.
 */
final class TermEvaluator {

    private final MemberLookup members;
    private final boolean reversesOrder;
    private final Map<Integer, Object> variables = new HashMap<>();

    /** @param reversesOrder whether to reverse maps and unmodifiable sets, whose order may differ between JVM runs */
    TermEvaluator(MemberLookup members, boolean reversesOrder) {
        this.members = members;
        this.reversesOrder = reversesOrder;
    }

    void define(int id, Object value) {
        variables.put(id, value);
    }

    List<Object> parts(Term term) throws ReflectiveOperationException {
        List<Object> values = new ArrayList<>();
        for (Term part : term.parts()) {
            values.add(value(part));
        }
        return values;
    }

    Object value(Term term) throws ReflectiveOperationException {
        List<Object> parts = parts(term);
        return switch (term.kind()) {
            case NULL -> null;
            case LITERAL -> literal(term);
            case VARIABLE -> variable(term);
            case ARRAY -> array(members.type(term.type()), parts);
            case LIST, SET, BAG, MAP -> collection(term, parts);
            case ENTRY -> new AbstractMap.SimpleEntry<>(parts.get(0), parts.get(1));
            case OPTIONAL -> parts.stream().findFirst();
            case NEW, STATIC_CALL, CALL, FIELD -> call(term, parts);
            case OBJECT, THROWN, ANY -> throw new InstantiationException(term.type());
        };
    }

    private Object literal(Term term) throws ReflectiveOperationException {
        Optional<Object> value = LiteralTerms.value(term);
        if (value.isEmpty()) {
            return MemberLookup.field(members.type(term.type()), term.text()).get(null);
        }
        // Java interns string literals, and code that compares with == depends on it.
        return value.get() instanceof String text ? text.intern() : value.get();
    }

    private Object variable(Term term) throws NoSuchFieldException {
        if (!variables.containsKey(term.id())) {
            throw new NoSuchFieldException(term.text());
        }
        return variables.get(term.id());
    }

    private static Object array(Class<?> type, List<Object> elements) {
        Object array = Array.newInstance(type, elements.size());
        for (int index = 0; index < elements.size(); index++) {
            Array.set(array, index, elements.get(index));
        }
        return array;
    }

    /** Builds a collection of the term's class, or an unmodifiable one if the term names no class. */
    private Object collection(Term term, List<Object> elements) throws ReflectiveOperationException {
        if (term.type().equals(Arrays.class.getName())) {
            return Arrays.asList(elements.toArray());
        }
        if (reversesOrder
                && (term.kind() == Kind.MAP
                        || term.kind() == Kind.SET && term.type().isEmpty())) {
            Collections.reverse(elements);
        }
        if (term.kind() == Kind.MAP) {
            Map<Object, Object> map = new LinkedHashMap<>();
            elements.stream()
                    .map(entry -> (Map.Entry<?, ?>) entry)
                    .forEach(entry -> map.put(entry.getKey(), entry.getValue()));
            return term.type().isEmpty()
                    ? Collections.unmodifiableMap(map)
                    : members.type(term.type()).getConstructor(Map.class).newInstance(map);
        } else if (!term.type().isEmpty()) {
            return members.type(term.type()).getConstructor(Collection.class).newInstance(elements);
        }
        return term.kind() == Kind.SET
                ? Collections.unmodifiableSet(new LinkedHashSet<>(elements))
                : Collections.unmodifiableList(elements);
    }

    /** Makes a call, given the values of its parts. */
    Object call(Term call, List<Object> parts) throws ReflectiveOperationException {
        Object target = call.hasTarget() ? parts.get(0) : null;
        if (call.hasTarget() && target == null) {
            throw new InvocationTargetException(new NullPointerException());
        }
        Class<?> owner = target == null ? members.type(call.type()) : target.getClass();
        if (call.kind() == Kind.FIELD) {
            return MemberLookup.field(owner, call.name()).get(target);
        }
        Object[] arguments = parts.subList(target == null ? 0 : 1, parts.size()).toArray();
        NoSuchMethodException missing = null;
        for (Executable member : members.overloads(owner, call)) {
            try {
                return invoke(member, target, arguments);
            } catch (IllegalArgumentException argumentsDoNotFit) {
                missing = new NoSuchMethodException(argumentsDoNotFit.getMessage());
            }
        }
        throw missing == null ? new NoSuchMethodException(call.name()) : missing;
    }

    /** A void method returns {@code Void.class}, to tell it from a method that returns null. */
    private static Object invoke(Executable member, Object target, Object[] arguments)
            throws ReflectiveOperationException {
        if (member instanceof Method method) {
            if (target == null && !Modifier.isStatic(method.getModifiers())) {
                throw new NoSuchMethodException(method.getName() + " is not static");
            }
            Object result = method.invoke(target, arguments);
            return method.getReturnType() == void.class ? Void.class : result;
        }
        return ((Constructor<?>) member).newInstance(arguments);
    }
}
