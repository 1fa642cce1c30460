package gossipkit.grading.remote.disguise;

import gossipkit.net.Outgoing;
import gossipkit.net.TimerRequest;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A member that does what another does, except for what the rules leave free: actions come in a random order, and
 * timers have random names.
 *
 * <p>The interface tells what an action is: an element of a returned list whose type is sealed, and permits an {@link
 * Outgoing} or a {@link TimerRequest}. All other lists keep their order.
 */
final class Disguise implements InvocationHandler {

    /** So many orders that every one of a short list comes up. */
    private static final int TURNS = 5_040;

    private static final ClassValue<Boolean> IS_ACTION = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return type.isSealed()
                    && Stream.of(type.getPermittedSubclasses())
                            .anyMatch(kind ->
                                    Outgoing.class.isAssignableFrom(kind) || TimerRequest.class.isAssignableFrom(kind));
        }
    };

    private final Object member;
    private final RandomGenerator chance;
    private final TimerNames timers;

    private Disguise(Class<?> type, Object member, RandomGenerator chance) {
        this.member = member;
        this.chance = chance;
        this.timers = new TimerNames(type, chance);
    }

    /**
     * @param type the interface of a lab
     * @param chance decides the order and the names
     */
    static <T> T of(Class<T> type, Object member, RandomGenerator chance) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, new Disguise(type, member, chance)));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        Object result;
        try {
            result = method.invoke(member, timers.ownArguments(method, arguments));
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
        return result instanceof List<?> actions && returnsActions(method)
                ? new Rearranged<Object>(actions, chance.nextInt(TURNS), timers::shown)
                : result;
    }

    private static boolean returnsActions(Method method) {
        return method.getGenericReturnType() instanceof ParameterizedType list
                && list.getActualTypeArguments()[0] instanceof Class<?> element
                && IS_ACTION.get(element);
    }
}
