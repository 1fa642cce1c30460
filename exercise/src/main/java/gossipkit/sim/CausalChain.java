package gossipkit.sim;

import gossipkit.net.TimerRequest;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The timers and messages that lead to a simulated event, starting at a tick or a call of the application. The
 * simulator uses the chain to detect an endless loop long before a run has used up its events, and to say what loops. A
 * timer that sets itself again after a real delay may do so for ever.
 */
public final class CausalChain {

    /** One large input may cause any number of events. Only branches that go on for longer than this are counted. */
    private static final int UNCOUNTED_LENGTH = 4;

    /** The number of pending timers and messages, shared by all chains that start at the same call. */
    private final AtomicLong waiting;

    private final long length;
    private final int shortTimers;
    private final int messages;

    /**
     * What a correct member may need in a run.
     *
     * @param members the cluster size. A message may pass through all members, and each may have two messages in flight
     *     to each other member
     * @param backlog how many queued jobs a member may have, each with timers and a message of its own
     * @param realDelayMillis a timer with a shorter delay does not count as a wait
     */
    public record Limits(int members, long backlog, int realDelayMillis) {

        private static final int MARGIN = 100;
        private static final int USUAL_BACKLOG = 1_000;

        /** Limits for a run of which only the number of members is known. */
        public static Limits of(int members) {
            return new Limits(members, USUAL_BACKLOG, 1);
        }

        long shortTimers() {
            return MARGIN + 2 * backlog;
        }

        /** How many timers fire in {@code millis}, if each member keeps one going with the shortest real delay. */
        long idleTimers(long millis) {
            return members * (millis / Math.max(1, realDelayMillis));
        }

        long messages() {
            return MARGIN + 2L * members;
        }

        long waiting() {
            return MARGIN + 3 * backlog + 2L * members * members;
        }
    }

    /** Starts a chain at a tick or at a call of the application. */
    public CausalChain() {
        this(new AtomicLong(), 0, 0, 0);
    }

    private CausalChain(AtomicLong waiting, long length, int shortTimers, int messages) {
        this.waiting = waiting;
        this.length = length;
        this.shortTimers = shortTimers;
        this.messages = messages;
    }

    /** The chain of a timer that this chain's last call has set. A real delay resets the counts of events in a row. */
    public CausalChain thenTimer(TimerRequest timer, Limits limits) {
        return timer.delay().compareTo(Duration.ofMillis(limits.realDelayMillis())) < 0
                ? extended(shortTimers + 1, messages)
                : extended(0, 0);
    }

    /** The chain of a message that this chain's last call has sent. */
    CausalChain thenMessage() {
        return extended(shortTimers, messages + 1);
    }

    private CausalChain extended(int newShortTimers, int newMessages) {
        if (length >= UNCOUNTED_LENGTH) {
            waiting.incrementAndGet();
        }
        return new CausalChain(waiting, length + 1, newShortTimers, newMessages);
    }

    /** Stops counting the chain's last timer or message as pending. */
    void endWait() {
        if (length > UNCOUNTED_LENGTH) {
            waiting.decrementAndGet();
        }
    }

    /**
     * Checks the limits when the chain's last timer or message is due.
     *
     * @param call names the call that is to handle it
     * @throws BudgetExhausted if the chain is too long, or has too many branches
     */
    public void proceed(Limits limits, Supplier<String> call) {
        if (shortTimers > limits.shortTimers()) {
            String each = "each caused by the one before, with a delay below " + limits.realDelayMillis() + " ms";
            throw loopError(shortTimers + " timers in a row, " + each, call);
        } else if (messages > limits.messages()) {
            throw loopError(messages + " messages in a row, each in answer to the one before", call);
        } else if (waiting.get() > limits.waiting()) {
            throw loopError(
                    "over " + limits.waiting() + " waiting timers or messages that all stem from one call", call);
        }
        endWait();
    }

    private static BudgetExhausted loopError(String loop, Supplier<String> call) {
        return new BudgetExhausted(loop + "; the run was stopped before " + call.get());
    }
}
