package gossipkit.tests.swim.history;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.PendingTimers.Timer;
import gossipkit.tests.swim.harness.SoloMember;
import gossipkit.tests.swim.model.Call;
import gossipkit.tests.swim.model.Clause;
import gossipkit.tests.swim.model.Finding;
import gossipkit.tests.swim.model.Model;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A member with the model beside it, and a host that keeps to what the model relies on. */
final class WatchedMember {

    /** The model cannot follow the member any further. */
    static final class Diverged extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final SoloMember member;
    private final Model model;
    private final boolean tickFirst;
    private final List<Send> pings = new ArrayList<>();
    private final List<String> firedTimers = new ArrayList<>();
    private Duration nextTick = Duration.ZERO;

    WatchedMember(SoloMember member, boolean tickFirst, Consumer<Finding> listener) {
        this.member = member;
        this.tickFirst = tickFirst;
        this.model = new Model(member.self(), member.config(), result(Actions.NONE), listener);
        member.show(() -> model.holdings(member.allMembers()));
    }

    SoloMember member() {
        return member;
    }

    Model model() {
        return model;
    }

    /** All Pings that it has sent, the oldest first. */
    List<Send> pings() {
        return pings;
    }

    /** The names of all timers that have fired, the oldest first. */
    List<String> firedTimers() {
        return firedTimers;
    }

    void receive(Address from, GossipMessage message) {
        model.message(from, message, result(member.receive(from, message)));
        passUntil(member.now());
    }

    void bootstrap(List<Address> seeds) {
        model.bootstrap(seeds, result(member.bootstrap(seeds)));
        passUntil(member.now());
    }

    void updateMetadata(String key, String value) {
        model.updateMetadata(key, value, result(member.updateMetadata(key, value)));
        passUntil(member.now());
    }

    void leave() {
        model.leave(result(member.leave()));
        passUntil(member.now());
    }

    /** Fires a timer that the member does not wait for, unless it has just asked for one of that name. */
    void fireStale(String name) {
        if (!member.timers().has(name)) {
            model.timer(result(member.fire(name)), true);
            passUntil(member.now());
        }
    }

    /** A call that has to change nothing is over. */
    void demandUnchanged(Clause clause) {
        model.unchanged(clause, result(Actions.NONE));
        requireFollowed();
    }

    /** The next tick, when it is due; now, if it is overdue. */
    void tick() {
        if (nextTick.compareTo(member.now()) > 0) {
            passUntil(tickFirst ? nextTick.minusNanos(1) : nextTick);
            member.setClock(nextTick);
        }
        nextTick = member.now().plus(member.config().probeInterval());
        model.tick(result(member.tick()));
        passUntil(member.now());
    }

    /** That much time passes, but at most until the next tick is due. */
    void await(Duration time) {
        Duration end = Collections.min(List.of(member.now().plus(time), nextTick));
        passUntil(Collections.max(List.of(end, member.now())));
    }

    Duration untilNextTick() {
        return nextTick.minus(member.now());
    }

    /** That much time passes without a tick. */
    void stall(Duration time) {
        passUntil(member.now().plus(time));
    }

    private void passUntil(Duration end) {
        requireFollowed();
        for (Optional<Timer> due = member.timers().takeDue(end);
                due.isPresent();
                due = member.timers().takeDue(end)) {
            if (!due.get().due().equals(member.now())) {
                settle();
                member.setClock(due.get().due());
            }
            firedTimers.add(due.get().name());
            model.timer(result(member.fire(due.get().name())), false);
            requireFollowed();
        }
        member.setClock(end);
        settle();
    }

    private void settle() {
        model.settled(member.clock());
        requireFollowed();
    }

    private void requireFollowed() {
        if (model.hasDiverged()) {
            throw new Diverged();
        }
    }

    private Call result(Actions actions) {
        pings.addAll(actions.sends(Ping.class));
        return new Call(member.clock(), actions, member.allMembers());
    }
}
