package gossipkit.grading.core.compiler;

import gossipkit.grading.remote.host.HeldObjectCounter;
import gossipkit.grading.remote.host.Statics;
import gossipkit.grading.remote.host.SubmissionLoader;
import gossipkit.grading.remote.host.fields.FieldWatch;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/**
 * Calls one object of a subject in the grader's own process. As in the sandbox, each call sees the member's own copy of
 * the static fields, and fails if it has reached forbidden code.
 */
public record LocalMember(Object object, Statics statics, SubmissionLoader submission) implements InvocationHandler {

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method == FieldWatch.REQUEST) {
            return statics.changedFieldsOf(object);
        }
        statics.enter();
        try {
            return HeldObjectCounter.isAskedBy(method) ? statics.footprintOf(object) : method.invoke(object, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        } finally {
            submission.observations().requireAllowed();
        }
    }
}
