package gossipkit.grading.cli;

import gossipkit.grading.core.base.DaemonThread;
import gossipkit.grading.core.base.OperatingSystem;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * The script that started this process and waits for it: {@code grading/kit}, {@code kit.cmd} or {@code grade.sh}. A JVM
 * that cannot start ends with status 1, which also means "not passed". So the script asks for statuses that no JVM has,
 * and maps them back.
 */
final class LauncherScript {

    private static final int STATUS_OFFSET = Integer.getInteger("gossipkit.statusOffset", 0);
    private static final Duration POLLING = Duration.ofMillis(100);

    private LauncherScript() {}

    /** The status to end this process with, for the status that the user is to get. */
    static int encode(int status) {
        return status == ExitStatus.OK.code() ? status : status + STATUS_OFFSET;
    }

    /** Ends this process when the script is gone: a script cannot pass on {@code kill -9}. Windows gives an orphan no new parent, so there it cannot be seen. */
    static void follow() {
        Optional<Long> script = STATUS_OFFSET == 0 || OperatingSystem.WINDOWS.isCurrent() ? Optional.empty() : parent();
        script.ifPresent(pid -> new DaemonThread("launcher-watch", () -> haltAfter(pid)).start());
    }

    private static void haltAfter(long script) {
        // A parent that cannot be looked up just now, for lack of file descriptors say, is not known to be gone.
        while (parent().orElse(script) == script) {
            LockSupport.parkNanos(POLLING.toNanos());
        }
        Runtime.getRuntime().halt(ExitStatus.FAULT.code());
    }

    private static Optional<Long> parent() {
        return ProcessHandle.current().parent().map(ProcessHandle::pid);
    }
}
