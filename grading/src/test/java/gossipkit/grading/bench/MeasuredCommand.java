package gossipkit.grading.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * A command that was run to its end.
 *
 * @param status its exit status
 * @param output all that it printed
 * @param wallSeconds from its start to its end
 * @param peakMegabytes see {@link PeakMemory}
 */
record MeasuredCommand(int status, String output, double wallSeconds, double peakMegabytes) {

    static MeasuredCommand run(Path folder, String... command) throws IOException, InterruptedException {
        long start = System.nanoTime();
        Process process = builder(Stream.of(command))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        try (PeakMemory memory = new PeakMemory(process)) {
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int status = process.waitFor();
            return new MeasuredCommand(status, output, (System.nanoTime() - start) / 1e9, memory.megabytes());
        }
    }

    /** For a command that is to use the Java of the benchmark. */
    static ProcessBuilder builder(Stream<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command.toList());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder;
    }
}
