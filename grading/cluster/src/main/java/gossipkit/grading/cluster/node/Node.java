package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.Tags;
import gossipkit.grading.core.result.Failure;
import gossipkit.net.Address;
import gossipkit.sim.ProtocolFactory;
import gossipkit.sim.Trace;
import gossipkit.sim.TraceEvent.Called;
import gossipkit.swim.Member;
import gossipkit.swim.MembershipProtocol;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * The host of one member in a real cluster. It has one thread for the protocol; sockets have others, and hand over what
 * comes in.
 */
public final class Node implements AutoCloseable {

    /** Who was declared dead by mistake may never hear of it from Acks: every so often, somebody is asked for all. */
    private static final Duration SYNC = Duration.ofSeconds(30);

    /** Whoever is alone tries its seeds more often. */
    private static final Duration REJOIN = Duration.ofSeconds(5);

    /** For farewells, which others have to pass on. */
    private static final long FAREWELL_MILLIS = 1_000;

    private final NodeSettings settings;
    private final Loop loop;
    private final MemberHost host;
    private final RandomGenerator random = new SplittableRandom();
    private volatile boolean left;
    private long rounds;

    /** Hears what happens, on the thread of the protocol. */
    public interface Listener {

        /** A member believes something else. */
        void changed(Change change);

        /** The user should know this. */
        void told(String message);

        /** The protocol threw or hung, and will not be called again. */
        void failed(Failure why);

        /** The node itself broke down, through no fault of the protocol. */
        void broken(Throwable why);
    }

    /** @throws IOException if its port cannot be had */
    public Node(NodeSettings settings, Listener listener) throws IOException {
        this.settings = settings;
        loop = new Loop(listener::broken);
        host = new MemberHost(settings, listener, loop);
    }

    /** Makes the member, and lets it join. */
    public void start(ProtocolFactory factory) {
        loop.execute(() -> {
            host.make(() ->
                    factory.create(settings.name(), settings.address(), settings.protocol(), random, steadyClock()));
            settings.tags().forEach(this::announce);
            join();
            host.network().start();
            loop.every(settings.protocol().probeInterval(), () -> host.act("tick()", MembershipProtocol::tick));
            loop.every(REJOIN, this::synchronise);
        });
    }

    /** The computer's clock may be set; this one only goes on. */
    private static InstantSource steadyClock() {
        Instant start = Instant.now();
        long startNanos = System.nanoTime();
        return () -> start.plusNanos(System.nanoTime() - startNanos);
    }

    private void synchronise() {
        if (left) {
            return;
        }
        if (host.view().others().isEmpty()) {
            join();
        } else if (++rounds % SYNC.dividedBy(REJOIN) == 0) {
            List<Member> others = host.view().others();
            Address other = others.get(random.nextInt(others.size())).address();
            host.act("bootstrap(" + other + ")", member -> member.bootstrap(List.of(other)));
            host.forget();
        }
    }

    private void join() {
        if (!settings.seeds().isEmpty()) {
            host.act("bootstrap(" + settings.seeds() + ")", member -> member.bootstrap(settings.seeds()));
        }
    }

    private void announce(String key, String value) {
        host.act("updateMetadata(" + key + ", " + value + ")", member -> member.updateMetadata(key, value));
    }

    /**
     * Changes what this member says about itself.
     *
     * @throws IllegalArgumentException if that is more than fits into a message
     */
    public void tag(String key, String value) {
        Map<String, String> tags = new HashMap<>(
                host.view().member(settings.name()).map(Member::metadata).orElse(Map.of()));
        tags.put(key, value);
        requireFit(tags);
        loop.execute(() -> announce(key, value));
    }

    /** @throws IllegalArgumentException if that is more than fits into a message */
    public static void requireFit(Map<String, String> tags) {
        int bytes = Tags.bytes(tags).size();
        if (bytes > Tags.BYTES_MAX) {
            throw new IllegalArgumentException("the tags take " + bytes + " bytes: at most " + Tags.BYTES_MAX);
        }
    }

    /** Until that is changed, this node has no connection to those others. */
    public void cut(Set<Address> others) {
        host.network().cut(others);
    }

    /** Says goodbye, and stays until that has gone round. It is said again in between, since datagrams get lost. */
    public void leave() throws InterruptedException {
        loop.ask(this::sayGoodbye);
        Thread.sleep(FAREWELL_MILLIS / 2);
        loop.execute(host::announceFarewell);
        Thread.sleep(FAREWELL_MILLIS / 2);
    }

    private Optional<Void> sayGoodbye() {
        if (!left) {
            left = true;
            host.announceFarewell();
            host.act(Called.LEAVE, MembershipProtocol::leave);
        }
        return Optional.empty();
    }

    /** What this node believes at the moment. */
    public View view() {
        return host.view();
    }

    /** Why the protocol is not called any more. */
    public Optional<Failure> failure() {
        return host.protocol().failure();
    }

    /** Whether this member has left. */
    public boolean hasLeft() {
        return left;
    }

    public Traffic.Counts counts() {
        return host.traffic().counts();
    }

    public NodeSettings settings() {
        return settings;
    }

    /** All that happened, as far as it is still known. */
    public Trace trace() {
        return host.trace().end();
    }

    @Override
    public void close() {
        loop.close();
        host.network().close();
    }
}
