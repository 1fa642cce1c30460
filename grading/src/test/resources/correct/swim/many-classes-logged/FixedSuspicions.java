package gossipkit.exercise.swim;

import java.time.Duration;
import java.util.function.Consumer;

final class FixedSuspicions implements Suspicions {

    private final Timers timers;

    FixedSuspicions(Timers timers) {
        this.timers = timers;
    }

    @Override
    public void begin(Belief suspicion, Duration timeout, Consumer<Outbox> death, Outbox out) {
        timers.schedule("suspicion-of-" + suspicion.id(), timeout, death, out);
    }
}
