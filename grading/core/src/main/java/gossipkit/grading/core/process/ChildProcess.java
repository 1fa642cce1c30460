package gossipkit.grading.core.process;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Frames;
import gossipkit.grading.remote.wire.Protocol;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A process at the other end of a pipe that answers frame by frame, and is killed when it does not. If it has a user of
 * its own, all that it has started is killed with it.
 */
public final class ChildProcess implements AutoCloseable {

    /** {@code -XX:+ExitOnOutOfMemoryError} ends a process with it. */
    private static final int OUT_OF_MEMORY = 3;

    /** SIGKILL and SIGTERM end a process with them. */
    private static final List<Integer> SIGNALLED = List.of(137, 143);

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
    public ChildProcess(List<String> command, Duration limit, Duration life) {
        this(command, limit, life, CpuTimeSource.ofSystem());
    }

    /** Starts a process whose CPU time comes from that source. */
    public ChildProcess(List<String> command, Duration limit, Duration life, CpuTimeSource source) {
        user = OwnUser.neededBy(command);
        try {
            process = ChildEnvironment.program(user.map(own -> own.in(command)).orElse(command))
                    .start();
        } catch (IOException e) {
            user.ifPresent(OwnUser::close);
            throw new GraderFault("a process for the submission cannot be started: " + e.getMessage(), e);
        }
        frames = new Frames(process.getInputStream(), process.getOutputStream(), Protocol.FRAME_BYTES_MAX);
        watchdog = new Watchdog(process, limit, life, source, System::nanoTime);
    }

    /**
     * Waits until it says that it is there.
     *
     * @param who it is, in words
     * @throws GraderFault if it is not, or speaks another version of the protocol
     */
    public void awaitHello(String who) {
        try {
            Decoder hello = receive();
            if (hello.u8() != Protocol.HELLO || hello.i32() != Protocol.VERSION) {
                throw new IOException("another version of the host");
            }
        } catch (IOException e) {
            close();
            String why = e instanceof EOFException ? "its process ended without an answer" : e.getMessage();
            throw new GraderFault(who + " did not start: " + why, e);
        }
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** From now on it may compute for so long in all. Returns what it has computed since that was last asked. */
    public Duration beginLife(Duration life) {
        return Duration.ofNanos(watchdog.beginLife(life));
    }

    /** From now on it may compute for so long in one exchange. It may be idle no longer than before. */
    public void allow(Duration computing) {
        watchdog.allow(computing);
    }

    /** The process and all its descendants. */
    public List<ProcessHandle> tree() {
        return ProcessTree.of(process);
    }

    public Optional<OwnUser> user() {
        return user;
    }

    /** Sends a request whose answer is one frame. */
    public Decoder exchange(Encoder request) throws IOException {
        send(request);
        Decoder answer = receive();
        answered();
        return answer;
    }

    /** From now on its answer is due. */
    public void send(Encoder request) throws IOException {
        watchdog.exchangeBegins();
        frames.send(request);
    }

    /** The next frame. */
    public Decoder receive() throws IOException {
        return frames.receive();
    }

    /** The pipe, for bytes that follow a frame. */
    public Frames frames() {
        return frames;
    }

    /** The answer has come. */
    public void answered() {
        watchdog.exchangeEnds();
    }

    /** Whether it was killed because it computed for too long for one answer, or {@link #wasIdle}. */
    public boolean wasTooSlow() {
        return watchdog.hasBitten() && !wasStalled();
    }

    /** Whether it was killed because it neither answered nor computed, although it could have. */
    public boolean wasIdle() {
        return watchdog.verdict() == Watchdog.Verdict.IDLE;
    }

    /** Whether it was killed because the machine did not let it run for a very long time. */
    public boolean wasStalled() {
        return watchdog.verdict() == Watchdog.Verdict.STALLED;
    }

    /** Whether it was killed because it had computed for too long in all. */
    public boolean wasTooCostly() {
        return watchdog.sawLifeSpent();
    }

    /** What it has computed since this was last asked. */
    public long takeComputedNanos() {
        return watchdog.takeComputedNanos();
    }

    /** Whether it ended since it had no memory left; it has little time to end. */
    public boolean ranOutOfMemory() {
        return endsWith(List.of(OUT_OF_MEMORY), 1);
    }

    /** Whether it ended through no fault of its own: a system that has no memory left kills processes, for example. */
    public boolean wasKilledFromOutside() {
        return wasStalled() || !wasTooSlow() && !wasTooCostly() && endsWith(SIGNALLED, 1);
    }

    /** Whether it ends in time, with one of those exit codes. */
    public boolean endsWith(List<Integer> statuses, int secondsMax) {
        try {
            return process.waitFor(secondsMax, TimeUnit.SECONDS) && statuses.contains(process.exitValue());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Kills it, and waits until it is dead: what it had may be needed again. */
    @Override
    public void close() {
        watchdog.close();
        ProcessTree.kill(process);
        try {
            frames.close();
        } catch (IOException alreadyBroken) {
            return;
        } finally {
            user.ifPresent(OwnUser::close);
        }
    }

    /** Lets it finish starting first: a box that is killed while it is being built may leave a process behind. */
    public void closeUnused() {
        try {
            receive();
        } catch (IOException hasEnded) {
            return;
        } finally {
            close();
        }
    }
}
