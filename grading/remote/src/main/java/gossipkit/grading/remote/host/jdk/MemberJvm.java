package gossipkit.grading.remote.host.jdk;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToIntFunction;

/**
 * Simulates the JVM-wide state of one member: identity hash codes, iteration order, loggers and the interrupt status.
 * Checks run with the usual order. With the reversed order, identity hash codes differ and unordered collections iterate
 * backwards.
 */
public final class MemberJvm {

    private static final ThreadLocal<MemberJvm> CURRENT = ThreadLocal.withInitial(() -> new MemberJvm(false, () -> {}));

    /** Flipping these bits of all hash codes reverses the buckets of a hash table. */
    private static final int BUCKET_BITS = 0xffff;

    private static volatile MemberJvm sharedByAllThreads;

    private final boolean reversed;
    private final Runnable onOrderRead;
    private final Map<String, PrintingLogger> loggers = new HashMap<>();
    private final AtomicBoolean interruptStatus = new AtomicBoolean();
    private volatile Thread testThread;
    private Map<Object, Integer> identities;
    private ElementRanking lastRanking = ElementRanking.NONE;
    private int identitiesIssued;
    private boolean sorting;

    /** @param onOrderRead called whenever the member reads something that differs between the two orders */
    public MemberJvm(boolean reversed, Runnable onOrderRead) {
        this.reversed = reversed;
        this.onOrderRead = onOrderRead;
    }

    /** Makes the JDK stand-ins use this state on the current thread. */
    public void enter() {
        sharedByAllThreads = null;
        CURRENT.set(this);
    }

    /** Makes the JDK stand-ins use this state on all threads until another enters, for tests that start threads. */
    public void enterAllThreads() {
        testThread = Thread.currentThread();
        testThread.setName(ThreadCalls.MAIN_NAME);
        sharedByAllThreads = this;
    }

    static MemberJvm current() {
        MemberJvm shared = sharedByAllThreads;
        return shared != null ? shared : CURRENT.get();
    }

    /** The thread that runs a teacher's test, which may start others. Empty in any other run. */
    Optional<Thread> testThread() {
        return Optional.ofNullable(testThread);
    }

    AtomicBoolean interruptStatus() {
        return interruptStatus;
    }

    Map<String, PrintingLogger> loggers() {
        return loggers;
    }

    /** A new identity number: a positive stand-in for an identity hash code. Each member gets the same series. */
    synchronized int nextIdentity() {
        return Math.max(1, scramble(++identitiesIssued) >>> 1);
    }

    /** The identity number of an object that has no field to store it. */
    synchronized int identityOf(Object object) {
        if (identities == null) {
            identities = new IdentityHashMap<>();
        }
        return identities.computeIfAbsent(object, first -> nextIdentity());
    }

    /** The hash code that this member sees for an object with that number. */
    int hashOf(int identity) {
        if (sorting) {
            return identity;
        }
        onOrderRead.run();
        return reversed ? identity ^ BUCKET_BITS : identity;
    }

    /** The elements in the order in which this member sees an unordered collection. */
    <E> List<E> inOrder(ElementRanking ranking) {
        List<E> ordered = ranking.toList();
        if (ordered.size() > 1 && !sorting) {
            onOrderRead.run();
        }
        if (reversed) {
            Collections.reverse(ordered);
        }
        return ordered;
    }

    /** Sorts by unflipped hash codes in both orders, so that one is exactly the reverse of the other. */
    ElementRanking ranking(Collection<?> elements, ToIntFunction<Object> hash) {
        boolean wasSorting = sorting;
        sorting = true;
        try {
            ElementRanking ranking =
                    new ElementRanking(elements.toArray(), element -> scramble(hash.applyAsInt(element)), lastRanking);
            lastRanking = ranking.isWorthKeeping() ? ranking : lastRanking;
            return ranking;
        } finally {
            sorting = wasSorting;
        }
    }

    /** Fibonacci hashing: neighbouring numbers end far apart. */
    private static int scramble(int number) {
        int product = number * 0x9e3779b9;
        return product ^ product >>> 16;
    }
}
