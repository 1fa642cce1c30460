package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.remote.host.Decoder;
import gossipkit.grading.remote.host.Encoder;
import gossipkit.grading.remote.host.Frames;
import gossipkit.grading.remote.host.Protocol;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A process at the other end of a pipe that answers frame by frame, and is killed when it does not. If it has a user of
 * its own, all that it has started is killed with it.
 */
final class ChildProcess implements AutoCloseable {

    /** {@code -XX:+ExitOnOutOfMemoryError} ends a process with it. */
    private static final int OUT_OF_MEMORY = 3;

    /** SIGKILL and SIGTERM end a process with them. */
    private static final List<Integer> SIGNALLED = List.of(137, 143);

    private static final int SECONDS_TO_DIE = 10;
    private static final int POLL_MILLIS = 2;

    private final Optional<OwnUser> user;
    private final Process process;
    private final Frames frames;
    private final Watchdog watchdog;

    /**
     * @param command what to run, with {@link OwnUser#ID} where the number of a user of its own is needed
     * @param limit what it may compute for one exchange
     * @param life what it may compute for all of them
     * @throws GraderFault if it cannot be started
     */
    ChildProcess(List<String> command, Duration limit, Duration life) {
        user = OwnUser.neededBy(command);
        try {
            process = ChildEnvironment.builder(user.map(own -> own.in(command)).orElse(command))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            user.ifPresent(OwnUser::close);
            throw new GraderFault("a process for the submission cannot be started: " + e.getMessage(), e);
        }
        frames = new Frames(process.getInputStream(), process.getOutputStream(), Protocol.FRAME_BYTES_MAX);
        watchdog = new Watchdog(process, limit, life);
    }

    /**
     * Waits until it says that it is there.
     *
     * @param who it is, in words
     * @throws GraderFault if it is not, or speaks another version of the protocol
     */
    void awaitHello(String who) {
        try {
            Decoder hello = receive();
            if (hello.u8() != Protocol.HELLO || hello.i32() != Protocol.VERSION) {
                throw new IOException("another version of the host");
            }
        } catch (IOException e) {
            close();
            throw new GraderFault(who + " did not start: " + e.getMessage(), e);
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /**
     * From now on it works for the current thread, and may compute for so long in all. Call this before it gets any
     * foreign code: a program runs as its user for a moment, outside the box.
     */
    void employ(Duration life) {
        watchdog.beginLife(life);
        OneCore.shareWith(family(process), user);
    }

    /** From now on its answer is due. */
    void send(Encoder request) throws IOException {
        watchdog.exchangeBegins();
        frames.send(request);
    }

    /** The next frame. */
    Decoder receive() throws IOException {
        return frames.receive();
    }

    /** The answer has come. */
    void answered() {
        watchdog.exchangeEnds();
    }

    /** Whether it was killed because it computed for too long for one answer, or {@link #wasIdle}. */
    boolean wasTooSlow() {
        return watchdog.hasBitten() && !wasStalled();
    }

    /** Whether it was killed because it neither answered nor computed, although it could have. */
    boolean wasIdle() {
        return watchdog.verdict() == Watchdog.Verdict.IDLE;
    }

    /** Whether it was killed because the machine did not let it run for a very long time. */
    boolean wasStalled() {
        return watchdog.verdict() == Watchdog.Verdict.STALLED;
    }

    /** Whether it was killed because it had computed for too long in all. */
    boolean wasTooCostly() {
        return watchdog.sawLifeSpent();
    }

    /** What it has computed since this was last asked. */
    long takeComputedNanos() {
        return watchdog.takeComputedNanos();
    }

    /** Whether it ended since it had no memory left; it has little time to end. */
    boolean ranOutOfMemory() {
        return endsWith(List.of(OUT_OF_MEMORY));
    }

    /** Whether it ended through no fault of its own: a system that has no memory left kills processes, for example. */
    boolean wasKilledFromOutside() {
        return wasStalled() || !wasTooSlow() && !wasTooCostly() && endsWith(SIGNALLED);
    }

    private boolean endsWith(List<Integer> statuses) {
        try {
            return process.waitFor(1, TimeUnit.SECONDS) && statuses.contains(process.exitValue());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Kills it, and waits until it is dead: what it had may be needed again. */
    @Override
    public void close() {
        watchdog.close();
        List<ProcessHandle> all = family(process);
        all.forEach(ProcessHandle::destroyForcibly);
        try {
            process.waitFor(SECONDS_TO_DIE, TimeUnit.SECONDS);
            awaitEndOf(all);
            frames.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException alreadyBroken) {
            return;
        } finally {
            user.ifPresent(OwnUser::close);
        }
    }

    /** Lets it finish starting first: a box that is killed while it is being built may leave a process behind. */
    void closeUnused() {
        try {
            receive();
        } catch (IOException hasEnded) {
            return;
        } finally {
            close();
        }
    }

    /** A process and all that it has started, as far as that is still known. */
    static List<ProcessHandle> family(Process process) {
        return Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList();
    }

    /** A dead one that nobody has asked about yet is still listed; it may stay so for a second. */
    private static boolean isRunning(ProcessHandle process) {
        return ProcessorTime.stateOf(process).map(state -> state != 'Z').orElseGet(process::isAlive);
    }

    private static void awaitEndOf(List<ProcessHandle> all) throws InterruptedException {
        long start = System.nanoTime();
        while (all.stream().anyMatch(ChildProcess::isRunning)
                && System.nanoTime() - start < TimeUnit.SECONDS.toNanos(SECONDS_TO_DIE)) {
            Thread.sleep(POLL_MILLIS);
        }
    }
}
