package gossipkit.tests.protocol;

import gossipkit.net.Address;
import gossipkit.sim.ProtocolAdapter;
import gossipkit.sim.Turn;
import gossipkit.tests.TracedRun;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;

/**
 * Tells the harness how to create and call a lab's members, and how to describe their messages. Start with {@link #of};
 * each {@code with} method returns a copy with one component replaced.
 *
 * @param <P> the interface of a member
 * @param actionType the type of all actions
 * @param timers handles the timer with that name
 * @param ticks given a member and its number, the calls (turns) that a simulated cluster makes on it regularly
 * @param settings the members' settings, for the header of a diagram
 * @param words how a diagram shows messages, and what members tell their applications
 */
public record Protocol<P>(
        Class<P> type,
        Class<?> actionType,
        Maker<P> maker,
        Receiver<P> receiver,
        BiFunction<P, String, List<?>> timers,
        BiFunction<P, Integer, List<Turn>> ticks,
        String settings,
        TracedRun.Words words)
        implements ProtocolAdapter<P> {

    @FunctionalInterface
    public interface Maker<P> {

        /** The member may use no other source of randomness and no other clock. {@code self} is its address. */
        P make(Address self, RandomGenerator random, InstantSource clock);
    }

    /** Hands a message to a member, and returns its actions. */
    @FunctionalInterface
    public interface Receiver<P> {

        /** @param message of the lab's message type */
        List<?> receive(P member, Address from, Object message);
    }

    /** A protocol without timers and ticks, with default settings. A diagram shows each message's {@code toString}. */
    public static <P> Protocol<P> of(Class<P> type, Class<?> actionType, Maker<P> maker, Receiver<P> receiver) {
        return new Protocol<>(
                type,
                actionType,
                maker,
                receiver,
                (member, name) -> {
                    throw new IllegalStateException("this protocol has no timers, but a member asked for " + name);
                },
                (member, node) -> List.of(),
                "default settings",
                new TracedRun.Words() {});
    }

    public Protocol<P> withMaker(Maker<P> value) {
        return new Protocol<>(type, actionType, value, receiver, timers, ticks, settings, words);
    }

    public Protocol<P> withTimers(BiFunction<P, String, List<?>> value) {
        return new Protocol<>(type, actionType, maker, receiver, value, ticks, settings, words);
    }

    public Protocol<P> withTicks(BiFunction<P, Integer, List<Turn>> value) {
        return new Protocol<>(type, actionType, maker, receiver, timers, value, settings, words);
    }

    public Protocol<P> withSettings(String value) {
        return new Protocol<>(type, actionType, maker, receiver, timers, ticks, value, words);
    }

    public Protocol<P> withWords(TracedRun.Words value) {
        return new Protocol<>(type, actionType, maker, receiver, timers, ticks, settings, value);
    }

    @Override
    public P create(String name, Address address, RandomGenerator random, InstantSource clock) {
        return maker.make(address, random, clock);
    }

    @Override
    public List<?> handleMessage(P member, Address from, Object message) {
        return receiver.receive(member, from, message);
    }

    @Override
    public List<?> handleTimer(P member, String name) {
        return timers.apply(member, name);
    }

    @Override
    public List<Turn> turns(P member, int number) {
        return ticks.apply(member, number);
    }
}
