package gossipkit.grading.remote.sequence;

import gossipkit.grading.remote.sequence.Term.Kind;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/** Looks up the classes and Java members (not servers) that a {@link Term} names, in one implementation. */
public final class MemberLookup {

    private static final List<Class<?>> PRIMITIVES = List.of(
            boolean.class, char.class, byte.class, short.class, int.class, long.class, float.class, double.class);

    private final ClassLoader loader;
    private final Map<String, Class<?>> types = new HashMap<>();
    private final Map<Class<?>, Map<String, List<Executable>>> overloadsByOwner = new HashMap<>();

    public MemberLookup(ClassLoader loader) {
        this.loader = loader;
        PRIMITIVES.forEach(type -> types.put(type.getName(), type));
    }

    /** The term of a constructor or method, without target and arguments. */
    public static Term of(Class<?> owner, Executable member) {
        if (member instanceof Method method) {
            Kind kind = Modifier.isStatic(method.getModifiers()) ? Kind.STATIC_CALL : Kind.CALL;
            return Term.of(kind, owner.getName()).withText(method.getName() + Type.getMethodDescriptor(method));
        }
        return Term.of(Kind.NEW, owner.getName())
                .withText("<init>" + Type.getConstructorDescriptor((Constructor<?>) member));
    }

    /** The class with that binary name. It is not initialised. */
    public Class<?> type(String name) throws ClassNotFoundException {
        if (!types.containsKey(name)) {
            types.put(name, Class.forName(name, false, loader));
        }
        return types.get(name);
    }

    /** The methods or constructors that the call could mean. Those with the reference's parameters come first. */
    public List<Executable> overloads(Class<?> owner, Term call) {
        return overloadsByOwner
                .computeIfAbsent(owner, first -> new HashMap<>())
                .computeIfAbsent(call.text(), first -> search(owner, call));
    }

    private static List<Executable> search(Class<?> owner, Term call) {
        String signature = call.text().substring(0, call.text().indexOf(')') + 1);
        Stream<Executable> named = call.kind() == Kind.NEW
                ? inOrder(owner.getDeclaredConstructors())
                : supertypes(owner)
                        .flatMap(type -> inOrder(type.getDeclaredMethods()))
                        .filter(method -> method.getName().equals(call.name()));
        return named.filter(one -> one.getParameterCount() == Type.getArgumentCount(call.descriptor()))
                .filter(one -> !one.isSynthetic() && !Modifier.isPrivate(one.getModifiers()) && one.trySetAccessible())
                .sorted(Comparator.comparing(one -> !of(owner, one).text().startsWith(signature)))
                .toList();
    }

    /** Sorts members, since reflection lists them in any order. */
    public static Stream<Executable> inOrder(Executable[] members) {
        return Stream.of(members).sorted(Comparator.comparing(Executable::toString));
    }

    /** A class, followed by all that it extends or implements. */
    public static Stream<Class<?>> supertypes(Class<?> type) {
        Stream<Class<?>> direct =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(Stream.of(type), direct.flatMap(MemberLookup::supertypes))
                .distinct();
    }

    /** The field of that name, which may be inherited. */
    public static Field field(Class<?> owner, String name) throws NoSuchFieldException {
        return supertypes(owner)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> field.getName().equals(name) && field.trySetAccessible())
                .findFirst()
                .orElseThrow(() -> new NoSuchFieldException(name));
    }
}
