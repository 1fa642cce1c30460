package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.testrunner.CheckProgress.SlowCall;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.Consumer;

/**
 * Passes on the progress of checks, and adds where a long turn spends its time: a killed process cannot be asked. It reports
 * the most frequent of its stack samples, because the last one is chance.
 */
final class SlowCallWatch extends TimerTask implements Consumer<CheckProgress> {
    private static final Timer TIMER = new Timer("slow calls", true);
    private static final int PERIOD_MILLIS = 100;
    private static final int UNWATCHED_PERIODS = 10;

    private final Thread tester = Thread.currentThread();
    private final Map<SlowCall, Integer> samples = new HashMap<>();
    private final Endings endings;
    private Consumer<CheckProgress> listener;
    private SlowCall reported;
    private int index;
    private int periods;

    SlowCallWatch(Endings endings, Consumer<CheckProgress> listener) {
        this.endings = endings;
        this.listener = listener;
        TIMER.schedule(this, PERIOD_MILLIS, PERIOD_MILLIS);
    }

    @Override
    public synchronized void accept(CheckProgress progress) {
        index = progress.index();
        periods = 0;
        samples.clear();
        reported = null;
        listener.accept(progress);
    }

    @Override
    public synchronized void run() {
        if (++periods > UNWATCHED_PERIODS) {
            SlowCall seen = endings.callIn(tester.getStackTrace());
            if (samples.merge(seen, 1, Integer::sum) > samples.getOrDefault(reported, 0)) {
                reported = seen;
                listener.accept(new CheckProgress(index, Optional.empty(), Optional.of(seen)));
            }
        }
    }

    /** After this, not even a sample that is already due reaches the listener. */
    synchronized void close() {
        listener = late -> {};
        cancel();
    }
}
