package gossipkit.grading.core.submission;

import gossipkit.grading.remote.host.HeldObjectCounter;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;

/**
 * An object of a subject's class in this process.
 *
 * @param itself the object
 */
public record LocalObject(Object itself) implements InvocationHandler {

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        try {
            return HeldObjectCounter.isAskedBy(method)
                    ? HeldObjectCounter.of(itself, List.of())
                    : method.invoke(itself, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
