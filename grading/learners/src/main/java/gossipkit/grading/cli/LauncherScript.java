package gossipkit.grading.cli;

import gossipkit.grading.core.base.DaemonThread;
import gossipkit.grading.core.base.OperatingSystem;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Cooperates with the script that started this process: {@code grading/kit}, {@code kit.cmd} or {@code grade.sh}. A JVM
 * that cannot start exits with 1, which also means "not passed". So the script has the kit add an offset to its exit
 * codes, and subtracts the offset again.
 */
final class LauncherScript {

    private static final int STATUS_OFFSET = Integer.getInteger("gossipkit.statusOffset", 0);
    private static final Duration POLLING = Duration.ofMillis(100);

    private LauncherScript() {}

    static int encode(int status) {
        return status == ExitStatus.OK.code() ? status : status + STATUS_OFFSET;
    }

    /**
     * Ends this process when the script is gone, because a script cannot pass on {@code kill -9}. Does nothing on
     * Windows, where an orphan gets no new parent.
     */
    static void haltWithScript() {
        Optional<Long> script = STATUS_OFFSET == 0 || OperatingSystem.WINDOWS.isCurrent() ? Optional.empty() : parent();
        script.ifPresent(pid -> new DaemonThread("launcher-watch", () -> haltAfter(pid)).start());
    }

    private static void haltAfter(long script) {
        // A failed lookup, as when file descriptors run out, does not mean that the script is gone.
        while (parent().orElse(script) == script) {
            LockSupport.parkNanos(POLLING.toNanos());
        }
        Runtime.getRuntime().halt(ExitStatus.FAULT.code());
    }

    private static Optional<Long> parent() {
        return ProcessHandle.current().parent().map(ProcessHandle::pid);
    }
}
