package gossipkit.exercise.versions;

import gossipkit.net.*;
import gossipkit.versions.*;
import java.util.*;

public final class VersionedRegister implements Register {
    /* index: bit 0 = left has more, bit 1 = right has more */
    private static final Order[] TABLE = { Order.EQUAL, Order.AFTER, Order.BEFORE, Order.CONCURRENT };
    private static final int INIT_CAP = 1 << 2;
    private final String me;
    private String[] ids = new String[INIT_CAP];
    private long[] top = new long[INIT_CAP];
    private Dot[] dot = new Dot[INIT_CAP];
    private Bytes[] val = new Bytes[INIT_CAP];
    private int n_ids, n_val;

    public VersionedRegister(String replica) { replica.getClass(); /* null check */ me = replica; }

    private int slot(String id) {
        for (int i = 0; i < n_ids; ++i) if (ids[i].compareTo(id) == 0) return i;
        if (n_ids == ids.length) { ids = Arrays.copyOf(ids, n_ids << 1); top = Arrays.copyOf(top, n_ids << 1); }
        ids[n_ids] = id;
        return n_ids++;
    }

    private long top_of(String id) { int s = slot(id); return top[s]; }

    private void raise(Context c) {
        for (String id : c.vector().keySet().toArray(new String[0])) { int s = slot(id); top[s] = Math.max(top[s], c.upTo(id)); }
    }

    private void push(Dot d, Bytes v) {
        if (n_val == dot.length) { dot = Arrays.copyOf(dot, n_val * 2); val = Arrays.copyOf(val, n_val * 2); }
        dot[n_val] = d; val[n_val++] = v;
    }

    private void drop(int i) {
        System.arraycopy(dot, i + 1, dot, i, n_val - i - 1);
        System.arraycopy(val, i + 1, val, i, n_val - i - 1);
        dot[--n_val] = null; val[n_val] = null;
    }

    private Context ctx() {
        Map<String, Long> m = new TreeMap<>();
        for (int i = 0; i < n_ids; ++i) if (top[i] != 0L) m.put(ids[i], top[i]);
        return new Context(m);
    }

    public Order compare(Context a, Context b) {
        int f = 0x0;
        for (String k : a.vector().keySet()) f |= a.upTo(k) > b.upTo(k) ? 0b01 : 0;
        for (String k : b.vector().keySet()) f |= b.upTo(k) > a.upTo(k) ? 0b10 : 0;
        return TABLE[f];
    }

    public Read read() { return new Read(Arrays.asList(Arrays.copyOfRange(val, 0, n_val)), ctx()); }

    public Context write(Context seen, Bytes v) {
        v.getClass();
        Context r = delete(seen);
        push(new Dot(me, top_of(me)), v);
        return r;
    }

    public Context delete(Context seen) {
        raise(seen);
        for (int i = n_val; i-- > 0; ) if (dot[i].number() <= seen.upTo(dot[i].replica())) drop(i);
        int s = slot(me);
        if (top[s]++ != seen.upTo(me)) return seen;
        Map<String, Long> m = new TreeMap<>(seen.vector());
        m.put(me, top[s]);
        return new Context(m);
    }

    public RegisterState state() {
        Map<Dot, Bytes> m = new TreeMap<>();
        for (int i = 0; i < n_val; ++i) m.put(dot[i], val[i]);
        return new RegisterState(ctx(), m);
    }

    public void merge(RegisterState o) {
        Context c = o.context();
        for (int i = n_val; i-- > 0; ) if (dot[i].number() <= c.upTo(dot[i].replica()) && !o.values().containsKey(dot[i])) drop(i);
        for (Dot d : o.values().keySet()) if (d.number() > top_of(d.replica())) push(d, o.values().get(d));
        raise(c);
    }
}
