package gossipkit.grading.core.compiler;

import gossipkit.grading.remote.host.Footprint;
import gossipkit.grading.remote.host.Statics;
import gossipkit.grading.remote.host.SubmissionLoader;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/**
 * An object of a compiled subject in this process. As in a host, each call sees the member's own static fields, and
 * fails if it has reached forbidden code.
 *
 * @param object the object
 * @param statics its static fields
 * @param submission its classes
 */
public record LocalMember(Object object, Statics statics, SubmissionLoader submission) implements InvocationHandler {

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        statics.enter();
        try {
            return Footprint.isAskedBy(method) ? statics.footprintOf(object) : method.invoke(object, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        } finally {
            submission.observations().requireAllowed();
        }
    }
}
