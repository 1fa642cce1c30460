package gossipkit.grading.remote.objects;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The types that both sides know by name: those of the vocabulary, the public ones in some packages of the JDK, and
 * the class under test. No other name in a message is ever looked up.
 */
final class KnownTypes {

    /** The class under test is in another package on each side. */
    private static final String OWN = "this";

    private static final String ARRAY = "[]";
    private static final int DIMENSIONS_MAX = 8;
    private static final Set<String> JDK = Set.of(
            "java.io",
            "java.lang",
            "java.math",
            "java.net",
            "java.nio",
            "java.nio.charset",
            "java.security",
            "java.text",
            "java.time",
            "java.time.format",
            "java.time.temporal",
            "java.util",
            "java.util.concurrent",
            "java.util.function",
            "java.util.random",
            "java.util.regex",
            "java.util.stream");

    private final Class<?> vocabulary;
    private final Class<?> own;
    private final Map<String, Class<?>> named = new HashMap<>();

    /**
     * @param vocabulary any type of the lab's vocabulary
     * @param own the class under test or its stand-in; null if its objects are not sent
     */
    KnownTypes(Class<?> vocabulary, Class<?> own) {
        this.vocabulary = vocabulary;
        this.own = own;
        Stream.of(boolean.class, byte.class, short.class, char.class, int.class, long.class, float.class, double.class)
                .forEach(type -> named.put(type.getName(), type));
        named.put(OWN, own);
    }

    Class<?> own() {
        return own;
    }

    ClassLoader loader() {
        return vocabulary.getClassLoader();
    }

    boolean isOwn(Object value) {
        return own != null && own.isInstance(value);
    }

    boolean isVocabulary(Class<?> type) {
        return !type.isArray()
                && !type.isHidden()
                && type.getClassLoader() == loader()
                && type.getPackageName().equals(vocabulary.getPackageName());
    }

    boolean knows(Class<?> type) {
        if (type.isArray()) {
            return knows(type.getComponentType());
        }
        return type.isPrimitive()
                || type == own
                || isVocabulary(type)
                || Modifier.isPublic(type.getModifiers()) && JDK.contains(type.getPackageName());
    }

    /** The class itself if it is known, or else its nearest known superclass. */
    Class<?> nearest(Class<?> type) {
        return knows(type) ? type : type.isInterface() ? Object.class : nearest(type.getSuperclass());
    }

    /** The known interfaces of a class that a proxy can implement. */
    List<Class<?>> interfacesOf(Class<?> type) {
        Set<Class<?>> found = new LinkedHashSet<>();
        for (Class<?> one = type; one != null; one = one.getSuperclass()) {
            for (Class<?> direct : one.getInterfaces()) {
                found.addAll(isForProxies(direct) ? List.of(direct) : interfacesOf(direct));
            }
        }
        return List.copyOf(found);
    }

    boolean isForProxies(Class<?> type) {
        return type.isInterface() && knows(type) && !type.isSealed() && Modifier.isPublic(type.getModifiers());
    }

    String nameOf(Class<?> type) {
        return type.isArray() ? nameOf(type.getComponentType()) + ARRAY : type == own ? OWN : type.getName();
    }

    /** {@code put(java.lang.Object,int[])}. */
    String signature(String name, Class<?>... parameters) {
        return Stream.of(parameters).map(this::nameOf).collect(Collectors.joining(",", name + "(", ")"));
    }

    /** The type with that name. It is not initialised. */
    Class<?> named(String name) throws IOException {
        Class<?> type = named.get(name);
        if (type == null) {
            type = find(name);
            named.put(name, type);
        }
        return type;
    }

    private Class<?> find(String name) throws IOException {
        if (name.endsWith(ARRAY) && !name.endsWith(ARRAY.repeat(DIMENSIONS_MAX))) {
            return named(name.substring(0, name.length() - ARRAY.length())).arrayType();
        }
        String packageName = name.substring(0, Math.max(0, name.lastIndexOf('.')));
        Class<?> type = null;
        if (packageName.equals(vocabulary.getPackageName())) {
            type = Class.forName(vocabulary.getModule(), name);
        } else if (JDK.contains(packageName)) {
            type = Class.forName(Object.class.getModule(), name);
        }
        if (type == null || !knows(type)) {
            throw new IOException("a type that is neither of the vocabulary nor of the JDK");
        }
        return type;
    }
}
