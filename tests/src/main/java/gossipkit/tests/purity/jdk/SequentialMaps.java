package gossipkit.tests.purity.jdk;

import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.concurrent.ConcurrentHashMap;

/** The gate's single-threaded replacement for the parallel bulk operations of {@link ConcurrentHashMap}. */
public final class SequentialMaps {

    /** A pattern for the names of these operations. The parallelism threshold is their first parameter. */
    public static final String OPERATIONS = "(forEach|search|reduce).*";

    private static final long UNREACHABLE_THRESHOLD = Long.MAX_VALUE;

    private SequentialMaps() {}

    /**
     * The bootstrap method for a call of a bulk operation, whose {@code type} has the map as its first parameter. It
     * replaces the parallelism threshold with one that no map reaches.
     */
    public static CallSite link(MethodHandles.Lookup caller, String name, MethodType type)
            throws ReflectiveOperationException {
        if (!name.matches(OPERATIONS)) {
            throw new NoSuchMethodException(name + " is no bulk operation");
        }
        MethodHandle operation =
                MethodHandles.publicLookup().findVirtual(ConcurrentHashMap.class, name, type.dropParameterTypes(0, 1));
        MethodHandle sequential = MethodHandles.insertArguments(operation, 1, UNREACHABLE_THRESHOLD);
        return new ConstantCallSite(MethodHandles.dropArguments(sequential, 1, long.class));
    }
}
