package gossipkit.tests;

import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * The task and rules in the {@link Check} annotation of the running check. They are read from the stack, because a
 * replay calls a check without a test engine, and so without hooks. The task id is empty if neither the method nor a
 * class around it names one.
 */
@API(status = API.Status.INTERNAL)
public record CallingCheck(String task, List<String> rules) {

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** One for each thread, since the grader abandons the thread of a check that hangs. */
    private static final ThreadLocal<Class<?>> CONTAINER = new ThreadLocal<>();

    /** Runs a check of that class. The stack alone shows only the type that declares an inherited check. */
    public static <T> T runIn(Class<?> container, Supplier<T> check) {
        Class<?> before = CONTAINER.get();
        CONTAINER.set(container);
        try {
            return check.get();
        } finally {
            CONTAINER.set(before);
        }
    }

    /** The nearest caller that is marked {@link Check}. */
    public static Optional<CallingCheck> find() {
        return STACK.walk(frames -> frames.flatMap(CallingCheck::checkAt).findFirst())
                .map(CallingCheck::of);
    }

    /** The file and line of the nearest caller in a class that is marked {@link Checks}. */
    public static Optional<String> place() {
        return STACK.walk(frames -> frames.filter(frame ->
                                checksAnnotationOf(frame.getDeclaringClass()).isPresent())
                        .findFirst())
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber());
    }

    private static Stream<Method> checkAt(StackFrame frame) {
        return Stream.of(frame.getDeclaringClass().getDeclaredMethods())
                .filter(method ->
                        method.getName().equals(frame.getMethodName()) && method.isAnnotationPresent(Check.class));
    }

    private static CallingCheck of(Method method) {
        Check check = method.getAnnotation(Check.class);
        String taskOfClass = Optional.<Class<?>>ofNullable(CONTAINER.get())
                .flatMap(CallingCheck::checksAnnotationOf)
                .or(() -> checksAnnotationOf(method.getDeclaringClass()))
                .map(Checks::value)
                .orElse("");
        return new CallingCheck(check.task().isEmpty() ? taskOfClass : check.task(), List.of(check.rules()));
    }

    static Optional<Checks> checksAnnotationOf(Class<?> type) {
        return Optional.ofNullable(type.getAnnotation(Checks.class))
                .or(() -> Optional.ofNullable(type.getEnclosingClass()).flatMap(CallingCheck::checksAnnotationOf));
    }
}
