package gossipkit.exercise.sets;

import gossipkit.sets.*;
import java.io.*;
import java.math.*;
import java.util.*;

public final class ReplicatedSet implements SetReplica {
    static final int MAXN = 10_005;
    static final BigInteger Z = BigInteger.ZERO, ONE = BigInteger.ONE;
    static final Map<String, Long> E = new HashMap<>(); // stays empty
    final String me;
    Map<String, BigInteger> s = new TreeMap<>();
    Map<Dot, String> a = new TreeMap<>();
    Map<String, Long> p = new TreeMap<>(), q = new TreeMap<>();

    public ReplicatedSet(String id) { me = Objects.requireNonNull(id); }

    static void set(Map<String, BigInteger> m, Dot d) { m.merge(d.replica(), ONE.shiftLeft((int) d.number() - 1), BigInteger::or); }

    static SetState mk(Map<Dot, String> a, Map<String, BigInteger> s, Map<String, Long> p, Map<String, Long> q) {
        var c = new HashMap<String, Long>();
        var cl = new HashSet<Dot>();
        s.forEach((r, b) -> {
            int k = b.not().getLowestSetBit();
            if (k > 0) c.put(r, k + 0L);
            for (int i = k; i < b.bitLength(); i++) if (b.testBit(i)) cl.add(new Dot(r, i + 1));
        });
        return new SetState(a, c, cl, p, q);
    }

    Map<String, BigInteger> rm(String e) {
        e.length();
        var m = new TreeMap<String, BigInteger>();
        a.forEach((d, x) -> { if (x.equals(e)) set(m, d); });
        a.values().removeAll(Collections.singleton(e));
        return m;
    }

    public SetState add(String e) {
        var m = rm(e);
        var d = new Dot(me, s.getOrDefault(me, Z).bitLength() + 1);
        set(m, d); set(s, d); a.put(d, e);
        return mk(Map.of(d, e), m, E, E);
    }

    public SetState remove(String e) { return mk(Map.of(), rm(e), E, E); }
    public SetState increment() { return mk(Map.of(), Map.of(), Map.of(me, p.merge(me, 1L, Long::sum)), E); }
    public SetState decrement() { return mk(Map.of(), Map.of(), E, Map.of(me, q.merge(me, 1L, Long::sum))); }
    public long counter() { long r = 0; for (long x : p.values()) r += x; for (long x : q.values()) r -= x; return r; }
    public Set<String> elements() { return new TreeSet<>(a.values()); }
    public SetState state() { return mk(a, s, p, q); }

    public boolean merge(SetState o) {
        var b = state();
        o.alive().forEach((d, e) -> { if (!b.seen(d)) a.put(d, e); });
        a.keySet().removeIf(d -> o.seen(d) && !o.alive().containsKey(d));
        o.clock().forEach((r, n) -> s.merge(r, BigInteger.TWO.pow(n.intValue()).subtract(ONE), BigInteger::or));
        for (var d : o.cloud()) set(s, d);
        o.increments().forEach((r, n) -> p.merge(r, n, Math::max));
        o.decrements().forEach((r, n) -> q.merge(r, n, Math::max));
        return !b.equals(state());
    }

    public static void main(String[] z) throws IOException {
        var in = new BufferedReader(new InputStreamReader(System.in));
        var r = new ReplicatedSet("a");
        for (var st = new StringTokenizer(in.readLine()); st.hasMoreTokens(); ) System.out.println(r.add(st.nextToken()));
    }
}
