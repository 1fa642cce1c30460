package gossipkit.grading.remote.objects;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * Finds and calls what a message asks for. Of the class under test, that is any member that is not private. Of all
 * other objects, it is only the methods of their known interfaces, and equals, hashCode and toString.
 */
final class Methods {

    static final String CONSTRUCTOR = "new";

    private static final Set<String> OF_OBJECT = Set.of("equals", "hashCode", "toString");

    /** Not by reflection: its generated accessors look for JDK internals through the subject's class loader. */
    private static final ClassValue<Map<String, Found>> FOUND = new ClassValue<>() {
        @Override
        protected Map<String, Found> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private final KnownTypes types;

    /** @param handle takes an array with the object, if there is one, and the arguments */
    private record Found(Executable member, MethodHandle handle) {}

    Methods(KnownTypes types) {
        this.types = types;
    }

    /**
     * Makes the call, and throws what it throws.
     *
     * @param target null for a constructor or a static method of the class under test
     * @return the result, or no value if the method returns nothing
     */
    Object[] call(Object target, String signature, Object[] arguments) throws Throwable {
        Class<?> type = target == null ? types.own() : target.getClass();
        Found found = FOUND.get(type).get(signature);
        if (found == null) {
            found = find(type, target, signature, arguments);
            FOUND.get(type).put(signature, found);
        }
        if (!accepts(found.member(), arguments)) {
            throw new CannotCross("an argument of " + readable(signature) + " has a class that cannot be sent");
        }
        Object[] all = arguments;
        if (found.member() instanceof Method method && !Modifier.isStatic(method.getModifiers())) {
            all = new Object[arguments.length + 1];
            all[0] = target;
            System.arraycopy(arguments, 0, all, 1, arguments.length);
        }
        Object result = (Object) found.handle().invokeExact(all);
        boolean isVoid = found.member() instanceof Method method && method.getReturnType() == void.class;
        return isVoid ? Shape.NO_PARTS : Shape.parts(result);
    }

    /** A correct class may declare other parameter types than the reference, such as other bounds of a type variable. */
    private Found find(Class<?> type, Object target, String signature, Object[] arguments)
            throws IllegalAccessException {
        String name = signature.substring(0, signature.indexOf('('));
        List<Executable> named = candidates(type, target)
                .filter(member -> nameOf(member).equals(name))
                .toList();
        Executable member = named.stream()
                .filter(one -> types.signature(name, one.getParameterTypes()).equals(signature))
                .findFirst()
                .or(() -> named.stream()
                        .filter(one -> accepts(one, arguments))
                        .min(Comparator.comparing(Executable::toString)))
                .orElseThrow(() -> missing(name, target, signature));
        member.trySetAccessible();
        MethodHandle handle = member instanceof Method method
                ? MethodHandles.lookup().unreflect(method)
                : MethodHandles.lookup().unreflectConstructor((Constructor<?>) member);
        MethodHandle general = handle.asFixedArity().asType(handle.type().generic());
        return new Found(
                member, general.asSpreader(Object[].class, general.type().parameterCount()));
    }

    private Stream<Executable> candidates(Class<?> type, Object target) {
        List<Executable> members = new ArrayList<>();
        if (target == null) {
            members.addAll(List.of(type.getDeclaredConstructors()));
        }
        if (target == null || types.isOwn(target)) {
            for (Class<?> one = type; one.getClassLoader() != null; one = one.getSuperclass()) {
                members.addAll(List.of(one.getDeclaredMethods()));
            }
        }
        types.interfacesOf(type).forEach(known -> members.addAll(List.of(known.getMethods())));
        Stream.of(Object.class.getMethods())
                .filter(method -> OF_OBJECT.contains(method.getName()))
                .forEach(members::add);
        return members.stream()
                .filter(member -> !Modifier.isPrivate(member.getModifiers()))
                .filter(member ->
                        member instanceof Constructor || Modifier.isStatic(member.getModifiers()) == (target == null))
                .filter(member -> !Modifier.isStatic(member.getModifiers())
                        || !member.getDeclaringClass().isInterface());
    }

    private static String nameOf(Executable member) {
        return member instanceof Method ? member.getName() : CONSTRUCTOR;
    }

    private static boolean accepts(Executable member, Object[] arguments) {
        Class<?>[] parameters = member.getParameterTypes();
        boolean fits = parameters.length == arguments.length;
        for (int i = 0; fits && i < arguments.length; i++) {
            fits = arguments[i] == null
                    ? !parameters[i].isPrimitive()
                    : parameters[i].isPrimitive()
                            ? MethodType.methodType(arguments[i].getClass())
                                            .unwrap()
                                            .returnType()
                                    == parameters[i]
                            : parameters[i].isInstance(arguments[i]);
        }
        return fits;
    }

    private NoSuchMethodError missing(String name, Object target, String signature) {
        String kind = name.equals(CONSTRUCTOR) ? "constructor " : target == null ? "static method " : "method ";
        return new NoSuchMethodError(
                "the class needs the public " + kind + readable(signature) + ", as in the starter");
    }

    private String readable(String signature) {
        return signature
                .replaceAll(
                        "^" + CONSTRUCTOR + "\\b|\\bthis\\b",
                        Matcher.quoteReplacement(types.own().getSimpleName()))
                .replaceAll("\\w+[.$]", "")
                .replace(",", ", ");
    }
}
