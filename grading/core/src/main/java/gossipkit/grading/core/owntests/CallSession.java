package gossipkit.grading.core.owntests;

import gossipkit.grading.core.sandbox.TestProcess;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.wire.Protocol;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** Answers the calls of one test run on one implementation, and limits the grader's time and memory that they use. */
final class CallSession implements TestProcess.Answers, AutoCloseable {

    /** One message for all limits, since it may depend on the machine which limit is reached first. */
    static final String STOPPED = String.format(
            Locale.ROOT,
            "the test was stopped: it may take %,d calls, %d s of CPU time and %d MB, and each call must return",
            Limits.CALLS_OF_TEST,
            Limits.COMPUTING_OF_RUN.toSeconds(),
            Limits.MEMORY_MEGABYTES);

    private static final long BYTES_MAX = (long) Limits.MEMORY_MEGABYTES << 20;
    private static final int CALLS_PER_CPU_READING = 16;

    private final Implementation implementation;
    private final int callsMax;
    private final Supplier<Duration> cpuTime;
    private final Duration cpuDeadline;
    private final long bytesBefore = usedBytes();
    private int calls;
    private boolean stopped;

    /** @param cpuTime gives the CPU time of the grader and of the tests' process so far */
    CallSession(Implementation implementation, long secretSeed, int callsMax, Supplier<Duration> cpuTime) {
        this.implementation = implementation;
        this.callsMax = callsMax;
        this.cpuTime = cpuTime;
        this.cpuDeadline = cpuTime.get().plus(Limits.COMPUTING_OF_RUN);
        implementation.beginRun(secretSeed);
    }

    @Override
    public Optional<byte[]> to(byte[] call) throws IOException {
        calls++;
        stopped |= calls > callsMax
                || calls % CALLS_PER_CPU_READING == 0 && cpuTime.get().compareTo(cpuDeadline) > 0;
        if (stopped) {
            return Optional.empty();
        }
        byte[] answer = implementation.answer(call);
        // Send no answer to an endless call: the place where it was stopped would reveal the implementation.
        stopped = answer[0] == Protocol.ENDLESS || exceedsMemoryLimit();
        return stopped ? Optional.empty() : Optional.of(answer);
    }

    /** Garbage is collected only at twice the limit, so that a run near the limit does not collect after each call. */
    private boolean exceedsMemoryLimit() {
        if (usedBytes() - bytesBefore < 2 * BYTES_MAX) {
            return false;
        }
        System.gc();
        return usedBytes() - bytesBefore > BYTES_MAX;
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    int calls() {
        return calls;
    }

    boolean wasStopped() {
        return stopped;
    }

    @Override
    public void close() {
        implementation.endRun();
    }
}
