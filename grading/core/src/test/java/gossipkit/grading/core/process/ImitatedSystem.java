package gossipkit.grading.core.process;

import java.time.Duration;
import java.util.Locale;

/** How other systems tell CPU time, imitated on Linux. */
public enum ImitatedSystem {
    WINDOWS,
    MACOS;

    static final CpuTimeSource SILENT = process -> ProcessorTime.UNKNOWN;

    public CpuTimeSource cpuTime() {
        return this == WINDOWS
                ? CpuTimeSource.JDK
                : SILENT.orElse(process -> PsCpuTimeSource.parse(process.pid(), lineOfMacOs(process)));
    }

    private static String lineOfMacOs(ProcessHandle process) {
        Duration used = process.info().totalCpuDuration().orElse(Duration.ZERO);
        return String.format(
                Locale.ROOT, "R+   %3d:%02d.%02d%n", used.toMinutes(), used.toSecondsPart(), used.toMillisPart() / 10);
    }
}
