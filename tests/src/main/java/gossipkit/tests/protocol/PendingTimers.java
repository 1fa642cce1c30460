package gossipkit.tests.protocol;

import gossipkit.net.TimerRequest;
import gossipkit.sim.BudgetExhausted;
import gossipkit.sim.CausalChain;
import java.time.Duration;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The timers that a member has asked for and that have not run yet. Times count from the start of the run. */
public final class PendingTimers {

    /** Longer than any check waits. */
    public static final Duration FOR_EVER = Duration.ofDays(100_000);

    /** The most timers that one call of {@link #runUntil} may fire. */
    private static final int TIMERS_MAX = 50_000;

    /** @param number orders timers that are due at the same instant */
    public record Timer(Duration due, long number, String name) {}

    private final PriorityQueue<Timer> pending =
            new PriorityQueue<>(Comparator.comparing(Timer::due).thenComparing(Timer::number));
    private final Map<Timer, CausalChain> chains = new IdentityHashMap<>();
    private final Supplier<CausalChain.Limits> limits;
    private Optional<CausalChain> firingChain = Optional.empty();
    private long nextTimerNumber;

    public PendingTimers() {
        this(() -> CausalChain.Limits.of(1));
    }

    /** @param limits bounds on chains of timers that set timers; read each time, as they may grow with the input */
    public PendingTimers(Supplier<CausalChain.Limits> limits) {
        this.limits = limits;
    }

    public void add(Duration now, List<?> actions) {
        CausalChain cause = firingChain.orElseGet(CausalChain::new);
        for (Object action : actions) {
            if (action instanceof TimerRequest timer) {
                Timer added = new Timer(now.plus(bounded(timer.delay())), nextTimerNumber++, timer.name());
                pending.add(added);
                chains.put(added, cause.thenTimer(timer, limits.get()));
            }
        }
    }

    /** Caps a delay, so that adding it to the current time cannot overflow. */
    private static Duration bounded(Duration delay) {
        return delay.compareTo(FOR_EVER) > 0 ? FOR_EVER : delay;
    }

    public boolean has(String name) {
        return pending.stream().anyMatch(timer -> timer.name().equals(name));
    }

    public Optional<Duration> nextDue() {
        return Optional.ofNullable(pending.peek()).map(Timer::due);
    }

    public Optional<String> nextName() {
        return Optional.ofNullable(pending.peek()).map(Timer::name);
    }

    /**
     * Fires the timers that are due by then, in order, and those that they {@linkplain #add add}.
     *
     * @throws BudgetExhausted if the timers come to no end
     */
    public void runUntil(Duration end, Consumer<Timer> fire) {
        int count = 0;
        for (Optional<Timer> due = takeDue(end); due.isPresent(); due = takeDue(end)) {
            Timer timer = due.get();
            Supplier<String> call = () -> "handleTimer(\"" + timer.name() + "\")";
            if (++count > TIMERS_MAX) {
                throw new BudgetExhausted(TIMERS_MAX + " timers in one wait; the run was stopped before " + call.get());
            }
            CausalChain chain = chains.remove(timer);
            chain.proceed(limits.get(), call);
            firingChain = Optional.of(chain);
            try {
                fire.accept(timer);
            } finally {
                firingChain = Optional.empty();
            }
        }
    }

    /** Removes the earliest timer that is due by then; the first scheduled first. */
    public Optional<Timer> takeDue(Duration end) {
        Timer earliest = pending.peek();
        if (earliest == null || earliest.due().compareTo(end) > 0) {
            return Optional.empty();
        }
        return Optional.of(pending.remove());
    }
}
