package gossipkit.grading.remote.host.fields;

import gossipkit.grading.remote.host.fields.Value.Part;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Copies the fields of a member once. A final field with an object of the submission's own is a helper, whose fields
 * count as the member's: {@code detector.pending}. Objects of the submission are only read by reflection, and compared
 * by identity.
 */
final class FieldReader {

    private static final int FIELDS_MAX = 200;
    private static final int DEPTH_MAX = 6;
    private static final int VALUES_OF_FIELD_MAX = 2_000;
    private static final int VALUES_MAX = 8_000;

    /** Stands for a clock or a view of a collection. Its class may differ between processes. */
    private static final Value OPAQUE = Value.atom("<object>");

    private static final Value LAMBDA = Value.atom("<lambda>");

    private final Object member;
    private final JdkCollections collections;
    private final Map<Object, String> helperNames = new IdentityHashMap<>();
    private int valuesLeft = VALUES_MAX;
    private int valuesLeftForField;

    /** A field is read whole or not at all, since which part comes first may depend on hash order. */
    private static final class TooLargeException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        TooLargeException() {
            super(null, null, false, false);
        }
    }

    FieldReader(Object member, JdkCollections collections) {
        this.member = member;
        this.collections = collections;
    }

    /** The values by name: the member's fields, then those of its helpers, then the static ones. */
    Map<String, Value> read(SortedMap<String, Object> statics) {
        Map<String, Object> contents = fieldsOfMemberAndHelpers();
        statics.forEach(contents::putIfAbsent);
        Map<String, Value> values = new LinkedHashMap<>();
        contents.forEach((name, content) -> unlessTooLarge(content).ifPresent(value -> values.put(name, value)));
        return values;
    }

    /** Breadth first, so that a helper that several others share gets its shortest name. */
    private Map<String, Object> fieldsOfMemberAndHelpers() {
        Map<String, Object> contents = new LinkedHashMap<>();
        Deque<Object> waiting = new ArrayDeque<>();
        waiting.add(member);
        helperNames.put(member, "this");
        while (!waiting.isEmpty() && contents.size() + helperNames.size() < FIELDS_MAX) {
            Object owner = waiting.remove();
            String prefix = owner == member ? "" : helperNames.get(owner) + ".";
            for (Field field : fieldsOf(owner.getClass())) {
                Object content = contentOf(field, owner);
                if (!Modifier.isFinal(field.getModifiers()) || !isHelper(content)) {
                    contents.putIfAbsent(prefix + field.getName(), content);
                } else if (helperNames.putIfAbsent(content, prefix + field.getName()) == null) {
                    waiting.add(content);
                }
            }
        }
        return contents;
    }

    private boolean isHelper(Object content) {
        return content != null
                && isOwn(content.getClass())
                && !(content instanceof Enum<?>)
                && !collections.isBuiltOnJdk(content);
    }

    private boolean isOwn(Class<?> type) {
        return type.getClassLoader() == member.getClass().getClassLoader() && !type.isArray() && !type.isHidden();
    }

    /** Leaves out the fields that javac adds, and those of superclasses from the JDK. */
    private List<Field> fieldsOf(Class<?> type) {
        return Stream.<Class<?>>iterate(type, one -> one == type || isOwn(one), Class::getSuperclass)
                .flatMap(one -> Stream.of(one.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                .limit(FIELDS_MAX)
                .toList();
    }

    private static Object contentOf(Field field, Object owner) {
        field.setAccessible(true);
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("a field that was made accessible is not: " + field, e);
        }
    }

    private Optional<Value> unlessTooLarge(Object content) {
        int granted = Math.min(VALUES_OF_FIELD_MAX, valuesLeft);
        valuesLeftForField = granted;
        try {
            return Optional.of(valueOf(content, 0));
        } catch (TooLargeException tooLarge) {
            return Optional.empty();
        } finally {
            valuesLeft -= granted - valuesLeftForField;
        }
    }

    private Value valueOf(Object content, int depth) {
        if (valuesLeftForField == 0) {
            throw new TooLargeException();
        }
        valuesLeftForField--;
        Optional<String> text = Optional.ofNullable(helperNames.get(content))
                .or(() -> isApiRecord(content) ? ofFlatRecord(content) : Atoms.textOf(content));
        if (text.isPresent()) {
            return Value.atom(text.get());
        }
        return depth == DEPTH_MAX ? Value.atom("...") : compound(content, depth + 1);
    }

    /** The only other records that a member is given are the grader's clocks and generators. */
    private boolean isApiRecord(Object content) {
        return content instanceof Record
                && !isOwn(content.getClass())
                && !content.getClass().getModule().isNamed()
                && !(content instanceof InstantSource || content instanceof RandomGenerator);
    }

    /** An id or an address has a short text of its own, and no component through which that could call the submission. */
    private Optional<String> ofFlatRecord(Object record) {
        boolean isFlat = fieldsOf(record.getClass()).stream()
                .allMatch(field -> field.getType().isPrimitive()
                        || contentOf(field, record) instanceof String text && text.length() <= Atoms.CHARS_MAX);
        return isFlat ? Optional.of(record.toString()) : Optional.empty();
    }

    private Value compound(Object content, int depth) {
        return switch (content) {
            case Optional<?> optional -> optional.isEmpty() ? Value.atom("empty") : valueOf(optional.get(), depth);
            case AtomicReference<?> reference -> valueOf(reference.get(), depth);
            case Object array when array.getClass().isArray() -> array(array, depth);
            case Map<?, ?> _, Collection<?> _ -> collection(content, depth);
            default -> object(content, depth);
        };
    }

    private Value array(Object array, int depth) {
        List<Part> elements = new ArrayList<>();
        for (int index = 0; index < Array.getLength(array); index++) {
            elements.add(new Part("", valueOf(Array.get(array, index), depth)));
        }
        return Value.list(elements);
    }

    private Value collection(Object outer, int depth) {
        Object inner = collections.unwrapped(outer);
        List<Part> parts = new ArrayList<>();
        boolean isRead = inner instanceof Map<?, ?> map
                ? collections.forEach(
                        map,
                        (key, value) -> parts.add(
                                outer instanceof Map<?, ?>
                                        ? new Part(valueOf(key, depth).text(), valueOf(value, depth))
                                        : new Part("", valueOf(key, depth))))
                : collections.forEach(
                        (Collection<?>) inner, element -> parts.add(new Part("", valueOf(element, depth))));
        if (!isRead) {
            return object(inner, depth);
        }
        boolean isUnordered = inner instanceof Map<?, ?>
                || inner instanceof Set<?>
                || inner instanceof PriorityQueue<?>
                || inner instanceof PriorityBlockingQueue<?>;
        return isUnordered ? Value.unordered(parts) : Value.list(parts);
    }

    private Value object(Object content, int depth) {
        Class<?> type = content.getClass();
        if (!isOwn(type) && !isApiRecord(content)) {
            return type.isHidden() && type.getClassLoader() == member.getClass().getClassLoader() ? LAMBDA : OPAQUE;
        }
        List<Part> fields = new ArrayList<>();
        for (Field field : fieldsOf(type)) {
            fields.add(new Part(field.getName(), valueOf(contentOf(field, content), depth)));
        }
        String name = type.getName();
        return Value.object(
                name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1), fields, isOwn(type));
    }
}
