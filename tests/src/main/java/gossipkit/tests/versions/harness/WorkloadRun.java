package gossipkit.tests.versions.harness;

import gossipkit.net.Bytes;
import gossipkit.tests.Measurement;
import gossipkit.tests.SharedRuns;
import gossipkit.tests.Subject;
import gossipkit.versions.Context;
import gossipkit.versions.Read;
import gossipkit.versions.Register;
import gossipkit.versions.RegisterState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Plays a {@link Workload}, lets all replicas exchange their states, and reads each of them. It judges by the values
 * that clients were shown. It only passes contexts and states on, and never looks into them.
 */
public final class WorkloadRun {

    private static final String AT_THE_END = " after all states have arrived";

    private final SortedMap<String, Register> registers = new TreeMap<>();
    private final Map<String, Client> clients = new HashMap<>();
    private final List<Runnable> lateMerges = new ArrayList<>();

    /** The values that no later write can have seen. */
    private final Set<Bytes> kept = new TreeSet<>();

    /** The values that a client had read before it wrote. */
    private final Set<Bytes> replaced = new HashSet<>();

    private int writes;

    private WorkloadRun() {}

    /** What can be wrong at the end. */
    public enum Fault {
        LOST,
        STALE,
        DIVERGED
    }

    private static final class Client {

        Context seen = Context.empty();
        List<Bytes> shown = List.of();

        /** Since its last read. Its next write may replace these or not: an answer cannot always cover them. */
        final List<Bytes> written = new ArrayList<>();
    }

    /** Fails if the run ends with that fault. */
    public static void demandNone(Fault fault, List<Workload.Step> steps) {
        SharedRuns.judge(fault, List.of(WorkloadRun.class, steps), () -> {
            Map<Fault, Measurement> faults = new WorkloadRun().play(steps);
            if (faults.containsKey(fault)) {
                faults.get(fault).demandNone();
            }
            return faults.keySet();
        });
    }

    private Map<Fault, Measurement> play(List<Workload.Step> steps) {
        for (Workload.Step step : steps) {
            switch (step.action()) {
                case READ -> read(client(step.from()), register(step.replica()));
                case WRITE -> write(client(step.from()), register(step.replica()));
                default -> send(step);
            }
        }
        exchange(List.copyOf(registers.values()));
        lateMerges.forEach(Runnable::run);
        SortedMap<String, List<Bytes>> held = new TreeMap<>();
        registers.forEach(
                (replica, register) -> held.put(replica, register.read().values()));
        return faults(held);
    }

    private void read(Client client, Register register) {
        Read read = register.read();
        client.seen = read.context();
        client.shown = read.values();
        client.written.clear();
    }

    private void write(Client client, Register register) {
        Bytes value = Bytes.of((byte) ++writes);
        client.seen = Objects.requireNonNullElse(register.write(client.seen, value), client.seen);
        replaced.addAll(client.shown);
        client.shown.forEach(kept::remove);
        client.written.forEach(kept::remove);
        client.written.add(value);
        kept.add(value);
    }

    private void send(Workload.Step step) {
        RegisterState state = register(step.from()).state();
        Register receiver = register(step.replica());
        if (step.action() == Workload.Action.MERGE_LATE) {
            lateMerges.add(() -> receiver.merge(state));
        } else {
            receiver.merge(state);
        }
    }

    /** The first replica hears all others, and then tells them. */
    private static void exchange(List<Register> all) {
        if (all.size() > 1) {
            Register first = all.get(0);
            List<Register> others = all.subList(1, all.size());
            others.forEach(other -> first.merge(other.state()));
            RegisterState whole = first.state();
            others.forEach(other -> other.merge(whole));
        }
    }

    private Map<Fault, Measurement> faults(SortedMap<String, List<Bytes>> held) {
        Map<Fault, Measurement> faults = new EnumMap<>(Fault.class);
        held.forEach((replica, values) -> {
            List<Bytes> lost =
                    kept.stream().filter(value -> !values.contains(value)).toList();
            List<Bytes> stale = values.stream().filter(replaced::contains).toList();
            if (!lost.isEmpty()) {
                faults.putIfAbsent(
                        Fault.LOST, count(lost, "no client has replaced, but replica " + replica + " lacks"));
            }
            if (!stale.isEmpty()) {
                faults.putIfAbsent(
                        Fault.STALE, count(stale, "a client has replaced, but replica " + replica + " holds"));
            }
        });
        long others = held.values().stream()
                .filter(values -> !values.equals(held.get(held.firstKey())))
                .count();
        if (others > 0) {
            String what = "replicas that hold other values than replica " + held.firstKey() + AT_THE_END;
            faults.put(Fault.DIVERGED, Measurement.of(what, others));
        }
        return faults;
    }

    private static Measurement count(List<Bytes> values, String which) {
        return Measurement.of("values such as " + values.get(0) + " that " + which + AT_THE_END, values.size());
    }

    private Client client(String name) {
        return clients.computeIfAbsent(name, first -> new Client());
    }

    private Register register(String replica) {
        return registers.computeIfAbsent(replica, id -> Subject.make(Register.class, id));
    }
}
