package gossipkit.tests.broadcast.harness;

import gossipkit.broadcast.BroadcastAction;
import gossipkit.broadcast.BroadcastAction.Deliver;
import gossipkit.broadcast.BroadcastAction.ScheduleTimer;
import gossipkit.broadcast.BroadcastAction.Send;
import gossipkit.broadcast.BroadcastMessage;
import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastProtocol;
import gossipkit.net.Address;
import gossipkit.sim.Cluster;
import gossipkit.sim.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a member does, in any order, and without its timers: how many there are is its own business.
 *
 * @param all what it sends and delivers
 */
public record Actions(List<BroadcastAction> all) {

    /** Nothing happens. */
    public static final Actions NONE = new Actions(List.of());

    /** Leaves out the timers. */
    public Actions {
        all = all.stream().filter(action -> !(action instanceof ScheduleTimer)).toList();
    }

    /** What those calls returned, together. */
    static Actions of(List<Step<BroadcastProtocol>> steps) {
        return new Actions(steps.stream()
                .flatMap(step -> step.actions().stream())
                .map(BroadcastAction.class::cast)
                .toList());
    }

    /** These, and that message is delivered. */
    public Actions deliver(Gossip message) {
        return and(Stream.of(new Deliver(message.id(), message.payload())));
    }

    /** These, and that message is sent to those members. */
    public Actions send(BroadcastMessage message, int... to) {
        return send(message, Arrays.stream(to).mapToObj(Cluster::addressOf).toList());
    }

    Actions send(BroadcastMessage message, Collection<Address> to) {
        return and(to.stream().map(address -> new Send(address, message)));
    }

    private Actions and(Stream<? extends BroadcastAction> more) {
        List<BroadcastAction> both = new ArrayList<>(all);
        more.forEach(both::add);
        return new Actions(both);
    }

    /** What was delivered. */
    public List<Deliver> delivered() {
        return all.stream()
                .filter(Deliver.class::isInstance)
                .map(Deliver.class::cast)
                .toList();
    }

    /** What was sent of that kind. */
    public List<Send> sent(Class<? extends BroadcastMessage> kind) {
        return all.stream()
                .filter(Send.class::isInstance)
                .map(Send.class::cast)
                .filter(send -> kind.isInstance(send.message()))
                .toList();
    }

    /** Only some of them. */
    Actions only(Predicate<BroadcastAction> which) {
        return new Actions(all.stream().filter(which).toList());
    }

    /** Whether both are the same, whatever their order. */
    public boolean isSameAs(Actions other) {
        return all.equals(other.all) || counts().equals(other.counts());
    }

    private Map<BroadcastAction, Integer> counts() {
        Map<BroadcastAction, Integer> counts = new HashMap<>();
        all.forEach(action -> counts.merge(action, 1, Integer::sum));
        return counts;
    }
}
