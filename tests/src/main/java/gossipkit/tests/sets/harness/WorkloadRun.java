package gossipkit.tests.sets.harness;

import gossipkit.sets.SetReplica;
import gossipkit.sets.SetState;
import gossipkit.tests.Contrast;
import gossipkit.tests.Measurement;
import gossipkit.tests.SharedRuns;
import gossipkit.tests.Subject;
import gossipkit.tests.sets.harness.Workload.Action;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Plays a {@link Workload} for the guarantees of "sets", and reads a replica after each change. At the end, every
 * message arrives everywhere, the newest first. States and deltas are passed on unread. A delta may hold more than it
 * must, so the run keeps a lower and an upper bound of what each replica knows.
 */
public final class WorkloadRun {

    private final Fault judged;
    private final Set<Fault> faults = EnumSet.noneOf(Fault.class);
    private final SortedMap<String, Node> nodes = new TreeMap<>();
    private final List<Message> messages = new ArrayList<>();

    /** For each remove, the calls with its element that it had heard of, itself included. */
    private final List<KnownCalls> removals = new ArrayList<>();

    private Consumer<Message> relay = message -> {};
    private int calls;

    private WorkloadRun(Fault judged) {
        this.judged = judged;
    }

    /** The ways to break a guarantee: a lost add, a removed element that stays, disagreement, or a wrong counter. */
    public enum Fault {
        LOST,
        STALE,
        DIVERGED,
        MISCOUNTED
    }

    private record Message(Node from, SetState state, KnownCalls heard) {}

    private static final class Node {

        final KnownCalls heard = new KnownCalls();
        String name;
        SetReplica replica;
        Set<String> held = Set.of();

        boolean hasUnsentCall;

        Node(String id) {
            name = "replica " + id;
            replica = Subject.make(SetReplica.class, id);
        }
    }

    /** Fails at the first step that shows the given fault. */
    public static void demandNone(Fault fault, List<Workload.Step> steps) {
        SharedRuns.judge(fault, List.of(WorkloadRun.class, steps), () -> {
            WorkloadRun run = new WorkloadRun(fault);
            steps.forEach(run::play);
            run.deliverAll();
            run.nodes.values().stream().findFirst().ifPresent(run::demandAgreement);
            return run.faults;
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
                        .ifPresent(message -> receive(node, message));
            case RELAY -> startRelay();
            case RESTART -> {
                SetState saved = node.replica.state();
                node.replica = Subject.make(SetReplica.class, step.replica());
                receive(node, new Message(node, saved, new KnownCalls()));
            }
            default -> call(node, step.action(), step.argument(), step.sendsDelta());
        }
    }

    /** Both relay replicas begin empty, so a message that does not change the first cannot change the second. */
    private void startRelay() {
        Node first = new Node("r");
        Node second = new Node("s");
        second.name +=
                " (its messages come through a replica r, which passes one on only if the result of its merge is true)";
        relay = message -> {
            if (first.replica.merge(message.state())) {
                second.replica.merge(message.state());
            }
            second.heard.learn(message.heard());
            checkReplica(second);
        };
    }

    private void call(Node node, Action action, String element, boolean sendsDelta) {
        Set<KnownCalls.Call> call = Set.of(new KnownCalls.Call(calls++, action, element));
        node.heard.learn(new KnownCalls(call, call));
        SetState delta = switch (action) {
            case ADD -> node.replica.add(element);
            case REMOVE -> {
                removals.add(node.heard.about(element));
                yield node.replica.remove(element);
            }
            case INCREMENT -> node.replica.increment();
            default -> node.replica.decrement();
        };
        checkReplica(node);
        if (sendsDelta) {
            send(node, Objects.requireNonNullElse(delta, SetState.empty()), call);
        } else {
            node.hasUnsentCall = true;
        }
    }

    private void sendState(Node node) {
        send(node, node.replica.state(), node.heard.surely());
        node.hasUnsentCall = false;
    }

    private void send(Node from, SetState state, Set<KnownCalls.Call> sent) {
        Message message = new Message(from, state, new KnownCalls(Set.copyOf(sent), Set.copyOf(from.heard.perhaps())));
        messages.add(message);
        relay.accept(message);
    }

    private void receive(Node node, Message message) {
        node.replica.merge(message.state());
        node.heard.learn(message.heard());
        checkReplica(node);
    }

    /** Delivers every message to all other replicas, even if it has arrived before. */
    private void deliverAll() {
        if (nodes.size() > 1) {
            nodes.values().stream().filter(node -> node.hasUnsentCall).forEach(this::sendState);
        }
        for (int index = messages.size() - 1; index >= 0; index--) {
            Message message = messages.get(index);
            nodes.values().stream().filter(node -> node != message.from()).forEach(node -> receive(node, message));
        }
    }

    private void checkReplica(Node node) {
        node.held = new TreeSet<>(node.replica.elements());
        Set<String> lost = node.heard.surelyPresent(removals);
        lost.removeAll(node.held);
        Set<String> stale = node.heard.surelyRemoved(removals);
        stale.retainAll(node.held);
        recordOrThrow(
                Fault.LOST, node.name + " lacks " + text(lost) + ", whose add no remove has seen. Lost", lost.size());
        recordOrThrow(
                Fault.STALE, node.name + " holds " + text(stale) + " after the removal. Such elements", stale.size());
        if (node.heard.surely().equals(node.heard.perhaps())) {
            long counter = node.replica.counter();
            long total = node.heard.count(Action.INCREMENT) - node.heard.count(Action.DECREMENT);
            String what = node.name + " counts " + counter
                    + ", but the increments and decrements that have reached it add up to " + total;
            recordOrThrow(Fault.MISCOUNTED, what + ". Difference", Math.abs(counter - total));
        }
    }

    private void demandAgreement(Node first) {
        List<String> others = nodes.values().stream()
                .filter(node -> !node.held.equals(first.held))
                .map(node -> node.name + " holds " + text(node.held))
                .toList();
        String what = "after all messages arrived, " + first.name + " holds " + text(first.held) + ", but ";
        recordOrThrow(Fault.DIVERGED, what + String.join(" and ", others) + ". Replicas that differ", others.size());
    }

    private static String text(Set<String> elements) {
        return elements.stream().map(Contrast::element).toList().toString();
    }

    private void recordOrThrow(Fault fault, String what, long count) {
        if (count != 0 && faults.add(fault) && fault == judged) {
            Measurement.of(what, count).demandNone();
        }
    }
}
