package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The cores that workers are pinned to, in turn, each with the submission's process that it talks to: to wake one
 * another across cores costs more than most calls do.
 *
 * @param numbers theirs; without any, nobody is pinned
 */
record Cores(List<Integer> numbers) {

    private static final Path STATUS = Path.of("/proc/self/status");
    private static final Pattern ALLOWED = Pattern.compile("(?m)^Cpus_allowed_list:\\s*(\\S+)$");

    /** Those that this process may use; nobody is pinned where that cannot be done. */
    static Cores ofMachine() {
        try {
            Matcher line = ALLOWED.matcher(Files.readString(STATUS));
            Cores all = new Cores(line.find() ? parse(line.group(1)) : List.of());
            return all.canPin() ? all : new Cores(List.of());
        } catch (IOException notLinux) {
            return new Cores(List.of());
        }
    }

    /** The numbers in a list such as {@code 0-2,5}. */
    static List<Integer> parse(String list) {
        return Stream.of(list.split(","))
                .map(range -> range.split("-"))
                .flatMapToInt(ends ->
                        IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1])))
                .boxed()
                .toList();
    }

    /** What stands before the command of that worker. */
    List<String> pin(int worker) {
        return numbers.isEmpty()
                ? List.of()
                : List.of("taskset", "-c", numbers.get(worker % numbers.size()).toString());
    }

    private boolean canPin() {
        if (numbers.isEmpty()) {
            return false;
        }
        try {
            List<String> probe =
                    Stream.concat(pin(0).stream(), Stream.of("true")).toList();
            return new Program(probe).run().succeeded();
        } catch (IOException noTaskset) {
            return false;
        }
    }
}
