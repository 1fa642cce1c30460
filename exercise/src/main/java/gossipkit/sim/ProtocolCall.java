package gossipkit.sim;

import gossipkit.net.Outgoing;
import java.time.InstantSource;
import java.util.List;
import java.util.random.RandomGenerator;

/** Calls untrusted code, and distinguishes its failures from those of the simulator. */
final class ProtocolCall {

    /** Most calls return an empty list: that makes no new array. */
    private static final Object[] NOTHING = {};

    private static final String CONSTRUCTOR = "the constructor";

    private ProtocolCall() {}

    /**
     * Makes the call of an event.
     *
     * @param type what all actions are
     * @throws ProtocolCrash if the protocol throws, or returns null or a list that holds something else
     */
    static Object[] actionsOf(Life life, MemberEvent event, Class<?> type) {
        Object[] actions;
        try {
            List<?> returned = event.call();
            actions = returned == null ? null : returned.toArray(NOTHING);
        } catch (Throwable thrown) {
            throw crash(life.node(), event.text(), thrown);
        }
        requireAll(type, life.node(), event, actions);
        return actions;
    }

    /**
     * Makes the protocol of a member.
     *
     * @throws ProtocolCrash if its constructor throws, or the adapter returns null
     */
    static Object create(ProtocolAdapter<Object> adapter, Node node, RandomGenerator random, InstantSource clock) {
        Object protocol;
        try {
            protocol = adapter.create(node.name(), node.address(), random, clock);
        } catch (Throwable thrown) {
            throw crash(node, CONSTRUCTOR, thrown);
        }
        if (protocol == null) {
            throw ProtocolCrash.returned(node.name(), CONSTRUCTOR, "null");
        }
        return protocol;
    }

    private static void requireAll(Class<?> type, Node node, MemberEvent event, Object[] actions) {
        if (actions == null) {
            throw ProtocolCrash.returned(node.name(), event.text(), "null");
        }
        for (Object action : actions) {
            // Messages are most of them. A JVM remembers one interface of each class, and is slow to ask for two by
            // turns.
            if (!(action instanceof Outgoing) && !type.isInstance(action)) {
                String what = action == null ? "null" : "a " + action.getClass().getName();
                throw ProtocolCrash.returned(node.name(), event.text(), "a list that holds " + what);
            }
        }
    }

    /** The crash to throw; what is the JVM's own business, and not the protocol's, is thrown as it is. */
    private static ProtocolCrash crash(Node node, String call, Throwable thrown) {
        if (thrown instanceof VirtualMachineError error && !(thrown instanceof StackOverflowError)) {
            throw error;
        }
        return new ProtocolCrash(node.name(), call, thrown);
    }
}
