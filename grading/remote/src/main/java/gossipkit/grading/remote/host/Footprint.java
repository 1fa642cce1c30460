package gossipkit.grading.remote.host;

import gossipkit.net.Address;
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
import java.util.Random;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Counts the objects that a member holds. It reads the fields of the submission's classes, and asks
 * {@link JdkHolders} about all other objects. The count does not depend on where the member runs. A value counts each
 * time it is referred to: whether two equal values are one object differs between the isolations.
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

    private void reach(Object object) {
        if (object != null && !isOfGrader(object)) {
            count++;
            if (object instanceof CharSequence && !isOfSubmission(object)) {
                count += JdkHolders.primitivesIn(object) / ELEMENTS_OF_AN_OBJECT;
            } else if (isValue(object) || visited.add(object)) {
                waiting.add(object);
            }
        }
    }

    /** The clock and the random stream that a member was given. The result of {@code Random.from} may wrap an own one. */
    private static boolean isOfGrader(Object object) {
        return (object instanceof InstantSource || object instanceof RandomGenerator)
                && !isOfSubmission(object)
                && object.getClass().getEnclosingClass() != Random.class;
    }

    private static boolean isOfSubmission(Object object) {
        return object.getClass().getClassLoader() instanceof SubmissionLoader;
    }

    /** A record of a vocabulary. It is immutable, so it is part of no cycle. */
    private static boolean isValue(Object object) {
        return object instanceof Record
                && object.getClass().getProtectionDomain() == Address.class.getProtectionDomain();
    }

    private void visit(Object object) {
        count += JdkHolders.primitivesIn(object) / ELEMENTS_OF_AN_OBJECT;
        JdkHolders.forEachIn(object, this::reach);
        for (Class<?> type = object.getClass(); hasFieldsToRead(object, type); type = type.getSuperclass()) {
            readFields(object, type);
        }
    }

    /** The host's stand-ins and the gate's collections count as those of the JDK do. */
    private static boolean hasFieldsToRead(Object object, Class<?> type) {
        boolean isCollection = object instanceof Map<?, ?> || object instanceof Collection<?>;
        return type != null
                && !type.getModule().isNamed()
                && !type.getName().startsWith("gossipkit.grading.")
                && !(isCollection && type.getName().startsWith(SubmissionLoader.SUBSTITUTES));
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
