package gossipkit.tests;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Tests robustness (rules R1 and R2) for a {@link Trial}. A proxy in front of the objects under test passes null to
 * them, and empties the collections that they return. Neither may change their state.
 */
public final class CarelessCaller {

    /** Thread-local, because a run that hangs is abandoned with its thread and must not affect later runs. */
    private static final ThreadLocal<CarelessCaller> ACTIVE = new ThreadLocal<>();

    private final List<Call> recorded = new ArrayList<>();
    private Set<Habit> habits = Set.of();
    private int reusedCallCount;

    enum Habit {
        /** Precedes each call that has arguments with calls in which some or all arguments are null. */
        PASSES_NULL("R1", "although calls with null came before each step"),
        /** Keeps a returned collection to read it again later, or empties it. */
        MISUSES_RESULTS("R2", "although the caller has emptied the collections that it got");

        private final String rule;
        private final String circumstance;

        Habit(String rule, String circumstance) {
            this.rule = rule;
            this.circumstance = circumstance;
        }

        /** Returns the failure with this habit named as its cause. */
        RuleBroken explaining(RuleBroken broken) {
            return broken.rule().equals(rule)
                    ? broken
                    : new RuleBroken(rule, broken.expected() + ", " + circumstance, broken.found()).inPlaceOf(broken);
        }
    }

    private record Call(Method method, Object[] arguments) {}

    /** A collection that a call has returned, and a copy of what it held then. */
    private record Kept(Object returned, Object copy) {}

    CarelessCaller() {}

    /** Plays a run with the chosen habits. The first run has none, and records calls for later runs to reuse. */
    <T> T acting(Set<Habit> chosen, Supplier<T> run) {
        habits = chosen;
        reusedCallCount = 0;
        ACTIVE.set(this);
        try {
            return run.get();
        } finally {
            ACTIVE.remove();
        }
    }

    /** Wraps the object in the proxy if a careless caller is active on this thread. */
    static <T> T inFrontOf(T object, Class<T> type) {
        CarelessCaller caller = ACTIVE.get();
        return caller == null
                ? object
                : type.cast(
                        Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, caller.new Calls(object)));
    }

    private final class Calls implements InvocationHandler {

        private final Object object;
        private final Map<Method, Kept> kept = new HashMap<>();

        Calls(Object object) {
            this.object = object;
        }

        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) {
            if (arguments != null && method.getDeclaringClass() != Object.class) {
                if (habits.isEmpty()) {
                    recorded.add(new Call(method, arguments));
                } else if (habits.contains(Habit.PASSES_NULL) && reusedCallCount < recorded.size()) {
                    // Reuses a call from the end of the run: the next call would mask damage by its own arguments.
                    reusedCallCount++;
                    passNull(recorded.get(recorded.size() - reusedCallCount));
                }
            }
            Object result = ReflectionSupport.invokeMethod(method, object, arguments);
            return habits.contains(Habit.MISUSES_RESULTS) ? misuse(method, result) : result;
        }

        private void passNull(Call call) {
            for (int nullMask = 1; nullMask < 1 << call.arguments().length; nullMask++) {
                Object[] arguments = call.arguments().clone();
                for (int index = 0; index < arguments.length; index++) {
                    arguments[index] = (nullMask >> index & 1) == 1 ? null : arguments[index];
                }
                if (!Demands.refuses(() -> ReflectionSupport.invokeMethod(call.method(), object, arguments))) {
                    String text = Stream.of(arguments).map(String::valueOf).collect(Collectors.joining(", "));
                    throw Demands.notRefused(call.method().getName() + "(" + text + ")");
                }
            }
        }

        /** Keeps one result of a method. At the method's next call, demands that it is unchanged, and empties both. */
        private Object misuse(Method method, Object result) {
            if (!(result instanceof Collection<?> || result instanceof Map<?, ?>)) {
                return result;
            }
            Object copy = copyOf(result);
            Kept earlier = kept.remove(method);
            if (earlier == null) {
                kept.put(method, new Kept(result, copy));
            } else {
                String what = "what an earlier call of " + method.getName() + " returned, read again";
                Demands.demandEqual("R2", what, earlier.copy(), copyOf(earlier.returned()));
                tryToEmpty(earlier.returned());
                tryToEmpty(result);
            }
            return copy;
        }
    }

    public static Object copyOf(Object collection) {
        if (collection instanceof Map<?, ?> map) {
            return new LinkedHashMap<>(map);
        }
        return collection instanceof Set<?> set
                ? new LinkedHashSet<>(set)
                : new ArrayList<>((Collection<?>) collection);
    }

    /** Clears a returned collection or map, unless it is unmodifiable. */
    public static void tryToEmpty(Object collection) {
        try {
            if (collection instanceof Map<?, ?> map) {
                map.clear();
            } else {
                ((Collection<?>) collection).clear();
            }
        } catch (UnsupportedOperationException unmodifiable) {
            // Refusing is as correct as returning a copy.
        }
    }
}
