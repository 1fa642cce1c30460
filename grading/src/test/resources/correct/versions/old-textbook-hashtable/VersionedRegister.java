package gossipkit.exercise.versions;

import gossipkit.net.*;
import gossipkit.versions.*;
import java.util.*;

@SuppressWarnings({"rawtypes", "unchecked"})
public class VersionedRegister extends Object implements Register, Constants
{
    private String m_strId;
    private Hashtable m_known = new Hashtable();
    private Hashtable m_values = new Hashtable();

    public VersionedRegister(String strId) { m_strId = new String(strId); }

    private long lookup(String strId)
    {
        Long l = (Long) m_known.get(strId);
        return (l == null ? NONE : l).longValue();
    }

    private void learn(Context ctx)
    {
        for (Iterator it = ctx.vector().keySet().iterator(); it.hasNext();) {
            String s = (String) it.next();
            if (ctx.upTo(s) > lookup(s)) m_known.put(s, Long.valueOf(ctx.upTo(s)));
        }
    }

    private void sweep(Context ctx, Map keep)
    {
        Stack dead = new Stack();
        for (Enumeration e = m_values.keys(); e.hasMoreElements();) {
            Dot d = (Dot) e.nextElement();
            if (d.number() <= ctx.upTo(d.replica()) && !keep.containsKey(d)) dead.push(d);
        }
        while (!dead.empty()) m_values.remove(dead.pop());
    }

    public Order compare(Context left, Context right)
    {
        Vector v = new Vector(left.vector().keySet());
        v.addAll(right.vector().keySet());
        int n = 0;
        for (int i = 0; i < v.size(); i++) {
            String s = (String) v.elementAt(i);
            if (left.upTo(s) < right.upTo(s)) n |= 1;
            if (left.upTo(s) > right.upTo(s)) n |= 2;
        }
        return Order.valueOf(NAMES[n]);
    }

    public synchronized Read read() { return new Read(Collections.list(m_values.elements()), new Context(m_known)); }
    public synchronized RegisterState state() { return new RegisterState(new Context(m_known), m_values); }

    public synchronized Context write(Context seen, Bytes value)
    {
        if (null == value) throw new NullPointerException(new StringBuffer("value").append(MSG_NULL).toString());
        Context ret = delete(seen);
        m_values.put(new Dot(m_strId, lookup(m_strId)), value);
        return ret;
    }

    public synchronized Context delete(Context seen)
    {
        learn(seen);
        sweep(seen, Collections.EMPTY_MAP);
        long n = lookup(m_strId) + 1;
        m_known.put(m_strId, Long.valueOf(n));
        Hashtable ret = new Hashtable(seen.vector());
        if (seen.upTo(m_strId) + 1 == n) ret.put(m_strId, Long.valueOf(n));
        return new Context(ret);
    }

    public synchronized void merge(RegisterState other)
    {
        sweep(other.context(), other.values());
        for (Iterator it = other.values().keySet().iterator(); it.hasNext();) {
            Dot d = (Dot) it.next();
            if (d.number() > lookup(d.replica())) m_values.put(d, other.values().get(d));
        }
        learn(other.context());
    }
}
