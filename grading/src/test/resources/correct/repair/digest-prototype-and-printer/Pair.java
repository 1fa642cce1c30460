package gossipkit.exercise.repair;

import java.util.Objects;

class Pair<A extends Comparable<A>, B> implements Comparable<Pair<A, B>> {
	public final A first;
	public final B second;

	Pair(A first, B second) { this.first = first; this.second = second; }
	@Override public int compareTo(Pair<A, B> o) { return first.compareTo(o.first); }
	@Override public boolean equals(Object o) { return o instanceof Pair<?, ?> p && first.equals(p.first) && Objects.equals(second, p.second); }
	@Override public int hashCode() { return Objects.hash(first, second); }
}
