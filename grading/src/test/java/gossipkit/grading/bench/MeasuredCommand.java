package gossipkit.grading.bench;

import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A command that was run to its end.
 *
 * @param status its exit status
 * @param output all that it printed
 * @param wallSeconds from its start to its end
 * @param cpuSeconds user and system time of its process and of all descendants
 */
record MeasuredCommand(int status, String output, double wallSeconds, double cpuSeconds) {

    /** Bash knows the CPU time of descendants, on Linux and macOS alike. Java does not. */
    private static final List<String> TIMED =
            List.of("bash", "-c", "TIMEFORMAT='%R %U %S'; time \"$@\" 2>&1 </dev/null", "bash");

    static MeasuredCommand run(Path folder, String... command) throws IOException, InterruptedException {
        ProcessBuilder builder = builder(Stream.concat(TIMED.stream(), Stream.of(command)));
        Process shell = builder.directory(folder.toFile()).start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        String times = new String(shell.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        double[] seconds = Stream.of(times.strip().replace(',', '.').split(" "))
                .mapToDouble(Double::parseDouble)
                .toArray();
        return new MeasuredCommand(shell.waitFor(), output, seconds[0], seconds[1] + seconds[2]);
    }

    /** Runs {@code grading/kit}, which builds the kit first if it has changed. */
    static MeasuredCommand kit(String... arguments) throws IOException, InterruptedException {
        return run(KitFolder.find().root(), kitCommand(arguments).toArray(String[]::new));
    }

    /** The same, while it runs. */
    static Process startKit(String... arguments) throws IOException {
        return builder(kitCommand(arguments).stream()).redirectErrorStream(true).start();
    }

    private static List<String> kitCommand(String... arguments) {
        String script = KitFolder.find().root().resolve("grading/kit").toString();
        return Stream.concat(Stream.of("bash", script), Stream.of(arguments)).toList();
    }

    private static ProcessBuilder builder(Stream<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command.toList());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder;
    }
}
