package gossipkit.grading.core.engine;

import gossipkit.grading.core.result.Failure.Place;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.List;
import java.util.Optional;

/**
 * What a {@link WorkerThread} was doing at one moment.
 *
 * @param waits whether it waited for another thread to wake it up; waiting for a processor or a pipe does not count
 * @param stack the newest frame first
 */
record WorkerSnapshot(boolean waits, List<StackTraceElement> stack) {

    static WorkerSnapshot of(WorkerThread worker) {
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(worker.threadId(), Integer.MAX_VALUE);
        return new WorkerSnapshot(info.getThreadState() == Thread.State.WAITING, List.of(info.getStackTrace()));
    }

    /** The innermost line of the subject's code on the stack. */
    Optional<Place> place() {
        return stack.stream()
                .filter(frame -> Thrown.isOfSubject(frame) && frame.getLineNumber() > 0)
                .findFirst()
                .map(Thrown::place);
    }

    /** Whether it waited in a method of the JDK that the subject itself had called. */
    boolean waitsInSubject() {
        return waits
                && stack.stream()
                        .filter(frame -> frame.getModuleName() == null)
                        .limit(1)
                        .anyMatch(Thrown::isOfSubject);
    }
}
