package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.remote.host.CallName;
import gossipkit.tests.Copies;
import gossipkit.tests.Subject;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/** Puts a subject where the checks find it. */
public final class Binding implements Subject.Maker {

    private final LoadedSubject subject;
    private final RunRecorder recorder;
    private final CallSample sample;
    private final boolean local;
    private volatile GraderFault fault;

    private Binding(LoadedSubject subject, RunRecorder recorder, CallSample sample) {
        this.sample = sample;
        this.subject = subject;
        this.recorder = recorder;
        this.local = subject.isolation().equals(Isolation.NONE);
    }

    /**
     * From now on the checks are about that subject; those of the bonus about its bonus, if it has one.
     *
     * @param seed rules everything that the checks choose at random
     */
    public static void bind(LoadedSubject subject, long seed) {
        bind(subject, seed, new CallSample());
    }

    /** As {@link #bind(LoadedSubject, long)}; that sample keeps some of the calls. */
    public static Binding bind(LoadedSubject subject, long seed, CallSample sample) {
        Binding binding = new Binding(subject, null, sample);
        bind(binding, seed);
        return binding;
    }

    /** @param recorder is told of each call; null if nobody wants to know */
    static Binding bind(LoadedSubject subject, long seed, RunRecorder recorder) {
        Binding binding = new Binding(subject, recorder, new CallSample());

        bind(binding, seed);
        return binding;
    }

    private static void bind(Binding binding, long seed) {
        Subject.bind(binding, seed);
        GuardedObject.forgetRun();
    }

    /** Serves no run that was abandoned. */
    @Override
    public Object make(Class<?> type, Object... arguments) {
        WorkerThread.requireNotAbandoned();

        Part part = subject.lab().parts().stream()
                .filter(one -> one.type() == type)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(type + " is no interface of " + subject.lab()));
        Instances instances = subject.instancesOf(part);
        String name = CallName.nameOf(arguments);
        InvocationHandler object;
        try {
            object = GuardedObject.guarded(
                    () -> makeNotingFaults(part, recorder == null ? instances : instances.callByCall(), arguments),
                    () -> part.constructorCall() + " of " + name,
                    subject.budget());
        } finally {
            if (recorder != null) {
                recorder.made(name, part.constructorCall());
            }
        }
        return Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                new GuardedObject(object, name, subject.budget(), recorder));
    }

    /**
     * A check that expects an exception may have caught a fault of the machine, and taken it for the subject's.
     *
     * @throws GraderFault if one came out of any call
     */
    public void requireNoFault() {
        if (fault != null) {
            throw fault;
        }
    }

    /** The story needs the originals: by their identity it tells which object has returned them. */
    @Override
    public boolean copiesArguments() {
        return true;
    }

    /** A pipe makes copies anyway. */
    private Object[] copies(Object[] arguments) {
        return arguments != null && local ? Copies.ofAll(arguments) : arguments;
    }

    private InvocationHandler makeNotingFaults(Part part, Instances instances, Object[] arguments) throws Throwable {
        try {
            InvocationHandler object = sample.make(part, instances, copies(arguments));
            return (proxy, method, values) -> {
                try {
                    return object.invoke(proxy, method, copies(values));
                } catch (GraderFault e) {
                    fault = e;
                    throw e;
                }
            };
        } catch (GraderFault e) {
            fault = e;
            throw e;
        }
    }
}
