package gossipkit.grading.remote.disguise;

import gossipkit.net.TimerRequest;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Gives a member's timers random names, so that a learner's test cannot recognise the implementation by them. It needs
 * an interface with {@code handleTimer(String)}, and timers that are records with a component {@code name}. In any
 * other lab, names stay as they are.
 */
final class TimerNames {

    private static final ClassValue<Boolean> HAS_TIMERS = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return Stream.of(type.getMethods()).anyMatch(TimerNames::isHandleTimer);
        }
    };

    private final boolean hasTimers;
    private final RandomGenerator random;
    private final Map<String, String> randomNames = new HashMap<>();
    private final Map<String, String> originalNames = new HashMap<>();

    TimerNames(Class<?> type, RandomGenerator random) {
        this.hasTimers = HAS_TIMERS.get(type);
        this.random = random;
    }

    private static boolean isHandleTimer(Method method) {
        return method.getName().equals("handleTimer")
                && method.getParameterCount() == 1
                && method.getParameterTypes()[0] == String.class;
    }

    /** Maps a timer's random name back to the member's own name. Any other name is passed on as unknown. */
    Object[] ownArguments(Method method, Object[] arguments) {
        return isHandleTimer(method) && arguments[0] instanceof String name
                ? new Object[] {originalNames.getOrDefault(name, "unknown " + name)}
                : arguments;
    }

    /** The action as a test sees it: a timer request gets a random name, and other actions stay as they are. */
    Object shown(Object action) {
        if (!hasTimers || !(action instanceof TimerRequest timer)) {
            return action;
        }
        try {
            return renamed(timer);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a timer's API type cannot be copied", e);
        }
    }

    private Object renamed(TimerRequest timer) throws ReflectiveOperationException {
        RecordComponent[] components = timer.getClass().getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            values[i] = components[i].getName().equals("name")
                    ? randomNames.computeIfAbsent(timer.name(), own -> "timer-" + Long.toHexString(random.nextLong()))
                    : components[i].getAccessor().invoke(timer);
        }
        TimerRequest renamed = timer.getClass().getConstructor(types).newInstance(values);
        originalNames.put(renamed.name(), timer.name());
        return renamed;
    }
}
