package gossipkit.grading.remote.host.fields;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Walks through the JDK's collections without running the submission's code. An ordinary loop could: a subclass may
 * override the iterator, a wrapper asks what it wraps, a view of a tree compares keys, and the kit's stand-ins hash
 * them. So it walks only through classes that are known to follow their own links and arrays.
 */
final class JdkCollections {

    private static final int WRAPPERS_MAX = 8;

    /** Their {@code forEach} calls no method that a subclass could override. */
    private static final Set<Class<?>> BASES = Set.of(
            HashMap.class,
            LinkedHashMap.class,
            IdentityHashMap.class,
            TreeMap.class,
            ConcurrentHashMap.class,
            ArrayList.class,
            ArrayDeque.class,
            PriorityQueue.class,
            Vector.class);

    /** These are safe, but their subclasses are not. */
    private static final Pattern EXACT = Pattern.compile(
            "java\\.util\\.(LinkedList|EnumMap|(Regular|Jumbo)EnumSet"
                    + "|Arrays\\$ArrayList|ImmutableCollections\\$(List12|ListN|Set12|SetN|Map1|MapN)"
                    + "|Collections\\$(Empty|Singleton)(List|Set|Map)"
                    + "|concurrent\\.(CopyOnWriteArrayList|ConcurrentLinked(Queue|Deque)|(Array|Linked|Priority)BlockingQueue))");

    /** The field in which each wrapper has its contents. A set may keep them as the keys of a map. */
    private static final Map<String, String> WRAPPED = Map.ofEntries(
            Map.entry("java.util.HashSet", "map"),
            Map.entry("java.util.TreeSet", "m"),
            Map.entry("java.util.Collections$SetFromMap", "m"),
            Map.entry("java.util.Collections$UnmodifiableCollection", "c"),
            Map.entry("java.util.Collections$UnmodifiableMap", "m"),
            Map.entry("java.util.Collections$SynchronizedCollection", "c"),
            Map.entry("java.util.Collections$SynchronizedMap", "m"),
            Map.entry("java.util.concurrent.CopyOnWriteArraySet", "al"),
            Map.entry("gossipkit.grading.remote.host.jdk.OrderedSet", "elements"),
            Map.entry("gossipkit.grading.remote.host.jdk.OrderedMap", "map"),
            Map.entry("gossipkit.tests.purity.jdk.ConcurrentTreeMap", "tree"),
            Map.entry("gossipkit.tests.purity.jdk.ConcurrentTreeSet", "map"));

    private static final Map<Class<?>, MethodHandle> FOR_EACH = new ConcurrentHashMap<>();
    private static final Map<Class<?>, MethodHandle> CONTENTS = new ConcurrentHashMap<>();

    private final Optional<Lookup> jdk;

    JdkCollections(Optional<Lookup> jdk) {
        this.jdk = jdk;
    }

    /** Whether its contents are in a superclass that can be read. */
    boolean isBuiltOnJdk(Object object) {
        return classesOf(object).anyMatch(type -> BASES.contains(type) || WRAPPED.containsKey(type.getName()));
    }

    /** The collection or map that has the contents of that one. */
    Object unwrapped(Object outer) {
        Object inner = outer;
        for (int count = 0; count < WRAPPERS_MAX && jdk.isPresent(); count++) {
            Optional<Class<?>> wrapper = classesOf(inner)
                    .filter(type -> WRAPPED.containsKey(type.getName()))
                    .findFirst();
            if (wrapper.isEmpty()) {
                break;
            }
            inner = invoke(CONTENTS.computeIfAbsent(wrapper.get(), this::getterOfContents), inner);
        }
        return inner;
    }

    /** Returns false, and does nothing, if the map cannot be read safely. */
    boolean forEach(Map<?, ?> map, BiConsumer<Object, Object> action) {
        if (isExact(map)) {
            map.forEach(action);
            return true;
        }
        return forEachOfBase(map, BiConsumer.class, action);
    }

    /** Returns false, and does nothing, if the collection cannot be read safely. */
    boolean forEach(Collection<?> collection, Consumer<Object> action) {
        if (isExact(collection)) {
            collection.forEach(action);
            return true;
        }
        return forEachOfBase(collection, Consumer.class, action);
    }

    private static boolean isExact(Object collection) {
        Class<?> type = collection.getClass();
        return BASES.contains(type) || EXACT.matcher(type.getName()).matches();
    }

    /** Calls the JDK's method as {@code super.forEach} would. */
    private <T> boolean forEachOfBase(Object collection, Class<T> actionType, T action) {
        Optional<Class<?>> base = classesOf(collection).filter(BASES::contains).findFirst();
        if (base.isEmpty() || jdk.isEmpty()) {
            return false;
        }
        invoke(FOR_EACH.computeIfAbsent(base.get(), type -> ownForEach(type, actionType)), collection, action);
        return true;
    }

    private MethodHandle ownForEach(Class<?> base, Class<?> actionType) {
        try {
            return jdk.orElseThrow().findSpecial(base, "forEach", MethodType.methodType(void.class, actionType), base);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Java has another " + base, e);
        }
    }

    private MethodHandle getterOfContents(Class<?> wrapper) {
        try {
            return jdk.orElseThrow().unreflectGetter(wrapper.getDeclaredField(WRAPPED.get(wrapper.getName())));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this Java has another " + wrapper, e);
        }
    }

    private static Object invoke(MethodHandle method, Object... arguments) {
        try {
            return method.invokeWithArguments(arguments);
        } catch (RuntimeException | Error unchecked) {
            throw unchecked;
        } catch (Throwable checked) {
            throw new IllegalStateException(checked);
        }
    }

    private static Stream<Class<?>> classesOf(Object object) {
        return Stream.<Class<?>>iterate(object.getClass(), Objects::nonNull, Class::getSuperclass);
    }
}
