package gossipkit.grading.core.sandbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the system says of the threads of some processes. Each thread is kept apart: it takes its times with it when it
 * ends, and on a loaded machine they can be long. Systems other than Linux tell only how long a whole process has run.
 */
final class ProcessorTime {

    private static final boolean TELLS_OF_THREADS = Files.exists(Path.of("/proc/self/schedstat"));

    /** Where the system does not tell: a process with a twentieth of a core computes. A waiting JVM uses far less. */
    private static final int ASSUMED_WAIT = 19;

    private final Map<Path, Times> threads = new HashMap<>();
    private boolean stopped;

    /**
     * Those of a thread.
     *
     * @param used for how many nanoseconds it ran
     * @param waited for how many it was ready to run and others had the processor
     */
    private record Times(long used, long waited) {

        static final Times NONE = new Times(0, 0);

        Times minus(Times earlier) {
            return new Times(used - earlier.used, waited - earlier.waited);
        }
    }

    private ProcessorTime() {}

    /** Of a process and all that it has started. */
    static ProcessorTime of(ProcessHandle process) {
        ProcessorTime all = new ProcessorTime();
        all.addWithDescendants(process);
        return TELLS_OF_THREADS ? all : all.withAssumedWait();
    }

    static ProcessorTime ofThisProcess() {
        ProcessorTime own = new ProcessorTime();
        own.add(ProcessHandle.current());
        return own;
    }

    /** Without this, a process that gets little of a loaded machine would look idle, and its author would be blamed. */
    private ProcessorTime withAssumedWait() {
        threads.replaceAll((thread, times) -> new Times(times.used, ASSUMED_WAIT * times.used));
        return this;
    }

    private void addWithDescendants(ProcessHandle process) {
        add(process);
        stopped |=
                stateOf(process).filter(state -> state == 'T' || state == 't').isPresent();
        childrenOf(process).forEach(this::addWithDescendants);
    }

    /** Java reads about all processes of the machine to find them. Most kernels list them with each thread. */
    private static List<ProcessHandle> childrenOf(ProcessHandle process) {
        List<ProcessHandle> children = new ArrayList<>();
        try {
            for (Path thread : threadsOf(process)) {
                Stream.of(Files.readString(thread.resolve("children")).split("\\s+"))
                        .filter(pid -> !pid.isEmpty())
                        .forEach(pid -> ProcessHandle.of(Long.parseLong(pid)).ifPresent(children::add));
            }
            return children;
        } catch (IOException endedOrNotTold) {
            return process.children().toList();
        }
    }

    /** The letter that {@code ps} shows for it; empty if it has ended, or the system does not tell. */
    static Optional<Character> stateOf(ProcessHandle process) {
        try {
            String line = Files.readString(folderOf(process).resolve("stat"), StandardCharsets.ISO_8859_1);
            return Optional.of(line.charAt(line.lastIndexOf(") ") + 2));
        } catch (IOException | IndexOutOfBoundsException endedOrNotTold) {
            return Optional.empty();
        }
    }

    private static Path folderOf(ProcessHandle process) {
        return Path.of("/proc", Long.toString(process.pid()));
    }

    private void add(ProcessHandle process) {
        if (!TELLS_OF_THREADS) {
            process.info()
                    .totalCpuDuration()
                    .ifPresent(used -> threads.put(folderOf(process), new Times(used.toNanos(), 0)));
            return;
        }
        for (Path thread : threadsOf(process)) {
            try {
                String[] times = Files.readString(thread.resolve("schedstat")).split(" ");
                threads.put(thread, new Times(Long.parseLong(times[0]), Long.parseLong(times[1])));
            } catch (IOException | NumberFormatException | IndexOutOfBoundsException endedOrNotTold) {
                threads.remove(thread);
            }
        }
    }

    static List<Path> threadsOf(ProcessHandle process) {
        try (Stream<Path> threads = Files.list(folderOf(process).resolve("task"))) {
            return threads.toList();
        } catch (IOException endedOrNotTold) {
            return List.of();
        }
    }

    /** What the threads that there are now have done since then. */
    ProcessorTime minus(ProcessorTime earlier) {
        ProcessorTime since = new ProcessorTime();
        threads.forEach((thread, times) ->
                since.threads.put(thread, times.minus(earlier.threads.getOrDefault(thread, Times.NONE))));
        return since;
    }

    /** Waiting of two who wait for each other counts once for each. */
    ProcessorTime withWaitOf(ProcessorTime other) {
        ProcessorTime both = new ProcessorTime();
        both.threads.putAll(threads);
        both.stopped = stopped;
        other.threads.forEach((thread, times) -> both.threads.put(thread, new Times(0, times.waited)));
        return both;
    }

    /** Whether a signal or a debugger has stopped one of the processes. */
    boolean isStopped() {
        return stopped;
    }

    /** For how long they ran. */
    long usedNanos() {
        return threads.values().stream().mapToLong(Times::used).sum();
    }

    /** For how long they were ready to run and others had the processor. */
    long waitedNanos() {
        return threads.values().stream().mapToLong(Times::waited).sum();
    }
}
