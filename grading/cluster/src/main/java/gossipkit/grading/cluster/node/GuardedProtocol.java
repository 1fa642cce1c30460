package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.simulation.MemberGuard;
import gossipkit.grading.core.result.Failure;
import gossipkit.sim.ProtocolCrash;
import gossipkit.swim.GossipAction;
import gossipkit.swim.Member;
import gossipkit.swim.MembershipProtocol;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The protocol, which may throw or hang: then it is never called again, and does nothing from there on. */
final class GuardedProtocol {

    private static final Duration CALL_LIMIT = Duration.ofSeconds(5);

    private final String name;
    private final Consumer<Failure> onFailure;
    private final MemberGuard guard = new MemberGuard(CALL_LIMIT);
    private MembershipProtocol protocol;
    private volatile Optional<Failure> failure = Optional.empty();

    /** @param name of the member */
    GuardedProtocol(String name, Consumer<Failure> onFailure) {
        this.name = name;
        this.onFailure = onFailure;
    }

    /** Makes it: before that, nothing else may be called. */
    void make(Supplier<MembershipProtocol> made) {
        guarded("new GossipProtocol(...)", made).ifPresent(fresh -> protocol = fresh);
    }

    /** Why it is not called any more. */
    Optional<Failure> failure() {
        return failure;
    }

    /** What a call asks for. */
    List<GossipAction> actions(String call, Function<MembershipProtocol, List<GossipAction>> made) {
        return guarded(call, () -> withoutNull(call, made.apply(protocol))).orElse(List.of());
    }

    /** All members that it remembers; empty if it cannot say. */
    Optional<List<Member>> members() {
        return guarded("allMembers()", () -> withoutNull("allMembers()", protocol.allMembers()));
    }

    private <T> List<T> withoutNull(String call, Collection<T> returned) {
        if (returned == null || returned.stream().anyMatch(Objects::isNull)) {
            throw ProtocolCrash.returned(name, call, returned == null ? "null" : "a list that contains null");
        }
        return List.copyOf(returned);
    }

    private <T> Optional<T> guarded(String call, Supplier<T> made) {
        if (failure.isPresent()) {
            return Optional.empty();
        }
        AtomicReference<T> result = new AtomicReference<>();
        failure = guard.run(() -> {
            try {
                result.set(made.get());
            } catch (ProtocolCrash returned) {
                throw returned;
            } catch (RuntimeException | Error thrown) {
                throw new ProtocolCrash(name, call, thrown);
            }
        });
        failure.ifPresent(onFailure);
        return failure.isPresent() ? Optional.empty() : Optional.of(result.get());
    }
}
