package gossipkit.grading.core.archive;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.process.ChildProcess;
import gossipkit.grading.core.process.CpuTimeSource;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Protocol;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Unpacks submitted archives in a child process, {@link UnpackHost}. A tiny archive can make a library allocate or
 * compute without end, and only a process can then be killed. Consecutive archives share one process.
 */
public final class UnpackProcess {

    /** Enough for the largest submission, the copies made while reading it, and a decoder. */
    private static final int HEAP_MEGABYTES = 512;

    /** More CPU time than any {@link UnpackLimit} allows. */
    private static final Duration IDLE_CPU_LIMIT = Duration.ofMinutes(5);

    private static final Executor AFTER_IDLING = CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS);
    private static final UnpackProcess SHARED = new UnpackProcess(CpuTimeSource.ofSystem());

    private final CpuTimeSource cpuTime;

    /** The idle process. Whoever takes it first owns it: the next archive, or the timer that closes it. */
    private AtomicReference<ChildProcess> idle = new AtomicReference<>();

    UnpackProcess(CpuTimeSource cpuTime) {
        this.cpuTime = cpuTime;
    }

    /**
     * Returns the files by path of an archive of the subject {@code name}, as {@link ArchiveReader#read} does.
     *
     * @param path where the archive is in the subject; empty if it is the subject
     * @throws UnpackException also if it needs too much time or memory
     * @throws IOException if the process cannot be started, or was ended by somebody else
     */
    public static SortedMap<String, byte[]> unpack(String name, String path, byte[] archive, UnpackLimit limit)
            throws IOException, UnpackException {
        return SHARED.unpackInChild(name, path, archive, limit);
    }

    synchronized SortedMap<String, byte[]> unpackInChild(String name, String path, byte[] archive, UnpackLimit limit)
            throws IOException, UnpackException {
        if (limit.timeLeft().isNegative()) {
            throw limit.tooSlow();
        }
        ChildProcess child = takeOrStartProcess();
        child.beginBudget(limit.timeLeft());
        try {
            return exchange(child, name, path, archive, limit);
        } catch (RuntimeException | Error halfAnswered) {
            child.close();
            throw halfAnswered;
        } catch (IOException died) {
            try (child) {
                if (!child.wasOverBudget() && !child.ranOutOfMemory()) {
                    throw died;
                }
                limit.spendAllTime();
                throw child.wasOverBudget() ? limit.tooSlow() : limit.tooMuchMemory();
            }
        } finally {
            child.answered();
            // Beginning a budget returns the CPU time used so far, which is charged to this archive.
            limit.spendTime(child.beginBudget(IDLE_CPU_LIMIT));
            keepWhileIdle(child);
        }
    }

    private static SortedMap<String, byte[]> exchange(
            ChildProcess child, String name, String path, byte[] archive, UnpackLimit limit)
            throws IOException, UnpackException {
        Encoder request = new Encoder(Protocol.FRAME_BYTES_MAX);
        request.text(name);
        request.text(path);
        limit.writeTo(request);
        request.i32(archive.length);
        child.send(request);
        child.frames().sendBytes(archive);

        Decoder answer = child.receive();
        limit.readFrom(answer);
        if (!answer.bool()) {
            throw new UnpackException(answer.text());
        }
        SortedMap<String, byte[]> files = new TreeMap<>();
        while (answer.hasMore()) {
            files.put(answer.text(), child.frames().receiveBytes(answer.i32()));
        }
        return files;
    }

    private ChildProcess takeOrStartProcess() throws IOException {
        ChildProcess child = idle.getAndSet(null);
        boolean usable = child != null && child.isAlive() && !child.wasOverBudget();
        try {
            return usable ? child : new ChildProcess(command(), IDLE_CPU_LIMIT, IDLE_CPU_LIMIT, cpuTime);
        } catch (GraderFault cannotStart) {
            throw new IOException(cannotStart);
        }
    }

    private void keepWhileIdle(ChildProcess child) {
        AtomicReference<ChildProcess> kept = new AtomicReference<>(child);
        idle = kept;
        AFTER_IDLING.execute(() -> Optional.ofNullable(kept.getAndSet(null)).ifPresent(ChildProcess::close));
    }

    private static List<String> command() {
        List<String> command = ThisJava.commandInEmptyEnvironment();
        command.addAll(List.of(
                "-Xmx" + HEAP_MEGABYTES + "m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:+DisplayVMOutputToStderr",
                "-Xlog:disable",
                "-Dfile.encoding=UTF-8",
                "-cp",
                System.getProperty("java.class.path"),
                UnpackHost.class.getName()));
        return command;
    }
}
