package gossipkit.grading.remote.host.jdk;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * What a member would have to itself in a JVM of its own. There are two kinds of such JVMs. Checks run in the usual
 * one. In the other, identity hash codes differ and unordered collections iterate in reverse.
 */
public final class MemberJvm {

    private static final ThreadLocal<MemberJvm> CURRENT = ThreadLocal.withInitial(() -> new MemberJvm(false, () -> {}));

    /** Flipping these bits of all hash codes reverses the buckets of a hash table. */
    private static final int BUCKET_BITS = 0xffff;

    private static volatile MemberJvm ofAllThreads;

    private final boolean otherOrder;
    private final Runnable orderUsed;
    private final Map<String, PrintingLogger> loggers = new HashMap<>();
    private Map<Object, Integer> identities;
    private Ranking lastRanking = Ranking.NONE;
    private int drawn;
    private boolean sorting;

    /**
     * Creates the JVM that one member sees.
     *
     * @param otherOrder whether it is of the other kind
     * @param orderUsed called whenever the member reads something in which the two kinds differ
     */
    public MemberJvm(boolean otherOrder, Runnable orderUsed) {
        this.otherOrder = otherOrder;
        this.orderUsed = orderUsed;
    }

    /** The stand-ins serve this member on this thread from now on. */
    public void enter() {
        ofAllThreads = null;
        CURRENT.set(this);
    }

    /** The stand-ins serve this member on every thread until another enters, for a test that may start threads. */
    public void enterAllThreads() {
        ofAllThreads = this;
    }

    static MemberJvm current() {
        MemberJvm shared = ofAllThreads;
        return shared != null ? shared : CURRENT.get();
    }

    Map<String, PrintingLogger> loggers() {
        return loggers;
    }

    /** A number for an object that has none yet: positive, and the same sequence for every member. */
    synchronized int nextIdentity() {
        return Math.max(1, scramble(++drawn) >>> 1);
    }

    /** The number of an object that has no field for it. */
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
        orderUsed.run();
        return otherOrder ? identity ^ BUCKET_BITS : identity;
    }

    /** The elements in the order in which this member sees an unordered collection. */
    <E> List<E> inOrder(Ranking ranking) {
        List<E> ordered = ranking.toList();
        if (ordered.size() > 1 && !sorting) {
            orderUsed.run();
        }
        if (otherOrder) {
            Collections.reverse(ordered);
        }
        return ordered;
    }

    /** Both kinds rank by the same hash codes, so that one order is exactly the reverse of the other. */
    Ranking ranking(Collection<?> elements, ToIntFunction<Object> hash) {
        boolean wasSorting = sorting;
        sorting = true;
        try {
            Ranking ranking =
                    new Ranking(elements.toArray(), element -> scramble(hash.applyAsInt(element)), lastRanking);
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
