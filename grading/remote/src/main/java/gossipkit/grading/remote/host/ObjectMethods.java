package gossipkit.grading.remote.host;

import java.lang.reflect.Method;

/**
 * What every Java object can be asked. Who stands in for an object of the subject answers it without asking the subject,
 * and so that another run gets the same answer.
 */
public final class ObjectMethods {

    private ObjectMethods() {}

    /** Whether that is one of them. */
    public static boolean have(Method method) {
        return method.getDeclaringClass() == Object.class;
    }

    /**
     * The answer.
     *
     * @param proxy who was asked
     * @param name what it is called
     */
    public static Object answer(Object proxy, String name, Method method, Object[] arguments) {
        return switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> name.hashCode();
            default -> name;
        };
    }
}
