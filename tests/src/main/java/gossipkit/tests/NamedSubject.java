package gossipkit.tests;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/** An implementation that is on the class path, found by the names of its classes. */
final class NamedSubject implements Subject.Maker {

    private static final String WHOLE_PACKAGE = ".*";

    private final String names;
    private final List<Class<?>> classes = new ArrayList<>();

    /**
     * Makes objects of those classes.
     *
     * @param names their full names, with commas between them; null if none is named. {@code PACKAGE.*} stands for
     *     the public classes in and below that package
     * @throws IllegalStateException if one does not exist
     */
    NamedSubject(String names) {
        if (names == null) {
            throw new NotChosen("");
        }
        this.names = names;
        for (String name : names.split(",")) {
            classes.addAll(name.endsWith(WHOLE_PACKAGE) ? publicClassesIn(name) : List.of(load(name)));
        }
    }

    /** No implementation is bound or named, as when an editor's run button starts a check. */
    static final class NotChosen extends IllegalStateException {

        private static final long serialVersionUID = 1;

        NotChosen(String mavenOptions) {
            super("to run this check on your code, type: mvn test -Pexercise" + mavenOptions
                    + "\nUse -Psolution for the reference, or name a class by -D" + Subject.PROPERTY + "=...");
        }
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, true, Thread.currentThread().getContextClassLoader());
        } catch (ClassNotFoundException e) {
            throw unusable(name, "exist on the class path", e);
        }
    }

    /** Those with the fewest methods come first: the class of a bonus implements the lab's interface too, and more. */
    private static List<Class<?>> publicClassesIn(String pattern) {
        String packageName = pattern.substring(0, pattern.length() - WHOLE_PACKAGE.length());
        return ReflectionSupport.streamAllClassesInPackage(packageName, NamedSubject::isUsable, name -> true)
                .sorted(Comparator.<Class<?>>comparingInt(type -> type.getMethods().length)
                        .thenComparing(Class::getName))
                .toList();
    }

    private static boolean isUsable(Class<?> type) {
        return ModifierSupport.isPublic(type) && !ModifierSupport.isAbstract(type);
    }

    @Override
    public Object make(Class<?> type, Object... arguments) {
        Class<?> one = classes.stream()
                .filter(type::isAssignableFrom)
                .findFirst()
                .orElseThrow(() -> unusable(names, "implement " + type.getSimpleName(), null));
        try {
            return constructor(one, arguments.length).newInstance(withOwnStreams(arguments));
        } catch (InvocationTargetException e) {
            throw NamedSubject.<RuntimeException>unwrapped(e.getCause());
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw unusable(one.getName(), "have the constructor of the starter", e);
        }
    }

    private static Constructor<?> constructor(Class<?> type, int parameters) throws NoSuchMethodException {
        for (Constructor<?> one : type.getConstructors()) {
            if (one.getParameterCount() == parameters) {
                return one;
            }
        }
        throw new NoSuchMethodException(type.getName());
    }

    /** A random stream is grown from one number, as the grader does: the same checks get the same choices. */
    private static Object[] withOwnStreams(Object[] arguments) {
        Object[] own = arguments.clone();
        for (int i = 0; i < own.length; i++) {
            own[i] = own[i] instanceof RandomGenerator random ? new SplittableRandom(random.nextLong()) : own[i];
        }
        return own;
    }

    private static IllegalStateException unusable(String className, String what, Exception why) {
        return new IllegalStateException(className + " must be a public class, and " + what, why);
    }

    /** Throws what the constructor threw, whatever it is: to a check it must look like a plain call. */
    @SuppressWarnings("unchecked")
    private static <E extends Throwable> RuntimeException unwrapped(Throwable thrown) throws E {
        throw (E) thrown;
    }
}
