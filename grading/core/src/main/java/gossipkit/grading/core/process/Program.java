package gossipkit.grading.core.process;

import gossipkit.grading.core.base.ShutdownHook;
import gossipkit.grading.core.base.TemporaryFolder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Starts an external program. By default it inherits the environment, and its standard error is discarded. */
public final class Program {

    /** How often {@link #runWhile} asks whether to go on. */
    private static final Duration POLL = Duration.ofMillis(100);

    private final ProcessBuilder builder;

    /** The exit code of a program, and its output without the space around it. */
    public record Result(int status, String output) {

        public boolean succeeded() {
            return status == 0;
        }
    }

    public Program(List<String> command) {
        builder = new ProcessBuilder(command).redirectError(Redirect.DISCARD);
    }

    /** Sets its working folder. */
    public Program in(Path folder) {
        builder.directory(folder.toFile());
        return this;
    }

    public Program showingErrors() {
        builder.redirectError(Redirect.INHERIT);
        return this;
    }

    public Program mergingErrors() {
        builder.redirectErrorStream(true);
        return this;
    }

    /** Connects its three streams to files, for {@link #runWhile}. */
    public Program withFiles(Path input, Path output, Path errors) {
        builder.redirectInput(input.toFile()).redirectOutput(output.toFile()).redirectError(errors.toFile());
        return this;
    }

    /** The program's environment variables, which the caller may change. */
    public Map<String, String> environment() {
        return builder.environment();
    }

    Process start() throws IOException {
        return builder.start();
    }

    /** Runs it to its end without input, and reads its output as UTF-8. */
    public Result run() throws IOException {
        Process process = start();
        try (InputStream output = process.getInputStream()) {
            process.getOutputStream().close();
            String text = new String(output.readAllBytes(), StandardCharsets.UTF_8);
            return new Result(exitCodeOf(process), text.strip());
        }
    }

    /** As {@link #run()}, but empty if the program had to be killed at the limit. Ctrl-C kills it too. */
    public Optional<Result> run(Duration limit) throws IOException {
        try (TemporaryFolder folder = TemporaryFolder.create("output")) {
            // A pipe would stay open for as long as any process that the program has left behind.
            Path output = folder.path().resolve("output.txt");
            Process process = builder.redirectOutput(output.toFile()).start();
            ShutdownHook hook = new ShutdownHook(() -> ProcessTree.kill(process));
            try (hook) {
                process.getOutputStream().close();
                if (!process.waitFor(limit)) {
                    return Optional.empty();
                }
                String text = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
                return Optional.of(new Result(process.exitValue(), text.strip()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            } finally {
                ProcessTree.kill(process);
            }
        }
    }

    /**
     * Returns the exit code, or kills the program and its descendants as soon as the condition is false.
     *
     * @throws StoppedException after Ctrl-C, which kills them too
     */
    public OptionalInt runWhile(BooleanSupplier mayGoOn) throws IOException {
        Process process = start();
        AtomicBoolean stopped = new AtomicBoolean();
        try (ShutdownHook _ = killingAtExit(process, stopped)) {
            while (!process.waitFor(POLL)) {
                if (!mayGoOn.getAsBoolean()) {
                    return OptionalInt.empty();
                }
            }
            if (stopped.get()) {
                throw new StoppedException();
            }
            return OptionalInt.of(process.exitValue());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } finally {
            if (process.isAlive()) {
                ProcessTree.kill(process);
            }
        }
    }

    private static ShutdownHook killingAtExit(Process process, AtomicBoolean stopped) {
        try {
            return new ShutdownHook(() -> {
                stopped.set(true);
                ProcessTree.kill(process);
            });
        } catch (IllegalStateException _) {
            // The JVM is ending already.
            throw new StoppedException();
        }
    }

    /** Passes on each line of output as it comes, and returns the exit code. Ctrl-C kills the program too. */
    public int relay(Charset charset, Consumer<String> lines) throws IOException {
        Process process = start();
        ShutdownHook hook = new ShutdownHook(() -> ProcessTree.kill(process));
        try (hook;
                BufferedReader output = process.inputReader(charset)) {
            process.getOutputStream().close();
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                lines.accept(line);
            }
            return exitCodeOf(process);
        } finally {
            ProcessTree.kill(process);
        }
    }

    private static int exitCodeOf(Process process) throws InterruptedIOException {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
