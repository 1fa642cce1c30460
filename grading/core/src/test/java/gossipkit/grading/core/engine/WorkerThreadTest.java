package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.remote.host.Steps;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WorkerThreadTest {

    @Test
    void anAbandonedRunCallsTheSubjectNoMore() {
        AtomicInteger calls = new AtomicInteger();
        FutureTask<Integer> run = new FutureTask<>(() -> {
            GuardedObject.guarded(calls::incrementAndGet, () -> "the first call", new Budget());
            ((WorkerThread) Thread.currentThread()).abandon();
            return GuardedObject.guarded(calls::incrementAndGet, () -> "the second call", new Budget());
        });

        new WorkerThread(run).start();

        assertThatThrownBy(run::get).hasMessageContaining("abandoned");
        assertThat(calls).hasValue(1);
    }

    @Test
    void aCallThatWasAbandonedEndsAtItsNextStepAndCostsLaterCallsNothing() throws Throwable {
        CompletableFuture<Void> entered = new CompletableFuture<>();
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        AtomicInteger rounds = new AtomicInteger();
        WorkerThread worker = new WorkerThread(new FutureTask<>(() -> {
            entered.complete(null);
            resumed.join();
            Steps.count(0);
            return rounds.incrementAndGet();
        }));
        worker.start();
        entered.join();
        worker.abandon();
        Budget ofLaterCall = new Budget();

        GuardedObject.guarded(
                () -> {
                    resumed.complete(null);
                    worker.join();
                    Steps.count(0);
                    return null;
                },
                () -> "a later call",
                ofLaterCall);

        assertThat(ofLaterCall.stepsOfTask()).isEqualTo(1);
        assertThat(rounds).hasValue(0);
    }
}
