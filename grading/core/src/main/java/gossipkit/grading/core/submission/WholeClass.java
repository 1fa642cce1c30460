package gossipkit.grading.core.submission;

import gossipkit.grading.remote.host.Observations;
import gossipkit.grading.remote.host.Statics;
import gossipkit.grading.remote.host.SubmissionLoader;
import gossipkit.grading.remote.objects.ObjectServer;
import java.lang.reflect.InvocationHandler;

/**
 * The class of an imported lab in this process. Its calls are sent as messages, as they are to another process, so
 * that the grade is the same.
 *
 * @param labInterface what it implements
 * @param type the subject's class
 */
record WholeClass(Class<?> labInterface, Class<?> type) implements Instances {

    @Override
    public InvocationHandler make(Object... arguments) {
        observations().requireAllowed();
        Statics statics = submission().newMember(false);
        return new LocalMember(
                new LocalObject(new ObjectServer(labInterface, type, statics::enter)), statics, submission());
    }

    @Override
    public Observations observations() {
        return submission().observations();
    }

    private SubmissionLoader submission() {
        return (SubmissionLoader) type.getClassLoader();
    }
}
