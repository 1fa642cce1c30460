package gossipkit.tests.protocol;

import gossipkit.net.Address;
import gossipkit.net.Outgoing;
import gossipkit.sim.Cluster;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/** Which members of a test group are scripted by the check (played), lie, or have a wrong clock. Numbered from 1. */
public final class Roles {

    private final Set<Address> played = new HashSet<>();
    private final Map<Address, Liar> liars = new HashMap<>();
    private final Map<Address, Duration> clockOffsets = new HashMap<>();

    private Roles() {}

    /** All members are honest, and their clocks agree. The other methods change this object, and return it. */
    public static Roles honest() {
        return new Roles();
    }

    /** Marks members as scripted: they run no code, and send only what the check sends in their name. */
    public Roles played(int... nodes) {
        for (int node : nodes) {
            played.add(Cluster.addressOf(node));
        }
        return this;
    }

    /** That member runs the protocol, but the liar changes what it sends. */
    public Roles lying(int node, Liar liar) {
        liars.merge(Cluster.addressOf(node), liar, Liar::andThen);
        return this;
    }

    /** Sets the member's clock ahead by {@code offset}; behind, if it is negative. */
    public Roles clockAhead(int node, Duration offset) {
        clockOffsets.put(Cluster.addressOf(node), offset);
        return this;
    }

    /** Whether that member is neither played nor a liar. */
    public boolean isHonest(int node) {
        return !isPlayed(node) && !liars.containsKey(Cluster.addressOf(node));
    }

    boolean isPlayed(int node) {
        return played.contains(Cluster.addressOf(node));
    }

    /** Returns a copy of the protocol whose members have these roles. A simulation can run it too. */
    public <P> Protocol<P> applyTo(Protocol<P> protocol) {
        return protocol.withMaker((self, random, clock) -> make(protocol, self, random, clockAt(self, clock)));
    }

    <P> P make(Protocol<P> protocol, Address self, RandomGenerator random, InstantSource ownClock) {
        if (played.contains(self)) {
            return scriptedMember(protocol.type());
        }
        P member = protocol.maker().make(self, random, ownClock);
        return liars.containsKey(self) ? lyingMember(protocol.type(), member, liars.get(self)) : member;
    }

    InstantSource clockAt(Address member, InstantSource common) {
        return clockOffsets.containsKey(member) ? InstantSource.offset(common, clockOffsets.get(member)) : common;
    }

    private static <P> P scriptedMember(Class<P> type) {
        Object identity = new Object();
        return proxy(type, (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(identity);
            }
            if (method.getReturnType() != List.class && method.getReturnType() != void.class) {
                throw new IllegalStateException("a played member has no " + method.getName() + "()");
            }
            return List.of();
        });
    }

    private static <P> P lyingMember(Class<P> type, P member, Liar liar) {
        return proxy(type, (proxy, method, arguments) -> {
            Object result = ReflectionSupport.invokeMethod(method, member, arguments);
            return result instanceof List<?> actions ? withSendsReplaced(actions, liar) : result;
        });
    }

    private static List<Object> withSendsReplaced(List<?> actions, Liar liar) {
        return actions.stream()
                .<Object>flatMap(
                        action -> action instanceof Outgoing send ? liar.instead(send).stream() : Stream.of(action))
                .toList();
    }

    private static <P> P proxy(Class<P> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
