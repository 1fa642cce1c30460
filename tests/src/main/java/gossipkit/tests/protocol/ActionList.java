package gossipkit.tests.protocol;

import gossipkit.net.Address;
import gossipkit.net.Outgoing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lets a check query the actions that a member returned. The order of the actions is unspecified. */
public interface ActionList {

    List<?> all();

    default <A> List<A> ofType(Class<A> type) {
        return all().stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** The actions of that type that send that kind of message. */
    default <S extends Outgoing> List<S> sending(Class<S> type, Class<?> kind) {
        return ofType(type).stream()
                .filter(send -> kind.isInstance(send.message()))
                .toList();
    }

    default <M> List<M> messages(Class<M> kind) {
        return sending(Outgoing.class, kind).stream()
                .map(send -> kind.cast(send.message()))
                .toList();
    }

    /** The receiver of each message of the given kind. An address may occur several times. */
    default List<Address> receivers(Class<?> kind) {
        return sending(Outgoing.class, kind).stream().map(Outgoing::to).toList();
    }

    /** Whether both have the same actions equally often, in any order. */
    default boolean isSameAs(ActionList other) {
        return all().equals(other.all()) || counts(all()).equals(counts(other.all()));
    }

    private static Map<Object, Integer> counts(List<?> actions) {
        Map<Object, Integer> counts = new HashMap<>();
        actions.forEach(action -> counts.merge(action, 1, Integer::sum));
        return counts;
    }
}
