package gossipkit.exercise.swim;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

final class Timers {

    private final Map<String, Consumer<Outbox>> tasks = new ConcurrentHashMap<>();
    private final AtomicLong lastNumber = new AtomicLong();

    void schedule(String purpose, Duration delay, Consumer<Outbox> task, Outbox out) {
        String name = "%s-%s".formatted(purpose, lastNumber.incrementAndGet());
        tasks.put(name, task);
        out.schedule(name, delay);
    }

    void fire(String name, Outbox out) {
        Consumer<Outbox> task = tasks.remove(name);
        if (task != null) {
            task.accept(out);
        }
    }
}
