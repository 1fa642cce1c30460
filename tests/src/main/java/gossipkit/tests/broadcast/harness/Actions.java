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
import gossipkit.tests.protocol.ActionList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a member does, in any order, and without its timers: how many there are is its own business.
 *
 * @param all what it sends and delivers
 */
public record Actions(List<BroadcastAction> all) implements ActionList {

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
        return ofType(Deliver.class);
    }

    /** What was sent of that kind. */
    public List<Send> sent(Class<? extends BroadcastMessage> kind) {
        return sending(Send.class, kind);
    }

    /** Only some of them. */
    Actions only(Predicate<BroadcastAction> which) {
        return new Actions(all.stream().filter(which).toList());
    }
}
