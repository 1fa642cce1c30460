package gossipkit.grading.remote.host;

import gossipkit.grading.remote.host.fields.FieldWatch;
import gossipkit.grading.remote.host.jdk.MemberJvm;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The static fields of a submission, as one member sees them. Each member has its own, as if it had a class loader of
 * its own; but the code is shared, since loading and compiling it for each member makes a grade 35 times dearer. The
 * classes of a submission come here for each of their {@link StateFields}, see {@link UnsharedClass}.
 */
public final class Statics {
    /** The copy of a static initialiser that runs for each member. No source can have a method of this name. */
    static final String INITIALISER = "static-initialiser";

    private static final ClassValue<MethodHandle> INITIALISERS = new ClassValue<>() {
        @Override
        protected MethodHandle computeValue(Class<?> type) {
            MethodType plain = MethodType.methodType(void.class);
            try {
                MethodHandles.Lookup inside = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
                MethodHandle found = inside.findStatic(type, INITIALISER, plain);
                return inside.revealDirect(found).getDeclaringClass() == type ? found : MethodHandles.empty(plain);
            } catch (NoSuchMethodException | IllegalAccessException noneOfItsOwn) {
                return MethodHandles.empty(plain);
            }
        }
    };

    private static final ClassValue<Map<String, Enum<?>>> CONSTANTS = new ClassValue<>() {
        @Override
        protected Map<String, Enum<?>> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    /** Simulations call members on several threads. */
    private static final ThreadLocal<Statics> CURRENT = ThreadLocal.withInitial(() -> ofNobody(null));

    private final Set<String> initialised = new HashSet<>();
    private final Map<String, Object> cells = new HashMap<>();
    private final MemberJvm jvm;

    /** Whose call the JVM has interrupted to load a class; null for the statics of a member. */
    private final Statics interrupted;

    private int loading;
    private FieldWatch fieldWatch;

    Statics(MemberJvm jvm) {
        this(jvm, null);
    }

    private Statics(MemberJvm jvm, Statics interrupted) {
        this.jvm = jvm;
        this.interrupted = interrupted;
    }

    private static Statics ofNobody(Statics interrupted) {
        return new Statics(new MemberJvm(false, () -> {}), interrupted);
    }

    /** The member with these fields is called now, on this thread. */
    public void enter() {
        CURRENT.set(this);
        jvm.enter();
    }

    /** How many objects the member with these fields holds. */
    public long footprintOf(Object member) {
        return HeldObjectCounter.of(member, cells.values());
    }

    /** What has changed in the member with these static fields since this was last asked: see {@link FieldWatch}. */
    public List<String> changedFieldsOf(Object member) {
        if (fieldWatch == null) {
            fieldWatch = JdkInternals.newFieldWatch();
        }
        SortedMap<String, Object> values = new TreeMap<>();
        cells.forEach((name, cell) -> values.put(name.substring(name.lastIndexOf('/') + 1), Array.get(cell, 0)));
        return fieldWatch.changes(member, values);
    }

    /** The JVM runs the initialiser of that class. It does so once, so no member may see what it writes. */
    public static void beginLoading(Class<?> type) {
        if (CURRENT.get().interrupted == null) {
            ofNobody(CURRENT.get()).enter();
        }
        Statics current = CURRENT.get();
        current.loading++;
        current.initialised.add(type.getName());
    }

    /** That initialiser is over. */
    public static void endLoading() {
        Statics current = CURRENT.get();
        if (--current.loading == 0) {
            current.interrupted.enter();
        }
    }

    /** Runs the initialiser of that class for this member, if it has not run yet. */
    public static void initialise(Class<?> type) throws Throwable {
        Set<String> initialised = CURRENT.get().initialised;
        if (initialised.add(type.getName())) {
            try {
                INITIALISERS.get(type).invokeExact();
            } catch (Throwable failed) {
                initialised.remove(type.getName());
                throw failed;
            }
        }
    }

    /**
     * An array whose only element is this member's value of a static field.
     *
     * @param field its full name
     * @param array the type of that array
     */
    public static Object cell(Class<?> owner, String field, Class<?> array) throws Throwable {
        initialise(owner);
        return CURRENT.get().cells.computeIfAbsent(field, first -> Array.newInstance(array.getComponentType(), 1));
    }

    /** The same for a field of an enum constant: the constant is shared, but not what it holds. */
    public static Object cell(Enum<?> constant, String field, Class<?> array) throws Throwable {
        return cell(constant.getDeclaringClass(), field + " " + constant.ordinal(), array);
    }

    /** The enum constant that was made first under that name: its constructor runs on it again for each member. */
    public static Enum<?> original(Enum<?> made) {
        return CONSTANTS.get(made.getClass()).computeIfAbsent(made.name(), first -> made);
    }
}
