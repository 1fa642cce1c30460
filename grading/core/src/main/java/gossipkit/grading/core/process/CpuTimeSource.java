package gossipkit.grading.core.process;

import gossipkit.grading.core.base.OperatingSystem;
import java.time.Duration;

/** Tells how much CPU time a child process has used. */
@FunctionalInterface
public interface CpuTimeSource {

    /** Enough on Windows. On macOS the JDK tells the CPU time of the current process only. */
    CpuTimeSource JDK = process -> ProcessorTime.ofWholeProcess(
            process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos(), false);

    /** The best source here. Any Unix whose JDK tells nothing falls back on {@code ps}. */
    static CpuTimeSource ofSystem() {
        if (ProcFs.TELLS_OF_THREADS) {
            return new ProcFs();
        }
        return OperatingSystem.WINDOWS.isCurrent() ? JDK : JDK.orElse(new Ps());
    }

    /** The times so far; zero if the process has ended, or the system does not tell. */
    ProcessorTime read(ProcessHandle process);

    /** How long this process has waited for a core. Meanwhile its child may be idle through no fault of its own. */
    default ProcessorTime waitOfGrader() {
        return ProcessorTime.UNKNOWN;
    }

    /** Asks the other source whenever this one tells nothing. */
    default CpuTimeSource orElse(CpuTimeSource other) {
        return process -> {
            ProcessorTime time = read(process);
            return time.usedNanos() > 0 || !process.isAlive() ? time : other.read(process);
        };
    }
}
