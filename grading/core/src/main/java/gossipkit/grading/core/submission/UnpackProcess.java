package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.base.Verdict;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Unpacks archives in an {@link UnpackHost}, which can be killed. A few bytes can make a library allocate or compute
 * without end, where no count of files or bytes notices it. Archives that follow each other share one process.
 */
final class UnpackProcess {

    static final int REQUEST = 1;

    /** Stands for the number of files in an answer that has a reason instead. */
    static final int REFUSED = -1;

    /** Enough for the largest submission, the copies made while reading it, and a decoder. */
    private static final int HEAP_MEGABYTES = 512;

    private static final int OUT_OF_MEMORY_STATUS = 3;
    private static final int POLL_MILLIS = 50;
    private static final int IDLE_MILLIS = 2_000;
    private static final int CHUNK_BYTES = 65_536;

    /** What a JVM needs to start from a path that is not ASCII. Other variables may hold secrets. */
    private static final Set<String> INHERITED =
            Set.of("PATH", "SystemRoot", "SYSTEMROOT", "LOCPATH", "MALLOC_ARENA_MAX", "LC_ALL", "LC_CTYPE", "LANG");

    private static final UnpackProcess SHARED = new UnpackProcess();

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "unpack-watchdog");
        thread.setDaemon(true);
        return thread;
    });

    /** Belongs to whoever takes it out: the next archive, or the timer that ends it. */
    private AtomicReference<Process> idle = new AtomicReference<>();

    private UnpackProcess() {}

    /**
     * As {@link ArchiveReader#read}.
     *
     * @param name the subject's name
     * @param path where the archive is in the subject; empty if it is the subject
     * @throws Ungradable also if it needs too much time or memory
     * @throws IOException if the process cannot be started, or was ended by somebody else
     */
    static SortedMap<String, byte[]> unpack(String name, String path, byte[] archive, UnpackLimit limit)
            throws IOException, Ungradable {
        return SHARED.limited(name, path, archive, limit);
    }

    private synchronized SortedMap<String, byte[]> limited(String name, String path, byte[] archive, UnpackLimit limit)
            throws IOException, Ungradable {
        if (limit.timeLeft().isNegative()) {
            throw limit.tooSlow();
        }
        Process host = take();
        Duration before = cpuTime(host);
        Duration deadline = before.plus(limit.timeLeft());
        AtomicBoolean killed = new AtomicBoolean();
        Future<?> watchdog = timer.scheduleWithFixedDelay(
                () -> {
                    if (cpuTime(host).compareTo(deadline) > 0) {
                        killed.set(true);
                        host.destroyForcibly();
                    }
                },
                POLL_MILLIS,
                POLL_MILLIS,
                TimeUnit.MILLISECONDS);
        try {
            return exchange(host, name, path, archive, limit);
        } catch (RuntimeException | Error halfAnswered) {
            killed.set(true);
            host.destroyForcibly();
            throw halfAnswered;
        } catch (IOException died) {
            // A pipe breaks only when the process ends, so its status is about to come.
            int status = host.onExit().join().exitValue();
            if (!killed.get() && status != OUT_OF_MEMORY_STATUS) {
                throw died;
            }
            limit.spendAllTime();
            throw killed.get() ? limit.tooSlow() : limit.tooMuchMemory();
        } finally {
            watchdog.cancel(false);
            if (host.isAlive() && !killed.get()) {
                limit.spendTime(cpuTime(host).minus(before));
                keep(host);
            }
        }
    }

    private static SortedMap<String, byte[]> exchange(
            Process host, String name, String path, byte[] archive, UnpackLimit limit) throws IOException, Ungradable {
        DataOutputStream out = new DataOutputStream(host.getOutputStream());
        out.write(REQUEST);
        out.writeUTF(name);
        out.writeUTF(path);
        limit.writeTo(out);
        writeBytes(archive, out);
        out.flush();
        DataInputStream in = new DataInputStream(host.getInputStream());
        limit.readFrom(in);
        int count = in.readInt();
        if (count == REFUSED) {
            throw new Ungradable(Verdict.UNREADABLE, name, in.readUTF());
        }
        SortedMap<String, byte[]> files = new TreeMap<>();
        while (files.size() < count) {
            files.put(in.readUTF(), readBytes(in));
        }
        return files;
    }

    /** In chunks: the JDK copies whatever one call writes to a pipe. */
    static void writeBytes(byte[] bytes, DataOutputStream out) throws IOException {
        out.writeInt(bytes.length);
        for (int start = 0; start < bytes.length; start += CHUNK_BYTES) {
            out.write(bytes, start, Math.min(CHUNK_BYTES, bytes.length - start));
        }
    }

    static byte[] readBytes(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        for (int start = 0; start < bytes.length; start += CHUNK_BYTES) {
            in.readFully(bytes, start, Math.min(CHUNK_BYTES, bytes.length - start));
        }
        return bytes;
    }

    /** Not the clock: on a loaded machine, a small archive may take long. */
    private static Duration cpuTime(Process host) {
        return host.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private Process take() throws IOException {
        Process host = idle.getAndSet(null);
        return host != null && host.isAlive() ? host : start();
    }

    private void keep(Process host) {
        AtomicReference<Process> kept = new AtomicReference<>(host);
        idle = kept;
        timer.schedule(
                () -> Optional.ofNullable(kept.getAndSet(null)).ifPresent(Process::destroyForcibly),
                IDLE_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    private static Process start() throws IOException {
        List<String> command = ThisJava.commandInEmptyEnvironment();
        command.addAll(List.of(
                "-Xmx" + HEAP_MEGABYTES + "m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:+DisplayVMOutputToStderr",
                "-XX:-UsePerfData",
                "-Xlog:disable",
                "-Dfile.encoding=UTF-8",
                "-cp",
                System.getProperty("java.class.path"),
                UnpackHost.class.getName()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().keySet().retainAll(INHERITED);
        return builder.start();
    }
}
