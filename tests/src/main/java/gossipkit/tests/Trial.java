package gossipkit.tests;

import gossipkit.sim.ProtocolCrash;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * A history that a check can play repeatedly, to find out which task a failure belongs to.
 *
 * <p>Inspecting the members' state after each step shows at once where a submission goes wrong. But it costs calls, and
 * hides the bugs of code that tidies up on each query. So most runs inspect less often, and a run that finds a bug is
 * repeated with an inspection after each step.
 *
 * @param key equal for trials that are the same, see {@link SharedRuns}
 * @param size the number of its steps, or more if they are costly
 * @param run plays the history with new objects, and tells the referee what the model finds
 * @param basics throws if the submission fails the simplest case. Without this test, such a submission would pass the
 *     checks of all later tasks, since each of its runs ends at a bug of the first task
 */
public record Trial(Object key, int size, Consumer<Referee> run, Runnable basics) {

    /** Above this size, a trial inspects the state rarely, and is played only once if it passes. */
    public static final int LARGE = 100;

    /** How many histories a check needs that calls {@link #demandRobustness}. */
    public static final int CARELESS_TRIES = 6;

    private static final int SHORT_MAX = 12;
    // Inspection intervals: the number of steps between two inspections of the members' state.
    private static final int ALWAYS = 1;
    private static final int SELDOM = 16;
    private static final int AT_THE_END = Integer.MAX_VALUE;
    private static final List<Integer> INTERVALS = List.of(ALWAYS, 3, ALWAYS, AT_THE_END);
    private static final IntPredicate NO_TASK = task -> false;

    /** Fails if the model blames that task. */
    public void demandTask(int task) {
        SharedRuns.judge(task, key, () -> {
            Set<Integer> blamed = otherBlamedTasks(other -> other == task);
            if (!blamed.isEmpty()) {
                basics.run();
            }
            return blamed;
        });
    }

    /**
     * Throws if a blamed task matches {@code counts}, and else returns the blamed tasks. A short history is played with
     * and without inspections between steps, so that every failure can be shrunk.
     */
    private Set<Integer> otherBlamedTasks(IntPredicate counts) {
        int interval = size <= SHORT_MAX ? AT_THE_END : size > LARGE ? SELDOM : INTERVALS.get(size % INTERVALS.size());
        if (size > SHORT_MAX && interval != ALWAYS && passes(interval)) {
            return Set.of();
        }
        Set<Integer> blamed = new Referee(counts, ALWAYS).watch(run);
        return blamed.isEmpty() && interval != ALWAYS ? new Referee(counts, interval).watch(run) : blamed;
    }

    private boolean passes(int interval) {
        return new Referee(NO_TASK, interval).watch(run).isEmpty();
    }

    /**
     * Rules R1 and R2 of most labs. Fails if the submission passes with a careful caller, but not with one that also
     * makes calls with null, and keeps or empties the collections that it gets.
     */
    public void demandRobustness() {
        CarelessCaller caller = new CarelessCaller();
        if (!caller.acting(Set.of(), () -> passes(ALWAYS))) {
            basics.run();
        } else if (!caller.acting(Set.of(CarelessCaller.Habit.values()), () -> passes(ALWAYS))) {
            for (CarelessCaller.Habit habit : CarelessCaller.Habit.values()) {
                try {
                    caller.acting(Set.of(habit), () -> new Referee(task -> true, ALWAYS).watch(run));
                } catch (RuleBroken broken) {
                    throw habit.explaining(broken);
                } catch (ProtocolCrash crash) {
                    // A simulated cluster wraps every exception from a call as a crash, even the proxy's RuleBroken.
                    if (crash.getCause() instanceof RuleBroken broken) {
                        throw broken;
                    }
                    throw crash;
                }
            }
        }
    }
}
