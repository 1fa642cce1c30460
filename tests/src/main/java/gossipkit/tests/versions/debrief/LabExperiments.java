package gossipkit.tests.versions.debrief;

import gossipkit.net.Bytes;
import gossipkit.tests.Experiments;
import gossipkit.tests.Subject;
import gossipkit.versions.Context;
import gossipkit.versions.Register;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntFunction;

/** The debrief of "versions": shows what makes a register grow, and what a lost disk can do to a write. */
public final class LabExperiments implements Experiments {

    private static final int WRITES = 100;

    @Override
    public List<Experiment> all() {
        return List.of(
                new Experiment("Clients that do not read", LabExperiments::blindWrites),
                new Experiment("The size of a context", LabExperiments::contextSize),
                new Experiment("An old id on an empty disk", LabExperiments::reusedId));
    }

    private static List<String> blindWrites() {
        Register neverRead = replica("a");
        Register shared = replica("a");
        Context[] lastRead = {Context.empty(), Context.empty()};
        for (int write = 0; write < WRITES; write++) {
            Bytes value = Bytes.utf8("plan " + write);
            neverRead.write(Context.empty(), value);
            shared.write(lastRead[write % 2], value);
            lastRead[write % 2] = shared.read().context();
        }
        return List.of(
                "values after " + WRITES + " writes:",
                "one client that never reads: " + values(neverRead).size(),
                "two clients that take turns, and read after each own write: "
                        + values(shared).size());
    }

    private static List<String> contextSize() {
        return List.of(
                "entries in the context after " + WRITES + " clients have read and written once each:",
                "through three replicas: " + contextEntries(write -> "replica" + write % 3),
                "through a replica that takes a new id after every five writes: "
                        + contextEntries(write -> "life" + write / 5));
    }

    /** Each write goes to a replica that has merged all earlier writes. */
    private static int contextEntries(IntFunction<String> replicaOfWrite) {
        Register latest = replica(replicaOfWrite.apply(0));
        for (int write = 0; write < WRITES; write++) {
            Register next = replica(replicaOfWrite.apply(write));
            next.merge(latest.state());
            next.write(next.read().context(), Bytes.utf8("plan " + write));
            latest = next;
        }
        return latest.read().context().vector().size();
    }

    private static List<String> reusedId() {
        Register a = replica("a");
        a.write(Context.empty(), Bytes.utf8("trip"));
        a.write(a.read().context(), Bytes.utf8("hotel"));
        Register b = replica("b");
        b.merge(a.state());
        String saved = show(b);

        Register emptyA = replica("a");
        emptyA.write(Context.empty(), Bytes.utf8("train"));
        String written = show(emptyA);
        b.merge(emptyA.state());
        emptyA.merge(b.state());
        return List.of(
                "b, before a loses its disk: " + saved,
                "a, after the write on its empty disk: " + written,
                "a, after both have merged: " + show(emptyA),
                "b, after both have merged: " + show(b));
    }

    private static Register replica(String id) {
        return Subject.make(Register.class, id);
    }

    private static List<String> values(Register register) {
        return register.read().values().stream()
                .map(value -> new String(value.toArray(), StandardCharsets.UTF_8))
                .toList();
    }

    private static String show(Register register) {
        return values(register) + " " + register.read().context();
    }
}
