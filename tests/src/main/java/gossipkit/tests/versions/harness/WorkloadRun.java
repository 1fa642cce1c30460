package gossipkit.tests.versions.harness;

import gossipkit.net.Bytes;
import gossipkit.tests.Contrast;
import gossipkit.tests.Measurement;
import gossipkit.tests.SharedRuns;
import gossipkit.tests.Subject;
import gossipkit.versions.Context;
import gossipkit.versions.Order;
import gossipkit.versions.Read;
import gossipkit.versions.Register;
import gossipkit.versions.RegisterState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Plays a {@link Workload} for the guarantees of "versions". It reads a replica after each change, and lets all
 * exchange states at the end. It judges only the values that clients see, and passes contexts and states on unread.
 */
public final class WorkloadRun {

    private final Fault judged;
    private final Set<Fault> faults = EnumSet.noneOf(Fault.class);
    private final SortedMap<String, Node> nodes = new TreeMap<>();
    private final Map<String, Client> clients = new HashMap<>();
    private final List<Runnable> lateMerges = new ArrayList<>();
    private final Set<Write> perhapsReplaced = new HashSet<>();
    private int writes;
    private boolean mergesOnlyNews;

    private WorkloadRun(Fault judged) {
        this.judged = judged;
    }

    /** The ways to break a guarantee: a lost write, a replaced value that stays, or replicas that disagree. */
    public enum Fault {
        LOST,
        STALE,
        DIVERGED
    }

    /** Two writes may have the same value. */
    private record Write(int number, Bytes value) {}

    private static final class Client {

        Context seen = Context.empty();
        final Set<Write> surelySeen = new HashSet<>();

        /** The client's writes. Its next write need not replace them: a returned context cannot always cover them. */
        final Set<Write> written = new HashSet<>();

        /** How many events (writes and deletes) of each replica the client has surely seen. */
        final Map<Node, Integer> upTo = new HashMap<>();
    }

    private static final class Node {

        final String id;
        final Set<Write> received = new HashSet<>();
        final Set<Write> replaced = new HashSet<>();
        Register register;
        List<Bytes> held = List.of();
        int events;

        Node(String id) {
            this.id = id;
            register = Subject.make(Register.class, id);
        }

        String heldText() {
            return held.stream().map(Contrast::element).toList().toString();
        }
    }

    /** Fails at the first step that shows the given fault. */
    public static void demandNone(Fault fault, List<Workload.Step> steps) {
        SharedRuns.judge(fault, List.of(WorkloadRun.class, steps), () -> {
            WorkloadRun run = new WorkloadRun(fault);
            steps.forEach(run::play);
            run.nodes.values().stream().findFirst().ifPresent(run::exchange);
            return run.faults;
        });
    }

    private void play(Workload.Step step) {
        Node node = node(step.replica());
        Client client = clients.computeIfAbsent(step.from(), name -> new Client());
        switch (step.action()) {
            case READ -> clients.put(step.from(), read(node));
            case WRITE, WRITE_EMPTY -> {
                writes++;
                Bytes value = step.action() == Workload.Action.WRITE ? Bytes.of((byte) writes) : Bytes.of();
                afterEvent(client, node, node.register.write(client.seen, value), Set.of(new Write(writes, value)));
            }
            case DELETE -> afterEvent(client, node, node.register.delete(client.seen), Set.of());
            case MERGE -> send(node(step.from()), node).run();
            case MERGE_LATE -> lateMerges.add(send(node(step.from()), node));
            case RESTART -> {
                Runnable restore = send(node, node);
                node.register = Subject.make(Register.class, node.id);
                restore.run();
            }
            default -> mergesOnlyNews = true;
        }
    }

    private Client read(Node node) {
        Client client = new Client();
        client.seen = checkReplica(node).context();
        node.received.stream()
                .filter(write -> node.held.contains(write.value()))
                .forEach(client.surelySeen::add);
        client.upTo.put(node, node.events);
        return client;
    }

    /** Records a write or delete. The returned context covers it only if the client saw all earlier events there. */
    private void afterEvent(Client client, Node node, Context answer, Set<Write> written) {
        perhapsReplaced.addAll(client.surelySeen);
        perhapsReplaced.addAll(client.written);
        node.replaced.addAll(client.surelySeen);
        node.received.addAll(written);
        client.seen = Objects.requireNonNullElse(answer, client.seen);
        client.written.addAll(written);
        boolean leavesNoGap = client.upTo.getOrDefault(node, 0) == node.events;
        node.events++;
        if (leavesNoGap) {
            client.upTo.put(node, node.events);
            client.surelySeen.addAll(written);
        }
        checkReplica(node);
    }

    /** Takes the sender's state now, and returns the action that delivers it. */
    private Runnable send(Node from, Node to) {
        RegisterState state = from.register.state();
        Set<Write> received = Set.copyOf(from.received);
        Set<Write> replaced = Set.copyOf(from.replaced);
        return () -> {
            if (!mergesOnlyNews || isNews(state, to.register)) {
                to.register.merge(state);
            }
            to.received.addAll(received);
            to.replaced.addAll(replaced);
            checkReplica(to);
        };
    }

    private static boolean isNews(RegisterState state, Register receiver) {
        Order order = receiver.compare(state.context(), receiver.read().context());
        return order == Order.AFTER || order == Order.CONCURRENT;
    }

    /** The first replica hears all others, and then tells them. Old states must change nothing after that. */
    private void exchange(Node first) {
        List<Node> others = nodes.values().stream().skip(1).toList();
        others.forEach(other -> send(other, first).run());
        others.forEach(other -> send(first, other).run());
        lateMerges.forEach(Runnable::run);
        List<String> different = others.stream()
                .filter(node -> !node.held.equals(first.held))
                .map(node -> node.id + " holds " + node.heldText())
                .toList();
        recordOrThrow(
                Fault.DIVERGED,
                first,
                different,
                "holds " + first.heldText() + " at the end, but %s. Replicas that differ");
    }

    private Read checkReplica(Node node) {
        Read read = node.register.read();
        node.held = read.values();
        Set<Bytes> lost = values(node.received, perhapsReplaced);
        lost.removeAll(node.held);
        recordOrThrow(Fault.LOST, node, lost, "lacks %s, which no client has replaced or deleted. Lost values");
        Set<Bytes> stale = values(node.replaced, Set.of());
        stale.removeAll(values(node.received, node.replaced));
        stale.retainAll(node.held);
        recordOrThrow(Fault.STALE, node, stale, "holds %s, which a client has replaced or deleted. Such values");
        return read;
    }

    private static Set<Bytes> values(Set<Write> writes, Set<Write> except) {
        return writes.stream()
                .filter(write -> !except.contains(write))
                .map(Write::value)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void recordOrThrow(Fault fault, Node node, Collection<?> found, String format) {
        if (!found.isEmpty() && faults.add(fault) && fault == judged) {
            String setting =
                    mergesOnlyNews ? "this run merges only states that compare calls AFTER or CONCURRENT. Then " : "";
            Object first = found.iterator().next();
            String what = setting + "replica " + node.id + " "
                    + format.formatted(Bytes.of().equals(first) ? "the empty value" : first);
            Measurement.of(what, found.size()).demandNone();
        }
    }

    private Node node(String replica) {
        return nodes.computeIfAbsent(replica, Node::new);
    }
}
