package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.submission.Budget;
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
}
