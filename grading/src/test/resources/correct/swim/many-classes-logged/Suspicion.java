package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.MemberUpdate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

final class Suspicion {

    private static final int MAX_TO_MIN = 6;

    private final MemberUpdate claim;
    private final Duration min;
    private final int confirmationsMax;
    private final Instant since;
    private final Consumer<Outbox> death;
    private final Set<Address> sources = new LinkedHashSet<>();

    Suspicion(MemberUpdate claim, Duration min, int confirmationsMax, Instant since, Consumer<Outbox> death) {
        this.claim = claim;
        this.min = min;
        this.confirmationsMax = confirmationsMax;
        this.since = since;
        this.death = death;
    }

    MemberUpdate claim() {
        return claim;
    }

    Consumer<Outbox> death() {
        return death;
    }

    boolean isStartedBy(Address source) {
        return sources.stream().findFirst().equals(Optional.of(source));
    }

    boolean heardFrom(Address source) {
        return sources.add(source);
    }

    Duration remaining(Instant now) {
        Duration remaining = length().minus(Duration.between(since, now));
        return remaining.isNegative() ? Duration.ZERO : remaining;
    }

    private Duration length() {
        if (confirmationsMax <= 0) {
            return min;
        }
        Duration max = min.multipliedBy(MAX_TO_MIN);
        double share = Math.min(1, StrictMath.log(sources.size()) / StrictMath.log(confirmationsMax + 1));
        return max.minus(Duration.ofNanos(Math.round(max.minus(min).toNanos() * share)));
    }
}
