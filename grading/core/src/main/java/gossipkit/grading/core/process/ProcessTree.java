package gossipkit.grading.core.process;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Lists and kills a process with all its descendants, since any of them could keep its pipe open. */
final class ProcessTree {

    private static final long KILL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int POLL_MILLIS = 2;

    private ProcessTree() {}

    /** The root comes first, so that a kill gives it no time to replace a child. */
    static List<ProcessHandle> of(Process root) {
        // The JDK finds descendants by the id alone, which another process may have by now.
        boolean pidNotReused =
                ProcessHandle.of(root.pid()).map(root.toHandle()::equals).orElse(true);
        return Stream.concat(Stream.of(root.toHandle()), pidNotReused ? root.descendants() : Stream.empty())
                .toList();
    }

    /** Waits until all are dead, because their memory and files may be needed again. */
    static void kill(Process root) {
        List<ProcessHandle> all = of(root);
        all.forEach(ProcessHandle::destroyForcibly);
        try {
            root.waitFor(KILL_TIMEOUT_NANOS, TimeUnit.NANOSECONDS);
            long start = System.nanoTime();
            while (all.stream().anyMatch(ProcessTree::isRunning) && System.nanoTime() - start < KILL_TIMEOUT_NANOS) {
                Thread.sleep(POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The JDK counts a zombie as alive, and in a container nobody may ever reap it. */
    private static boolean isRunning(ProcessHandle process) {
        return ProcFs.stateOf(process).map(state -> state != 'Z').orElseGet(process::isAlive);
    }
}
