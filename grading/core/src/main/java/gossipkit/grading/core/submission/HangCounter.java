package gossipkit.grading.core.submission;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Counts how often a subject has hung or ended its process in one task. Each time costs seconds, so it is limited. */
public final class HangCounter {

    /** After this many hangs that failed a check, the rest of the task does not run. */
    public static final int MAX = 3;

    /** A hang in a run that still passed is excused, since another task caused it. Excusing stops after this many. */
    public static final int EXCUSED_MAX = 20;

    private final Set<Method> returned = ConcurrentHashMap.newKeySet();
    private final Set<Method> hung = ConcurrentHashMap.newKeySet();
    private int counted;
    private int excused;

    public synchronized void add() {
        counted++;
    }

    public synchronized int count() {
        return counted;
    }

    public synchronized boolean canExcuse() {
        return excused < EXCUSED_MAX;
    }

    /** Call this when a run has passed, to excuse the hangs since {@link #count} returned {@code before}. */
    public synchronized void excuseSince(int before) {
        if (canExcuse()) {
            excused += counted - before;
            counted = before;
        }
    }

    /** Why no more checks of the task run; empty if they do. */
    public synchronized Optional<String> whyGivenUp() {
        return counted < MAX
                ? Optional.empty()
                : Optional.of("your code had already hung or ended its process " + (counted + excused)
                        + " times in this task");
    }

    public void returnedFrom(Method method) {
        if (!returned.contains(method)) {
            returned.add(method);
        }
    }

    public void hungIn(Method method) {
        hung.add(method);
    }

    /** Whether that method has hung, and has never returned. */
    public boolean alwaysHangsIn(Method method) {
        return !hung.isEmpty() && hung.contains(method) && !returned.contains(method);
    }
}
