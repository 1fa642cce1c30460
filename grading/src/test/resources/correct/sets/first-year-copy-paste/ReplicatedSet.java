package gossipkit.exercise.sets;

import gossipkit.sets.*;
import java.util.*;

public class ReplicatedSet implements SetReplica {
    private String id;
    private HashMap<Dot, String> alive = new HashMap<>();
    private HashSet<Dot> seen = new HashSet<>();
    private HashMap<String, Long> inc = new HashMap<>(), dec = new HashMap<>();

    public ReplicatedSet(String id) {
        this.id = Objects.requireNonNull(id, "id");
    }

    public SetState increment() {
        if (inc.containsKey(id)) inc.put(id, inc.get(id) + 1); else inc.put(id, (long) 1);
        return new SetState(new HashMap<>(), new HashMap<>(), new HashSet<>(), Map.of(id, inc.get(id)), new HashMap<>());
    }

    public SetState decrement() {
        if (dec.containsKey(id)) dec.put(id, dec.get(id) + 1); else dec.put(id, (long) 1);
        return new SetState(new HashMap<>(), new HashMap<>(), new HashSet<>(), new HashMap<>(), Map.of(id, dec.get(id)));
    }

    public long counter() {
        long total = 0;
        for (Long x : inc.values()) total = total + x;
        for (Long x : dec.values()) total = total - x;
        return total;
    }

    public Set<String> elements() { return new HashSet<>(alive.values()); }

    private HashSet<Dot> kill(String element) {
        if (element == null) {
            System.err.println("ERROR: element is null");
            throw new NullPointerException();
        }
        HashSet<Dot> toRemove = new HashSet<>();
        for (Dot d : alive.keySet()) if (alive.get(d).equals(element)) toRemove.add(d);
        for (Dot d : toRemove) alive.remove(d);
        return toRemove;
    }

    public SetState add(String element) {
        HashSet<Dot> changed = kill(element);
        long max = 0;
        for (Dot d : seen) if (d.replica().equals(id) && d.number() > max) max = d.number();
        Dot dot = new Dot(id, max + 1);
        seen.add(dot);
        changed.add(dot);
        alive.put(dot, element);
        return make(Map.of(dot, element), changed, Map.of(), Map.of());
    }

    public SetState remove(String element) { return make(Map.of(), kill(element), Map.of(), Map.of()); }
    public SetState state() { return make(alive, seen, inc, dec); }

    // makes the normal form (took me forever)
    private SetState make(Map<Dot, String> a, Set<Dot> dots, Map<String, Long> i, Map<String, Long> d) {
        ArrayList<Dot> list = new ArrayList<>(dots);
        Collections.sort(list);
        HashMap<String, Long> clock = new HashMap<>();
        HashSet<Dot> cloud = new HashSet<>();
        for (Dot x : list) {
            if (x.number() == clock.getOrDefault(x.replica(), 0L) + 1) clock.put(x.replica(), x.number());
            else cloud.add(x);
        }
        return new SetState(a, clock, cloud, i, d);
    }

    public boolean merge(SetState other) {
        SetState before = state();
        for (Dot d : other.alive().keySet()) if (!seen.contains(d)) alive.put(d, other.alive().get(d));
        for (Dot d : new ArrayList<>(alive.keySet())) if (other.seen(d) && !other.alive().containsKey(d)) alive.remove(d);
        for (String r : other.clock().keySet()) for (int n = 1; n <= other.clock().get(r); n++) seen.add(new Dot(r, n));
        seen.addAll(other.cloud());
        for (String r : other.increments().keySet()) inc.put(r, Math.max(inc.getOrDefault(r, 0L), other.increments().get(r)));
        for (String r : other.decrements().keySet()) dec.put(r, Math.max(dec.getOrDefault(r, 0L), other.decrements().get(r)));
        return !before.equals(state());
    }

    public void printAll() {
        System.out.println("=".repeat(30));
        alive.entrySet().forEach(System.out::println);
        System.out.println(Arrays.toString(seen.toArray()));
    }
}
