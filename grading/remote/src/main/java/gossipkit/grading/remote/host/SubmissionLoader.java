package gossipkit.grading.remote.host;

import gossipkit.grading.remote.host.jdk.MemberJvm;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Defines a submission's classes, which count their steps. Beyond them it knows the JDK's {@code java.*} and the
 * vocabulary; whatever else is on the class path does not exist for the submission, not even a class of the same name.
 */
public final class SubmissionLoader extends ClassLoader implements SubmissionScope {

    /** The package of what the vocabularies of all labs share. */
    public static final String SHARED = "gossipkit.net";

    /** What the kit makes the classes of a submission call. */
    private static final List<Class<?>> HOOKS = List.of(
            Steps.class,
            BlockingCallGuard.class,
            Branches.class,
            Coverage.class,
            Statics.class,
            ForbiddenCall.class,
            DebugStop.class);

    private static final String STAND_INS = MemberJvm.class.getPackageName() + ".";

    /** What the gate makes them call. */
    static final String SUBSTITUTES = "gossipkit.tests.purity.jdk.";

    static {
        registerAsParallelCapable();
    }

    private final Map<String, byte[]> classes;
    private final ClassLoader kit;
    private final Class<?> labInterface;
    private final String vocabulary;
    private final StateFields unshared;
    private final KnownEndlessLoops endlessLoops = new KnownEndlessLoops();
    private volatile Observations observations = Observations.NONE;

    /**
     * @param classes class files by binary name
     * @param type the interface of the lab, in the package of its vocabulary
     */
    public SubmissionLoader(Map<String, byte[]> classes, Class<?> type) {
        // Without a name, which would stand before each line of a stack trace.
        super(null);
        this.classes = Map.copyOf(classes);
        this.unshared = new StateFields(classes.values());
        this.kit = type.getClassLoader();
        this.labInterface = type;
        this.vocabulary = type.getPackageName() + ".";
        DefaultZone.fix();
        // An editor starts Java with -ea, and a host does not. The grade must be the same in both.
        clearAssertionStatus();
    }

    /**
     * The static fields for a new member.
     *
     * @param otherOrder which kind of {@link MemberJvm} it lives in
     */
    public Statics newMember(boolean otherOrder) {
        if (!otherOrder) {
            return new Statics(new MemberJvm(false, this::usedOrder));
        }
        observe(Observations::withoutOrderLines);
        return new Statics(new MemberJvm(true, this::usedOtherOrder));
    }

    /** What its classes have done so far. */
    public Observations observations() {
        return observations;
    }

    @Override
    public void reachedForbidden(String message) {
        observe(seen -> seen.withForbiddenCall(message));
    }

    private void usedOrder() {
        if (!observations.usedOrder()) {
            observe(Observations::withOrderUsed);
        }
    }

    private void usedOtherOrder() {
        SubmissionLine.running().ifPresent(line -> observe(seen -> seen.withOrderLine(line.toString())));
    }

    private synchronized void observe(UnaryOperator<Observations> change) {
        observations = change.apply(observations);
    }

    Class<?> labInterface() {
        return labInterface;
    }

    @Override
    public boolean isOfSubmission(String className) {
        return classes.containsKey(className);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known != null ? known : find(name);
        }
    }

    private Class<?> find(String name) throws ClassNotFoundException {
        byte[] bytes = classes.get(name);
        if (bytes != null) {
            byte[] counted = CountedClass.of(bytes, unshared);
            return defineClass(name, counted, 0, counted.length);
        }
        for (Class<?> hook : HOOKS) {
            if (name.equals(hook.getName())) {
                return hook;
            }
        }
        if (name.startsWith(STAND_INS)) {
            return MemberJvm.class.getClassLoader().loadClass(name);
        }
        if (name.startsWith("java.")
                || name.startsWith("javax.") && Class.forName(Object.class.getModule(), name) != null) {
            return getPlatformClassLoader().loadClass(name);
        }
        if (name.startsWith(vocabulary) || name.startsWith(SHARED + ".") || name.startsWith(SUBSTITUTES)) {
            return kit.loadClass(name);
        }
        throw new ClassNotFoundException(name);
    }

    @Override
    public KnownEndlessLoops endlessLoops() {
        return endlessLoops;
    }
}
