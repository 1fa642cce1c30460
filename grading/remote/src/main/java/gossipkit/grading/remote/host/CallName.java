package gossipkit.grading.remote.host;

import java.lang.reflect.Method;

/** How calls are named in messages. */
public final class CallName {

    /** The name of an object whose constructor takes none. */
    public static final String NAMELESS = "the member";

    private CallName() {}

    /** {@code tick()}, {@code handleMessage(Ping)}, {@code write(...)}. */
    public static String of(Method method, Object[] arguments) {

        if (arguments == null || arguments.length == 0) {
            return method.getName() + "()";
        }
        return method.getName() + "(" + told(arguments[arguments.length - 1]) + ")";
    }

    /** Of the many kinds of one thing, which one it is. */
    private static String told(Object argument) {
        Class<?>[] kinds =
                argument == null ? new Class<?>[0] : argument.getClass().getInterfaces();
        return kinds.length > 0 && kinds[0].isSealed() ? argument.getClass().getSimpleName() : "...";
    }

    /** What an object is called: by the first argument of its constructor, unless that is a record of settings. */
    public static String nameOf(Object... arguments) {
        String name = arguments.length == 0 ? NAMELESS : String.valueOf(arguments[0]);
        return arguments.length > 0 && name.startsWith(arguments[0].getClass().getSimpleName() + "[") ? NAMELESS : name;
    }
}
