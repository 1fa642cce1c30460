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
import java.util.Map;
import java.util.Objects;

public class VersionedRegister implements Register {
	private final String replica;
	private VectorClock clock = new VectorClock();
	private final Map<Dot, Bytes> siblings = new HashMap<>();

	public VersionedRegister(String replica) {
		super();
		this.replica = Objects.requireNonNull(replica);
	}

	public String getReplica() { return replica; }
	public VectorClock getClock() { return clock; }
	public void setClock(VectorClock clock) { this.clock = clock; }

	@Override
	public Order compare(Context left, Context right) {
		// TODO Auto-generated method stub
		VectorClock both = new VectorClock().absorb(left).absorb(right);
		if (left.equals(right)) return Order.EQUAL;
		if (both.equals(new VectorClock().absorb(left))) return Order.AFTER;
		return both.equals(new VectorClock().absorb(right)) ? Order.BEFORE : Order.CONCURRENT;
	}

	@Override
	public Read read() { return new Read(new ArrayList<>(siblings.values()), clock.toContext()); }

	@Override
	public Context write(Context seen, Bytes value) {
		Objects.requireNonNull(value);
		Context result = delete(seen);
		siblings.put(new Dot(replica, clock.get(replica)), value);
		return result;
	}

	@Override
	public Context delete(Context seen) {
		setClock(clock.clone().absorb(seen));
		siblings.keySet().removeIf(d -> d.number() <= seen.upTo(d.replica()));
		VectorClock answer = new VectorClock().absorb(seen);
		if (answer.get(replica) == clock.get(replica)) answer.increment(replica);
		clock.increment(replica);
		return answer.toContext();
	}

	@Override
	public RegisterState state() { return new RegisterState(clock.toContext(), siblings); }

	@Override
	public void merge(RegisterState other) {
		Context theirs = other.context();
		siblings.keySet().removeIf(d -> d.number() <= theirs.upTo(d.replica()) && other.values().get(d) == null);
		for (Map.Entry<Dot, Bytes> e : other.values().entrySet())
			if (e.getKey().number() > clock.get(e.getKey().replica())) siblings.put(e.getKey(), e.getValue());
		clock.absorb(theirs);
	}

	@Override
	public String toString() { return getClass().getSimpleName() + " [replica=" + replica + ", clock=" + clock + "]"; } //$NON-NLS-1$
}
