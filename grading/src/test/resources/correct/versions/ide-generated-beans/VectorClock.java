package gossipkit.exercise.versions;

import gossipkit.versions.Context;
import java.io.Serial;
import java.io.Serializable;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;

public class VectorClock implements Cloneable, Serializable {
	@Serial
	private static final long serialVersionUID = -4127730921846650213L;
	private TreeMap<String, Long> entries = new TreeMap<>();

	public long get(String id) { return entries.getOrDefault(id, 0L); }
	public void increment(String id) { entries.put(id, get(id) + 1); }
	public Context toContext() { return new Context(entries); }

	public VectorClock absorb(Context c) {
		c.vector().forEach((k, v) -> entries.merge(k, v, Math::max));
		return this;
	}

	@Override
	public VectorClock clone() {
		try {
			VectorClock clone = (VectorClock) super.clone();
			clone.entries = new TreeMap<>(entries);
			return clone;
		} catch (CloneNotSupportedException e) {
			throw new AssertionError();
		}
	}

	@Override
	public int hashCode() {
		final int prime = 31;
		int result = 1;
		result = prime * result + ((entries == null) ? 0 : entries.hashCode());
		return result;
	}

	@Override
	public boolean equals(Object obj) {
		if (this == obj) return true;
		if (obj == null) return false;
		if (getClass() != obj.getClass()) return false;
		return Objects.equals(entries, ((VectorClock) obj).entries);
	}

	@Override
	public String toString() {
		return new StringJoiner(", ", VectorClock.class.getSimpleName() + "[", "]").add("entries=" + entries).toString();
	}
}
