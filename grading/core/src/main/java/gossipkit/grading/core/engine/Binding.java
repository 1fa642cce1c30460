package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.TryObjectReleaser;
import gossipkit.grading.remote.host.CallName;
import gossipkit.tests.Copies;
import gossipkit.tests.SharedRuns;
import gossipkit.tests.Subject;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/** Puts a subject where the checks find it. */
public final class Binding implements Subject.Maker {

    static {
        // A platform's package has AssertJ only if its checks use it.
        if (Binding.class.getResource("/org/assertj/core/api/AbstractAssert.class") != null) {
            LegibleRepresentation.install();
        }
    }

    private final LoadedSubject subject;
    private final RunRecorder recorder;
    private final CallSample sample;
    private final boolean local;
    private final SharedRuns sharedRuns;
    private final TryObjectReleaser objects;
    private volatile GraderFault fault;

    Binding(LoadedSubject subject, RunRecorder recorder, CallSample sample, SharedRuns sharedRuns) {
        this.sharedRuns = sharedRuns;
        this.sample = sample;
        this.objects = new TryObjectReleaser(subject);
        this.subject = subject;
        this.recorder = recorder;
        this.local = subject.isolation().equals(Isolation.NONE);
    }

    /**
     * From now on the checks are about that subject; those of the bonus about its bonus, if it has one.
     *
     * @param seed rules everything that the checks choose at random
     */
    public static Binding bind(LoadedSubject subject, long seed) {
        return bind(subject, seed, null);
    }

    /** @param recorder is told of each call; null if nobody wants to know */
    static Binding bind(LoadedSubject subject, long seed, RunRecorder recorder) {
        return new Binding(subject, recorder, new CallSample(false), new SharedRuns()).bind(seed);
    }

    /** It can be bound again with the same seed, and then still has its sample and its shared runs. */
    Binding bind(long seed) {
        Subject.bind(this, seed);
        return this;
    }

    TryObjectReleaser objects() {
        return objects;
    }

    CallSample sample() {
        return sample;
    }

    @Override
    public SharedRuns sharedRuns() {
        return sharedRuns;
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
        if (recorder != null) {
            recorder.takePrintedByCheck();
        }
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
        if (recorder != null) {
            recorder.watch(object, part);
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

    @Override
    public boolean knowsDetailedRules() {
        return subject.lab().marking() != Marking.PAGE;
    }

    /** A pipe makes copies anyway. */
    private Object[] copies(Object[] arguments) {
        return arguments != null && local ? Copies.ofAll(arguments) : arguments;
    }

    private InvocationHandler makeNotingFaults(Part part, Instances instances, Object[] arguments) throws Throwable {
        try {
            objects.makeRoom();
            InvocationHandler object = objects.watch(sample.make(part, instances, copies(arguments)));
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
