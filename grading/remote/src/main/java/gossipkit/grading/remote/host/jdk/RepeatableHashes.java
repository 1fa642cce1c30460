package gossipkit.grading.remote.host.jdk;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Hash codes that are the same on every machine. They equal those of the JDK, except that each identity hash code in
 * them, such as that of an enum constant, comes from the {@link MemberJvm}.
 */
public final class RepeatableHashes {

    private static final int JDK_HASH_MULTIPLIER = 31;

    private RepeatableHashes() {}

    /** Stands in for {@code object.hashCode()}. */
    public static int of(Object object) {
        return ofNullable(Objects.requireNonNull(object, "hashCode() was called on null"));
    }

    /** Stands in for {@link Objects#hashCode(Object)}. */
    public static int ofNullable(Object object) {
        return switch (kindOf(object)) {
            case VALUE -> Objects.hashCode(object);
            case IDENTITY -> identity(object);
            case PATH -> object.toString().hashCode();
            case RECORD -> {
                List<Object> components = HashKind.components(object);
                yield anyDependsOnIdentity(components) ? combined(0, components) : object.hashCode();
            }
            case CONTAINER -> dependsOnIdentity(object) ? ofContainer(object) : object.hashCode();
        };
    }

    static HashKind kindOf(Object object) {
        if (object == null || object instanceof String || object instanceof Integer) {
            return HashKind.VALUE;
        }
        return object instanceof Enum ? HashKind.IDENTITY : HashKind.of(object.getClass());
    }

    private static int ofContainer(Object container) {
        if (container instanceof List<?> list) {
            return combined(1, list);
        }
        if (container instanceof Map.Entry<?, ?> entry) {
            return ofNullable(entry.getKey()) ^ ofNullable(entry.getValue());
        }
        return contents(container).stream()
                .mapToInt(RepeatableHashes::ofNullable)
                .sum();
    }

    /** Stands in for {@link Objects#hash} and {@link Arrays#hashCode(Object[])}. */
    public static int ofAll(Object[] objects) {
        return objects == null ? 0 : combined(1, Arrays.asList(objects));
    }

    /** Stands in for {@link System#identityHashCode} and {@code super.hashCode()}. */
    public static int identity(Object object) {
        if (object == null) {
            return 0;
        }
        MemberJvm jvm = MemberJvm.current();
        return jvm.hashOf(
                object instanceof Enum<?> constant ? constant.name().hashCode() >>> 1 : jvm.identityOf(object));
    }

    public static String toIdentityString(Object object) {
        return object.getClass().getName() + "@" + Integer.toHexString(identity(object));
    }

    /** The identity number of an object that stores it in a field: {@code stored}, or a new number if that is 0. */
    public static int number(int stored) {
        return stored != 0 ? stored : MemberJvm.current().nextIdentity();
    }

    /** The hash code for an identity {@link #number}. Called by the {@code hashCode()} that the kit adds to a class. */
    public static int ofNumber(int number) {
        return MemberJvm.current().hashOf(number);
    }

    /** Whether the JVM itself would choose a part of that object's hash code. */
    static boolean dependsOnIdentity(Object object) {
        return switch (kindOf(object)) {
            case VALUE -> false;
            case IDENTITY, PATH -> true;
            case RECORD -> anyDependsOnIdentity(HashKind.components(object));
            case CONTAINER -> anyDependsOnIdentity(contents(object));
        };
    }

    static boolean anyDependsOnIdentity(Collection<?> objects) {
        for (Object object : objects) {
            if (dependsOnIdentity(object)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Called for each new key of a hash table. Hashing gives the key its identity number now, since insertions have a
     * fixed order. Returns whether the table's own order would depend on the JVM.
     */
    static boolean register(Object key) {
        boolean byIdentity = dependsOnIdentity(key);
        if (byIdentity) {
            ofNullable(key);
        }
        return byIdentity;
    }

    private static Collection<?> contents(Object container) {
        if (container instanceof Map<?, ?> map) {
            return map.entrySet();
        }
        if (container instanceof Map.Entry<?, ?> entry) {
            return Arrays.asList(entry.getKey(), entry.getValue());
        }
        return container instanceof Optional<?> optional ? optional.stream().toList() : (Collection<?>) container;
    }

    private static int combined(int start, List<?> parts) {
        int hash = start;
        for (Object part : parts) {
            hash = JDK_HASH_MULTIPLIER * hash + ofNullable(part);
        }
        return hash;
    }
}
