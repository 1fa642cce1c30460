package gossipkit.grading.core.process;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the CPU time of a process from the program {@code ps}, for systems without /proc, such as macOS. */
final class PsCpuTimeSource implements CpuTimeSource {

    /** The state and the time. macOS prints {@code 75:03.25} with any number of minutes, POSIX {@code 1-01:15:03}. */
    private static final Pattern LINE =
            Pattern.compile("(?:(\\S+) +)?(?:(\\d+)-)?(?:(\\d+):)?(\\d+):(\\d+(?:[.,]\\d+)?)");

    @Override
    public ProcessorTime read(ProcessHandle process) {
        // One option for each column: all that follows an equals sign may count as the heading.
        List<String> command = List.of("ps", "-o", "state=", "-o", "time=", "-p", Long.toString(process.pid()));
        try {
            return parse(process.pid(), ChildEnvironment.program(command).run().output());
        } catch (IOException cannotStart) {
            return ProcessorTime.UNKNOWN;
        }
    }

    static ProcessorTime parse(long pid, String output) {
        Matcher line = LINE.matcher(output.strip());
        if (!line.matches()) {
            return ProcessorTime.UNKNOWN;
        }
        boolean stopped = line.group().startsWith("T");
        // Builds an ISO 8601 duration. The leading zeros keep it valid if ps omits the days or hours.
        Duration used = Duration.parse(line.replaceFirst("P0$2DT0$3H$4M$5S"));
        boolean wholeSeconds = output.strip().matches(".*:\\d+");
        return ProcessorTime.ofWholeProcess(
                pid, used.toNanos(), stopped, wholeSeconds ? Duration.ofSeconds(1) : Duration.ZERO);
    }
}
