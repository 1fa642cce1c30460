package gossipkit.grading.core.compiler;

import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.remote.host.Observations;
import gossipkit.grading.remote.host.Statics;
import gossipkit.grading.remote.host.SubmissionLoader;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Makes objects in this process, by a constructor of the subject's. What that throws comes out as it is, unwrapped. */
final class SubjectConstructor implements Instances {

    private static final MethodType ANY = MethodType.methodType(Object.class, Object[].class);

    // Not by reflection: its generated accessors look for JDK internals through the subject's class loader.
    private final MethodHandle constructor;
    private final SubmissionLoader submission;
    private volatile LinkageError unusable;

    /** @throws IllegalAccessException if it is not public, in a public class */
    SubjectConstructor(Constructor<?> constructor) throws IllegalAccessException {
        this.submission = (SubmissionLoader) constructor.getDeclaringClass().getClassLoader();
        this.constructor = MethodHandles.publicLookup()
                .unreflectConstructor(constructor)
                .asSpreader(Object[].class, constructor.getParameterCount())
                .asType(ANY);
    }

    @Override
    public InvocationHandler make(Object... arguments) throws Throwable {
        return newMember(false, arguments);
    }

    @Override
    public Optional<Instances> inOtherOrder() {
        return Optional.of(arguments -> newMember(true, arguments));
    }

    @Override
    public Observations observations() {
        return submission.observations();
    }

    @Override
    public void beginTask() {
        submission.endlessLoops().forget();
    }

    private InvocationHandler newMember(boolean otherOrder, Object[] arguments) throws Throwable {
        observations().requireAllowed();
        if (unusable != null) {
            throw unusable;
        }
        Object[] own = arguments.clone();
        for (int i = 0; i < own.length; i++) {
            own[i] = own[i] instanceof RandomGenerator random ? new SplittableRandom(random.nextLong()) : own[i];
        }
        Statics statics = submission.newMember(otherOrder);
        statics.enter();
        try {
            return new LocalMember((Object) constructor.invokeExact(own), statics, submission);
        } catch (LinkageError e) {
            // A static initialiser throws once; from then on the JVM only says that the class is unusable.
            unusable = e;
            throw e;
        } finally {
            observations().requireAllowed();
        }
    }
}
