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
 * A child process that unpacks, compiles or runs a submission. It answers requests in frames (messages that begin with
 * their length), and is killed if it exceeds its CPU limits or stops answering. With a {@link ReservedUser}, even
 * descendants that have lost their parent die with it.
 */
public final class ChildProcess implements AutoCloseable {

    /** The exit code of {@code -XX:+ExitOnOutOfMemoryError}. */
    private static final int OUT_OF_MEMORY = 3;

    /** The exit codes after SIGKILL and SIGTERM. */
    private static final List<Integer> KILLED_BY_SIGNAL = List.of(137, 143);

    private final Optional<ReservedUser> user;
    private final Process process;
    private final Frames frames;
    private final Watchdog watchdog;

    /**
     * @param command what to run, with {@link ReservedUser#ID} in place of a reserved user id
     * @param requestLimit the CPU time limit for one request
     * @param budget the CPU time limit for all requests together
     * @throws GraderFault if it cannot be started
     */
    public ChildProcess(List<String> command, Duration requestLimit, Duration budget) {
        this(command, requestLimit, budget, CpuTimeSource.ofSystem());
    }

    public ChildProcess(List<String> command, Duration requestLimit, Duration budget, CpuTimeSource source) {
        user = ReservedUser.neededBy(command);
        try {
            process = ChildEnvironment.program(user.map(id -> id.in(command)).orElse(command))
                    .start();
        } catch (IOException e) {
            user.ifPresent(ReservedUser::close);
            throw new GraderFault("a process for the submission cannot be started: " + e.getMessage(), e);
        }
        frames = new Frames(process.getInputStream(), process.getOutputStream(), Protocol.FRAME_BYTES_MAX);
        watchdog = new Watchdog(process, requestLimit, budget, source, System::nanoTime);
    }

    /** Waits for the greeting. Throws a {@link GraderFault} if none comes, or it has another protocol version. */
    public void awaitHello(String processName) {
        try {
            Decoder hello = receive();
            if (hello.u8() != Protocol.HELLO || hello.i32() != Protocol.VERSION) {
                throw new IOException("another version of the host");
            }
        } catch (IOException e) {
            close();
            String why = e instanceof EOFException ? "its process ended without an answer" : e.getMessage();
            throw new GraderFault(processName + " did not start: " + why, e);
        }
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Starts a new total CPU budget. Returns the CPU time that was used and not yet reported. */
    public Duration beginBudget(Duration budget) {
        return Duration.ofNanos(watchdog.beginBudget(budget));
    }

    /** Sets the CPU limit for one request. The limit on idle time stays the same. */
    public void allow(Duration computing) {
        watchdog.allow(computing);
    }

    /** Lets one request be idle for that much longer than usual. */
    public void allowSleep(Duration sleep) {
        watchdog.allowSleep(sleep);
    }

    public List<ProcessHandle> tree() {
        return ProcessTree.of(process);
    }

    public Optional<ReservedUser> user() {
        return user;
    }

    /** Sends a request whose answer is one frame. */
    public Decoder exchange(Encoder request) throws IOException {
        send(request);
        Decoder answer = receive();
        answered();
        return answer;
    }

    /** Sends a request, and starts timing it until {@link #answered}. */
    public void send(Encoder request) throws IOException {
        watchdog.exchangeBegins();
        frames.send(request);
    }

    public Decoder receive() throws IOException {
        return frames.receive();
    }

    /** The pipe, for bytes that follow a frame. */
    public Frames frames() {
        return frames;
    }

    /** Stops timing the current request. */
    public void answered() {
        watchdog.exchangeEnds();
    }

    /** Whether the process was killed for exceeding the CPU limit of one request, or because it {@link #wasIdle}. */
    public boolean wasTooSlow() {
        return watchdog.hasTimedOut() && !wasStalled();
    }

    /** Whether the process was killed because it neither answered nor used the CPU, although it was free to run. */
    public boolean wasIdle() {
        return watchdog.verdict() == Watchdog.Verdict.IDLE;
    }

    /** Whether it was killed because the machine did not let it run for a very long time. */
    public boolean wasStalled() {
        return watchdog.verdict() == Watchdog.Verdict.STALLED;
    }

    public boolean wasOverBudget() {
        return watchdog.sawBudgetSpent();
    }

    /** The CPU time used since the last call of this method or of {@link #beginBudget}. */
    public long takeComputedNanos() {
        return watchdog.takeComputedNanos();
    }

    /** Whether the process ran out of memory. Waits up to a second for its exit code. */
    public boolean ranOutOfMemory() {
        return endsWith(List.of(OUT_OF_MEMORY), 1);
    }

    /** Whether it ended through no fault of its own: a system that has no memory left kills processes, for example. */
    public boolean wasKilledFromOutside() {
        return wasStalled() || !wasTooSlow() && !wasOverBudget() && endsWith(KILLED_BY_SIGNAL, 1);
    }

    public boolean endsWith(List<Integer> exitCodes, int secondsMax) {
        try {
            return process.waitFor(secondsMax, TimeUnit.SECONDS) && exitCodes.contains(process.exitValue());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Kills the process and waits until it is dead, since its memory and files may be needed again. */
    @Override
    public void close() {
        watchdog.close();
        ProcessTree.kill(process);
        try {
            frames.close();
        } catch (IOException alreadyBroken) {
            return;
        } finally {
            user.ifPresent(ReservedUser::close);
        }
    }

    /** Lets the process finish starting first: killing a sandbox during its setup may leave a process behind. */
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
