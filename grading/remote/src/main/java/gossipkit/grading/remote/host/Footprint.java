package gossipkit.grading.remote.host;

import gossipkit.net.Address;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Counts the objects that a member holds. It reads the fields of the submission's classes, and asks the JDK's
 * collections for their elements, so the count depends neither on the JDK nor on where the member runs. A value counts
 * each time it is referred to: whether two equal values are one object differs between the isolations.
 */
public final class Footprint {

    /** A long text or array counts as one object for so many of its elements. */
    private static final int ELEMENTS_OF_AN_OBJECT = 8;

    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> waiting = new ArrayDeque<>();
    private long count;

    private Footprint() {}

    /** Whether a check asks for the count with that method, which no lab's interface has. */
    public static boolean isAskedBy(Method method) {
        return method.getName().equals("countHeldObjects");
    }

    /** The objects that can be reached from the member, and from those values of its static fields. */
    public static long of(Object member, Collection<Object> statics) {
        Footprint footprint = new Footprint();
        footprint.reach(member);
        statics.forEach(footprint::reach);
        while (!footprint.waiting.isEmpty()) {
            footprint.visit(footprint.waiting.remove());
        }
        return footprint.count;
    }

    /** The clock and the random stream are the grader's. */
    private void reach(Object object) {
        if (object != null && !(object instanceof InstantSource) && !(object instanceof RandomGenerator)) {
            count++;
            if (object instanceof CharSequence text) {
                count += text.length() / ELEMENTS_OF_AN_OBJECT;
            } else if (isValue(object) || visited.add(object)) {
                waiting.add(object);
            }
        }
    }

    /** A record of a vocabulary. It is immutable, so it is part of no cycle. */
    private static boolean isValue(Object object) {
        return object instanceof Record
                && object.getClass().getProtectionDomain() == Address.class.getProtectionDomain();
    }

    private void visit(Object object) {
        if (object instanceof Map<?, ?> map) {
            map.forEach(this::reachBoth);
        } else if (object instanceof Collection<?> elements) {
            elements.forEach(this::reach);
        } else if (object instanceof Map.Entry<?, ?> entry) {
            reachBoth(entry.getKey(), entry.getValue());
        } else if (object instanceof Optional<?> optional) {
            optional.ifPresent(this::reach);
        } else if (object instanceof Object[] elements) {
            for (Object element : elements) {
                reach(element);
            }
        } else if (object.getClass().isArray()) {
            count += Array.getLength(object) / ELEMENTS_OF_AN_OBJECT;
        }
        for (Class<?> type = object.getClass(); hasFieldsToRead(type); type = type.getSuperclass()) {
            readFields(object, type);
        }
    }

    private void reachBoth(Object key, Object value) {
        reach(key);
        reach(value);
    }

    /** Those of the JDK are closed, and the host's own stand in for the JDK's. */
    private static boolean hasFieldsToRead(Class<?> type) {
        return type != null && !type.getModule().isNamed() && !type.getName().startsWith("gossipkit.grading.");
    }

    private void readFields(Object object, Class<?> type) {
        for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
                field.setAccessible(true);
                try {
                    reach(field.get(object));
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException("a field that was made accessible is not: " + field, e);
                }
            }
        }
    }
}
