package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.process.StoppedException;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Retries work on the database of the grading queue while its server is down, as during a restart. */
public final class QueueRetry {

    static final Duration OUTAGE_MAX = Duration.ofMinutes(5);

    private static final Duration PAUSE = Duration.ofMillis(500);
    /** SQL states: the connection is lost, the server shuts down or starts, or it has no connection free. */
    private static final Pattern OUTAGE = Pattern.compile("08...|57P0[1235]|53300");

    private final QueueAddress address;
    private final Duration outageMax;
    private final Consumer<String> notices;

    /** Must be idempotent. */
    @FunctionalInterface
    public interface Work {
        void run() throws SQLException;
    }

    /** @param notices told when the server is away, and when it is back */
    QueueRetry(QueueAddress address, Duration outageMax, Consumer<String> notices) {
        this.address = address;
        this.outageMax = outageMax;
        this.notices = notices;
    }

    /**
     * @throws GraderFault if the server stays away for too long, or refuses the work
     * @throws StoppedException if this thread is interrupted
     */
    public void run(Work work) {
        if (tryOnce(work)) {
            return;
        }
        notices.accept(
                "the queue " + address + " does not answer: trying again for " + outageMax.toMinutes() + " minutes");
        long start = System.nanoTime();
        do {
            if (System.nanoTime() - start >= outageMax.toNanos()) {
                throw new GraderFault("the queue " + address + " is lost: it did not answer for "
                        + outageMax.toMinutes() + " minutes. When it is back, run the same command to resume");
            }
            pause();
        } while (!tryOnce(work));
        notices.accept("the queue " + address + " answers again");
    }

    private boolean tryOnce(Work work) {
        try {
            work.run();
            return true;
        } catch (SQLException e) {
            requireOutage(e);
        } catch (RuntimeException e) {
            // The scheduler library wraps the database's exceptions.
            if (!(e.getCause() instanceof SQLException refusal)) {
                throw e;
            }
            requireOutage(refusal);
        }
        return false;
    }

    private void requireOutage(SQLException failure) {
        if (Thread.currentThread().isInterrupted()) {
            throw new StoppedException();
        }
        boolean outage = failure instanceof SQLTransientException
                || OUTAGE.matcher(String.valueOf(failure.getSQLState())).matches();
        if (!outage) {
            throw new GraderFault("the queue " + address + " is lost: " + failure.getMessage(), failure);
        }
    }

    static void pause() {
        try {
            TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoppedException();
        }
    }
}
