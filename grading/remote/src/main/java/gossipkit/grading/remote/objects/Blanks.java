package gossipkit.grading.remote.objects;

import java.lang.reflect.Constructor;

/** Makes objects of trusted classes without running their own constructors, as serialisation does. */
final class Blanks {

    private static final ClassValue<Constructor<?>> CONSTRUCTORS = new ClassValue<>() {
        @Override
        protected Constructor<?> computeValue(Class<?> type) {
            try {
                // By reflection: the compiler warns of each direct use.
                Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
                Constructor<?> inherited = Throwable.class.isAssignableFrom(type)
                        ? Throwable.class.getConstructor(String.class)
                        : Object.class.getConstructor();
                return (Constructor<?>) factory.getMethod(
                                "newConstructorForSerialization", Class.class, Constructor.class)
                        .invoke(factory.getMethod("getReflectionFactory").invoke(null), type, inherited);
            } catch (ReflectiveOperationException e) {
                throw new CannotCross("this Java lacks the module jdk.unsupported");
            }
        }
    };

    private Blanks() {}

    /** @param message only for an exception */
    static Object of(Class<?> type, Object... message) throws ReflectiveOperationException {
        return CONSTRUCTORS.get(type).newInstance(message);
    }
}
