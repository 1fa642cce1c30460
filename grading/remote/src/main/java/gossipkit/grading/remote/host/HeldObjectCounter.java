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
 * Counts the objects that a member holds, for checks on memory use. It reads the fields of the submission's classes,
 * and asks {@link JdkObjectContents} about all other objects. A value counts once for each reference to it, because equal
 * values may be one object in the grader's process and two in the sandbox.
 */
public final class HeldObjectCounter {

    /** This many elements of a text or a primitive array count as one object. */
    private static final int PRIMITIVES_PER_OBJECT = 8;

    private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> waiting = new ArrayDeque<>();
    private long count;

    private HeldObjectCounter() {}

    /** Whether the method is a check's request for the count. No lab's interface declares it. */
    public static boolean isAskedBy(Method method) {
        return method.getName().equals("countHeldObjects");
    }

    /** Counts the objects reachable from the member and from the values of its static fields. */
    public static long of(Object member, Collection<Object> statics) {
        HeldObjectCounter counter = new HeldObjectCounter();
        counter.countReference(member);
        statics.forEach(counter::countReference);
        while (!counter.waiting.isEmpty()) {
            counter.visit(counter.waiting.remove());
        }
        return counter.count;
    }

    private void countReference(Object object) {
        if (object != null && !isOfGrader(object)) {
            count++;
            if (object instanceof CharSequence && !isOfSubmission(object)) {
                count += JdkObjectContents.primitivesIn(object) / PRIMITIVES_PER_OBJECT;
            } else if (isApiRecord(object) || visited.add(object)) {
                waiting.add(object);
            }
        }
    }

    /** Whether the grader supplied this clock or generator. {@code Random.from} may wrap the submission's own. */
    private static boolean isOfGrader(Object object) {
        return (object instanceof InstantSource || object instanceof RandomGenerator)
                && !isOfSubmission(object)
                && object.getClass().getEnclosingClass() != Random.class;
    }

    private static boolean isOfSubmission(Object object) {
        return object.getClass().getClassLoader() instanceof SubmissionLoader;
    }

    /** Records of the API types are immutable, so they are part of no cycle. */
    private static boolean isApiRecord(Object object) {
        return object instanceof Record
                && object.getClass().getProtectionDomain() == Address.class.getProtectionDomain();
    }

    private void visit(Object object) {
        count += JdkObjectContents.primitivesIn(object) / PRIMITIVES_PER_OBJECT;
        JdkObjectContents.forEachIn(object, this::countReference);
        for (Class<?> type = object.getClass(); hasFieldsToRead(object, type); type = type.getSuperclass()) {
            readFields(object, type);
        }
    }

    /** False for the JDK's classes (in named modules), and for the kit's replacements, which count like those. */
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
                    countReference(field.get(object));
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException("a field that was made accessible is not: " + field, e);
                }
            }
        }
    }
}
