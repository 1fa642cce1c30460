package gossipkit.grading.endtoend.oracle;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;

/** A random run in virtual milliseconds, which takes no further step after the first harm. */
abstract class TimedRun {

    private static final int STEPS_MAX = 1_000_000;

    private record Step(long time, int number, Runnable work) {}

    final SplittableRandom random;
    final boolean laterTasks;

    private final Queue<Step> steps =
            new PriorityQueue<>(Comparator.comparingLong(Step::time).thenComparingInt(Step::number));
    private int planned;
    private long now;
    private String harm;

    TimedRun(long seed, boolean laterTasks) {
        this.random = new SplittableRandom(seed);
        this.laterTasks = laterTasks;
    }

    abstract void play();

    final Optional<String> findHarm() {
        play();
        return Optional.ofNullable(harm);
    }

    final long now() {
        return now;
    }

    final void after(long millis, Runnable work) {
        steps.add(new Step(now + millis, planned++, work));
        require(planned < STEPS_MAX, "the traffic never ends");
    }

    final void runFor(long millis) {
        long end = now + millis;
        while (harm == null && !steps.isEmpty() && steps.peek().time() <= end) {
            Step step = steps.remove();
            now = step.time();
            step.work().run();
        }
        now = end;
    }

    final void require(boolean holds, String otherwise) {
        if (!holds && harm == null) {
            harm = otherwise;
        }
    }

    final boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    final <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
