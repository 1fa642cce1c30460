package gossipkit.exercise.versions;

import gossipkit.net.Bytes;
import gossipkit.versions.Context;
import gossipkit.versions.Dot;
import gossipkit.versions.Order;
import gossipkit.versions.Read;
import gossipkit.versions.Register;
import gossipkit.versions.RegisterState;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

public final class VersionedRegister implements Register {
    // keys look like "3@a" (Zähler@Replikat)
    private static final Pattern KEY = Pattern.compile("(\\d+)@(.*)", Pattern.DOTALL);
    private final String replica;
    private final Map<String, String> werte = new HashMap<>();
    private final Map<String, Long> zähler = new HashMap<>();

    public VersionedRegister(String replica) { this.replica = replica.toString(); }

    static String key(Dot d) { return String.join("@", String.valueOf(d.number()), d.replica()); }

    static Dot dot(String key) {
        Matcher m = KEY.matcher(key);
        if (!m.matches()) throw new IllegalStateException("bad key " + key);
        return new Dot(m.group(2), Long.parseLong(m.group(1)));
    }

    static boolean covers(Context c, String key) {
        String[] parts = key.split("@", 2);
        return Long.valueOf(parts[0]) <= c.upTo(parts[1]);
    }

    public Order compare(Context left, Context right) {
        StringBuilder signs = new StringBuilder();
        for (String id : left.vector().keySet()) if (left.upTo(id) > right.upTo(id)) signs.append('>');
        for (String id : right.vector().keySet()) if (left.upTo(id) < right.upTo(id)) signs.append('<');
        switch (signs.toString().replaceAll("(.)\\1+", "$1")) {
            case "": return Order.EQUAL;
            case "<": return Order.BEFORE;
            case ">": return Order.AFTER;
            default: return Order.CONCURRENT;
        }
    }

    public Read read() { return new Read(werte.values().stream().map(Bytes::parse).collect(Collectors.toList()), new Context(zähler)); }

    public Context write(Context seen, Bytes value) {
        String hex = value.hex();
        Context answer = delete(seen);
        werte.put(key(new Dot(replica, zähler.get(replica))), hex);
        return answer;
    }

    public Context delete(Context seen) {
        seen.vector().forEach((k, v) -> zähler.merge(k, v, Math::max));
        werte.keySet().removeIf(k -> covers(seen, k));
        long n = zähler.merge(replica, 1L, Long::sum);
        Map<String, Long> answer = new HashMap<>(seen.vector());
        if (seen.upTo(replica) == n - 1) answer.put(replica, n);
        return new Context(answer);
    }

    public RegisterState state() {
        Map<Dot, Bytes> m = new HashMap<>();
        werte.forEach((k, v) -> m.put(dot(k), new Bytes(v)));
        return new RegisterState(new Context(zähler), m);
    }

    public void merge(RegisterState other) {
        Context theirs = other.context(), mine = new Context(zähler);
        werte.keySet().removeIf(k -> covers(theirs, k) && !other.values().containsKey(dot(k)));
        other.values().forEach((d, v) -> { if (!covers(mine, key(d))) werte.put(key(d), v.hex()); });
        theirs.vector().forEach((k, v) -> zähler.merge(k, v, Math::max));
    }
}
