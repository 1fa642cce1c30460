package gossipkit.grading.core.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads CPU times from /proc on Linux, which also tells how long each thread has waited for a core. */
public final class ProcFs implements CpuTimeSource {

    static final boolean HAS_THREAD_TIMES = Files.exists(Path.of("/proc/self/schedstat"));

    @Override
    public ProcessorTime waitOfGrader() {
        return read(ProcessHandle.current()).onlyWait();
    }

    @Override
    public ProcessorTime read(ProcessHandle process) {
        Map<Long, ProcessorTime.Times> threads = new HashMap<>();
        for (Path thread : threadsOf(process)) {
            timesOf(thread)
                    .ifPresent(times ->
                            threads.put(Long.valueOf(thread.getFileName().toString()), times));
        }
        char state = stateOf(process).orElse('?');
        // T means stopped by a signal, and t by a debugger.
        return new ProcessorTime(threads, state == 'T' || state == 't', 0);
    }

    private static Optional<ProcessorTime.Times> timesOf(Path thread) {
        try {
            String[] times = Files.readString(thread.resolve("schedstat")).split(" ");
            return Optional.of(new ProcessorTime.Times(Long.parseLong(times[0]), Long.parseLong(times[1])));
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException endedOrUnsupported) {
            return Optional.empty();
        }
    }

    /** Reads the children from each thread's entry if the kernel lists them. The JDK would scan all processes. */
    static List<ProcessHandle> childrenOf(ProcessHandle process) {
        if (!HAS_THREAD_TIMES) {
            return process.children().toList();
        }
        List<ProcessHandle> children = new ArrayList<>();
        try {
            for (Path thread : threadsOf(process)) {
                Stream.of(Files.readString(thread.resolve("children")).split("\\s+"))
                        .filter(pid -> !pid.isEmpty())
                        .forEach(pid -> ProcessHandle.of(Long.parseLong(pid)).ifPresent(children::add));
            }
            return children;
        } catch (IOException endedOrUnsupported) {
            return process.children().toList();
        }
    }

    /** The state letter that {@code ps} shows; empty if the process has ended, or the system does not report it. */
    static Optional<Character> stateOf(ProcessHandle process) {
        try {
            String line = Files.readString(folderOf(process).resolve("stat"), StandardCharsets.ISO_8859_1);
            return Optional.of(line.charAt(line.lastIndexOf(") ") + 2));
        } catch (IOException | IndexOutOfBoundsException endedOrUnsupported) {
            return Optional.empty();
        }
    }

    private static Path folderOf(ProcessHandle process) {
        return Path.of("/proc", Long.toString(process.pid()));
    }

    /** The folder of each thread of a process; none if it has ended, or this is not Linux. */
    public static List<Path> threadsOf(ProcessHandle process) {
        try (Stream<Path> threads = Files.list(folderOf(process).resolve("task"))) {
            return threads.toList();
        } catch (IOException | UncheckedIOException endedOrUnsupported) {
            return List.of();
        }
    }
}
