package gossipkit.tests.sets.harness;

import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import gossipkit.tests.Measurement;
import gossipkit.tests.SharedRuns;
import gossipkit.tests.Subject;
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
 * Plays a {@link Workload}, lets every message arrive everywhere, the newest first, and asks each replica what it holds.
 * It only passes states and deltas on, and never looks into them. So a delta may say more than it has to, and the run
 * keeps two bounds of what a replica has heard.
 */
public final class WorkloadRun {

    private static final String AT_THE_END = " after all messages have arrived";

    private final SortedMap<String, Node> nodes = new TreeMap<>();
    private final List<Message> messages = new ArrayList<>();
    private final Set<Add> adds = new HashSet<>();
    private final Heard removed = new Heard();
    private long total;

    private WorkloadRun() {}

    /** What can be wrong at the end. */
    public enum Fault {
        LOST,
        STALE,
        DIVERGED,
        MISCOUNTED
    }

    private record Add(int number, String element) {}

    /** The adds that somebody has surely heard of, and those that they may have heard of. */
    private record Heard(Set<Add> surely, Set<Add> perhaps) {

        Heard() {
            this(new HashSet<>(), new HashSet<>());
        }

        void learn(Heard other) {
            surely.addAll(other.surely);
            perhaps.addAll(other.perhaps);
        }
    }

    private record Message(Node from, SetState state, Heard heard) {}

    private static final class Node {

        final SetReplica replica;
        final Heard heard = new Heard();

        /** Whether it has made a call of which no message tells. */
        boolean hasNews;

        Node(String id) {
            replica = Subject.make(SetReplica.class, id);
        }

        void receive(Message message) {
            replica.merge(message.state());
            heard.learn(message.heard());
        }
    }

    /** Fails if the run ends with that fault. */
    public static void demandNone(Fault fault, List<Workload.Step> steps) {
        SharedRuns.judge(fault, List.of(WorkloadRun.class, steps), () -> {
            WorkloadRun run = new WorkloadRun();
            steps.forEach(run::play);
            run.deliverAll();
            Map<Fault, Measurement> faults = run.faults();
            if (faults.containsKey(fault)) {
                faults.get(fault).demandNone();
            }
            return faults.keySet();
        });
    }

    private void play(Workload.Step step) {
        Node node = nodes.computeIfAbsent(step.replica(), Node::new);
        switch (step.action()) {
            case SEND_STATE -> sendState(node);
            case RECEIVE ->
                messages.stream()
                        .filter(message -> message.from() == nodes.get(step.argument()))
                        .reduce((earlier, later) -> later)
                        .ifPresent(node::receive);
            default -> call(node, step);
        }
    }

    private void call(Node node, Workload.Step step) {
        String element = step.argument();
        Set<Add> added = step.action() == Workload.Action.ADD ? Set.of(new Add(adds.size(), element)) : Set.of();
        adds.addAll(added);
        node.heard.learn(new Heard(added, added));
        SetState delta = switch (step.action()) {
            case ADD -> node.replica.add(element);
            case REMOVE -> {
                removed.learn(new Heard(only(element, node.heard.surely()), only(element, node.heard.perhaps())));
                yield node.replica.remove(element);
            }
            case INCREMENT -> {
                total++;
                yield node.replica.increment();
            }
            default -> {
                total--;
                yield node.replica.decrement();
            }
        };
        if (step.sendsDelta()) {
            send(node, Objects.requireNonNullElse(delta, SetState.empty()), added);
        } else {
            node.hasNews = true;
        }
    }

    private static Set<Add> only(String element, Set<Add> all) {
        Set<Add> some = new HashSet<>(all);
        some.removeIf(add -> !add.element().equals(element));
        return some;
    }

    private void sendState(Node node) {
        send(node, node.replica.state(), node.heard.surely());
        node.hasNews = false;
    }

    private void send(Node from, SetState state, Set<Add> told) {
        messages.add(new Message(from, state, new Heard(new HashSet<>(told), new HashSet<>(from.heard.perhaps()))));
    }

    /** What has arrived already arrives once more. */
    private void deliverAll() {
        if (nodes.size() > 1) {
            nodes.values().stream().filter(node -> node.hasNews).forEach(this::sendState);
        }
        for (int index = messages.size() - 1; index >= 0; index--) {
            Message message = messages.get(index);
            nodes.values().stream().filter(node -> node != message.from()).forEach(node -> node.receive(message));
        }
    }

    private Map<Fault, Measurement> faults() {
        Map<Fault, Measurement> faults = new EnumMap<>(Fault.class);
        Map<String, Set<String>> held = new HashMap<>();
        nodes.forEach((id, node) -> {
            held.put(id, new HashSet<>(node.replica.elements()));
            Set<String> lost = elementsBesides(removed.perhaps());
            lost.removeAll(held.get(id));
            Set<String> stale = elementsBesides(Set.of());
            stale.removeAll(elementsBesides(removed.surely()));
            stale.retainAll(held.get(id));
            if (!lost.isEmpty()) {
                faults.putIfAbsent(Fault.LOST, count(lost, "added", "replica " + id + " lacks"));
            }
            if (!stale.isEmpty()) {
                faults.putIfAbsent(Fault.STALE, count(stale, "removed", "replica " + id + " still holds"));
            }
            long counter = node.replica.counter();
            if (counter != total) {
                String what = "the counter of replica " + id + " minus the true total " + total + ",";
                faults.putIfAbsent(Fault.MISCOUNTED, Measurement.of(what + AT_THE_END, counter - total));
            }
        });
        long others = held.values().stream()
                .filter(elements -> !elements.equals(held.get(nodes.firstKey())))
                .count();
        if (others > 0) {
            String what = "replicas that hold other elements than replica " + nodes.firstKey() + AT_THE_END;
            faults.put(Fault.DIVERGED, Measurement.of(what, others));
        }
        return faults;
    }

    /** The elements of all adds but those. */
    private Set<String> elementsBesides(Set<Add> excluded) {
        Set<String> elements = new TreeSet<>();
        adds.stream().filter(add -> !excluded.contains(add)).forEach(add -> elements.add(add.element()));
        return elements;
    }

    private static Measurement count(Set<String> elements, String kind, String finding) {
        String what = kind + " elements, such as " + elements.iterator().next() + ", that " + finding + AT_THE_END;
        return Measurement.of(what, elements.size());
    }
}
