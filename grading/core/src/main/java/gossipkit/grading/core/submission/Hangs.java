package gossipkit.grading.core.submission;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Counts how often a subject has lost its process or thread, so that one task cannot use up the time of the others. */
public final class Hangs {

    private static final int OF_TASK_MAX = 3;

    /** After so many in all, a task ends at its first. */
    private static final int MANY = 6;

    private final List<String> tasks = new CopyOnWriteArrayList<>();

    /** A check of the task with that id has hung. */
    public void add(String task) {
        tasks.add(task);
    }

    /** Why no more checks of that task run; empty if they do. */
    public Optional<String> whyGivenUp(String task) {
        int count = Collections.frequency(tasks, task);
        return count < (tasks.size() < MANY ? OF_TASK_MAX : 1)
                ? Optional.empty()
                : Optional.of("your code had already hung or ended its process " + tasks.size() + " times, "
                        + (count == tasks.size() ? "all" : count) + " of them in this task");
    }
}
