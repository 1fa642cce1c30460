package gossipkit.exercise.versions;

import gossipkit.net.*;
import gossipkit.versions.*;
import java.util.*;

public class VersionedRegister implements Register {
    static boolean DEBUG = false;
    String replica;
    HashMap<String, Long> known = new HashMap<String, Long>();
    ArrayList<Dot> dots = new ArrayList<Dot>();
    ArrayList<Bytes> vals = new ArrayList<Bytes>();

    public VersionedRegister(String replica) {
        if (replica == null) throw new NullPointerException("replica is null!!");
        this.replica = replica;
    }

    public Order compare(Context left, Context right) {
        if (left == null || right == null) throw new NullPointerException();
        boolean l = false, r = false;
        for (String k : left.vector().keySet()) if (left.upTo(k) > right.upTo(k)) l = true;
        for (String k : right.vector().keySet()) if (right.upTo(k) > left.upTo(k)) r = true;
        if (l == true && r == true) return Order.CONCURRENT;
        else if (l == true) return Order.AFTER;
        else if (r == true) return Order.BEFORE;
        return Order.EQUAL;
    }

    public Read read() { return new Read(vals, new Context(known)); }

    long get(String k) { return known.get(k) == null ? 0 : known.get(k).longValue(); }

    void learn(Context c) {
        for (String k : c.vector().keySet()) if (c.upTo(k) > get(k)) known.put(k, new Long(c.upTo(k)));
    }

    public Context write(Context seen, Bytes value) {
        if (value == null) throw new NullPointerException();
        Context c = delete(seen);
        dots.add(new Dot(replica, get(replica)));
        vals.add(value);
        if (DEBUG) System.out.println("WRITE " + value + " -> " + dots);
        return c;
    }

    @SuppressWarnings("unchecked")
    public Context delete(Context seen) {
        learn(seen);
        for (int i = dots.size() - 1; i >= 0; i--) {
            if (dots.get(i).number() <= seen.upTo(dots.get(i).replica())) { dots.remove(i); vals.remove(i); }
        }
        long n = get(replica) + 1;
        known.put(replica, n);
        HashMap<String, Long> ans = new HashMap<>(seen.vector());
        if (seen.upTo(replica) == n - 1) ans.put(replica, n);
        // System.out.println("here2");
        return new Context((HashMap<String, Long>) ans.clone());
    }

    public RegisterState state() {
        HashMap<Dot, Bytes> m = new HashMap<>();
        for (int i = 0; i < dots.size(); i++) m.put(dots.get(i), vals.get(i));
        return new RegisterState(new Context(known), m);
    }

    public void merge(RegisterState other) {
        Context c = other.context();
        for (int i = dots.size() - 1; i >= 0; i--) {
            Dot d = dots.get(i);
            if (d.number() <= c.upTo(d.replica()) && !other.values().containsKey(d)) { dots.remove(i); vals.remove(i); }
        }
        for (Dot d : other.values().keySet()) {
            if (d.number() > get(d.replica())) { dots.add(d); vals.add(other.values().get(d)); }
        }
        learn(c);
    }

    public static void main(String[] args) {
        Scanner sc = new Scanner(System.in);
        VersionedRegister r = new VersionedRegister("a");
        System.out.print("Enter value: ");
        while (sc.hasNextLine()) {
            r.write(r.read().context(), Bytes.utf8(sc.nextLine().trim()));
            System.out.printf("now %s%n", r.read());
        }
        sc.close();
        System.exit(0);
    }
}
