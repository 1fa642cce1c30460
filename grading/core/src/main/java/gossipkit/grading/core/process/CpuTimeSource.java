package gossipkit.grading.core.process;

import gossipkit.grading.core.base.OperatingSystem;
import java.time.Duration;

/** Tells how much CPU time a child process has used. */
@FunctionalInterface
public interface CpuTimeSource {

    /** Asks the JDK. This works on Windows, but on macOS the JDK reports only the current process's CPU time. */
    CpuTimeSource JDK = process -> process.info()
            .totalCpuDuration()
            .map(used -> ProcessorTime.ofWholeProcess(process.pid(), used.toNanos(), false, Duration.ZERO))
            .orElse(ProcessorTime.UNKNOWN);

    /** The best source for this system. On Unix it falls back on {@code ps} if the JDK reports nothing. */
    static CpuTimeSource ofSystem() {
        if (ProcFs.HAS_THREAD_TIMES) {
            return new ProcFs();
        }
        return OperatingSystem.WINDOWS.isCurrent() ? JDK : JDK.orElse(new PsCpuTimeSource());
    }

    /** The times so far; none if the process has ended, or the system does not tell. */
    ProcessorTime read(ProcessHandle process);

    /** The times of a process and its descendants: in a sandbox, the JVM is one of them. */
    default ProcessorTime readTree(ProcessHandle root) {
        return ProcFs.childrenOf(root).stream().map(this::readTree).reduce(read(root), ProcessorTime::plus);
    }

    /** How long this process has waited for a core. Meanwhile its child may be idle through no fault of its own. */
    default ProcessorTime waitOfGrader() {
        return ProcessorTime.UNKNOWN;
    }

    /** Falls back on the other source if this one has no times for a live process. */
    default CpuTimeSource orElse(CpuTimeSource other) {
        return process -> {
            ProcessorTime time = read(process);
            return time.threads().isEmpty() && process.isAlive() ? other.read(process) : time;
        };
    }
}
