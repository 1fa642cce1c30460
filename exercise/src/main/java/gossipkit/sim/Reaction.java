package gossipkit.sim;

import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipMessage;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a {@link LoneMember} asked its host to do, in one call or while time passed.
 *
 * @param actions in the order in which they were returned; copied and unmodifiable
 */
public record Reaction(List<GossipAction> actions) {

    /** @throws NullPointerException if the list is null or contains null */
    public Reaction {
        actions = List.copyOf(actions);
    }

    /** The actions of one kind, such as {@code MembershipChange.class}. */
    public <A extends GossipAction> List<A> actions(Class<A> kind) {
        return only(kind, actions.stream());
    }

    /** The messages of one kind, such as {@code Ping.class}, whoever gets them. */
    public <M extends GossipMessage> List<M> sent(Class<M> kind) {
        return only(kind, actions(Send.class).stream().map(Send::message));
    }

    /** The messages of one kind that go to the member with that number. */
    public <M extends GossipMessage> List<M> sentTo(int node, Class<M> kind) {
        Stream<Send> sends = actions(Send.class).stream();
        return only(
                kind,
                sends.filter(send -> send.to().equals(Node.addressOf(node))).map(Send::message));
    }

    private static <T> List<T> only(Class<T> kind, Stream<?> all) {
        return all.filter(kind::isInstance).map(kind::cast).toList();
    }
}
