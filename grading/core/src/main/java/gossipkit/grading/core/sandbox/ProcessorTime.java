package gossipkit.grading.core.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the system says of the threads of some processes; nothing where it does not tell. Each thread is kept apart: it
 * takes its times with it when it ends, and on a loaded machine they can be long.
 */
final class ProcessorTime {

    private final Map<Path, Times> threads = new HashMap<>();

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
        return all;
    }

    static ProcessorTime ofThisProcess() {
        ProcessorTime own = new ProcessorTime();
        own.add(ProcessHandle.current());
        return own;
    }

    private void addWithDescendants(ProcessHandle process) {
        add(process);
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

    private void add(ProcessHandle process) {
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
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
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
        other.threads.forEach((thread, times) -> both.threads.put(thread, new Times(0, times.waited)));
        return both;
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
