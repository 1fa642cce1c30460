package gossipkit.exercise.versions;

import gossipkit.net.Bytes;
import gossipkit.versions.Context;
import gossipkit.versions.Dot;
import gossipkit.versions.Order;
import gossipkit.versions.Read;
import gossipkit.versions.Register;
import gossipkit.versions.RegisterState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The slowest class that a learner is likely to write. It keeps two lists, searches them from the beginning, and builds
 * its context anew whenever it needs it.
 */
public final class VersionedRegister implements Register {

    private final String id;
    private final List<Dot> lastEvents = new ArrayList<>();
    private List<Version> versions = new ArrayList<>();

    private record Version(Dot write, Bytes value) {}

    public VersionedRegister(String id) {
        this.id = Objects.requireNonNull(id);
    }

    @Override
    public Order compare(Context left, Context right) {
        boolean leftHasMore = hasMore(left, right);
        if (hasMore(right, left)) {
            return leftHasMore ? Order.CONCURRENT : Order.BEFORE;
        }
        return leftHasMore ? Order.AFTER : Order.EQUAL;
    }

    private static boolean hasMore(Context one, Context other) {
        boolean more = false;
        for (String replica : one.vector().keySet()) {
            more |= one.upTo(replica) > other.upTo(replica);
        }
        return more;
    }

    @Override
    public Read read() {
        return new Read(versions.stream().map(Version::value).toList(), known());
    }

    @Override
    public RegisterState state() {
        Map<Dot, Bytes> values = new HashMap<>();
        for (Version version : versions) {
            values.put(version.write(), version.value());
        }
        return new RegisterState(known(), values);
    }

    @Override
    public Context write(Context seen, Bytes value) {
        Objects.requireNonNull(value);
        Context answer = delete(seen);
        versions.add(new Version(new Dot(id, upTo(id)), value));
        return answer;
    }

    @Override
    public Context delete(Context seen) {
        learn(seen);
        versions.removeIf(version -> covers(seen, version.write()));
        long number = upTo(id) + 1;
        learn(new Context(Map.of(id, number)));
        Map<String, Long> answer = new HashMap<>(seen.vector());
        if (seen.upTo(id) + 1 == number) {
            answer.put(id, number);
        }
        return new Context(answer);
    }

    @Override
    public void merge(RegisterState other) {
        List<Dot> theirs = new ArrayList<>(other.values().keySet());
        List<Version> living = new ArrayList<>();
        for (Version version : versions) {
            if (theirs.contains(version.write()) || !covers(other.context(), version.write())) {
                living.add(version);
            }
        }
        for (Dot write : theirs) {
            if (write.number() > upTo(write.replica())) {
                living.add(new Version(write, other.values().get(write)));
            }
        }
        versions = living;
        learn(other.context());
    }

    private static boolean covers(Context events, Dot event) {
        return event.number() <= events.upTo(event.replica());
    }

    private void learn(Context events) {
        for (String replica : events.vector().keySet()) {
            long before = upTo(replica);
            if (events.upTo(replica) > before) {
                lastEvents.removeIf(last -> last.replica().equals(replica));
                lastEvents.add(new Dot(replica, events.upTo(replica)));
            }
        }
    }

    private long upTo(String replica) {
        for (Dot last : lastEvents) {
            if (last.replica().equals(replica)) {
                return last.number();
            }
        }
        return 0;
    }

    private Context known() {
        Map<String, Long> vector = new HashMap<>();
        for (Dot last : lastEvents) {
            vector.put(last.replica(), last.number());
        }
        return new Context(vector);
    }
}
