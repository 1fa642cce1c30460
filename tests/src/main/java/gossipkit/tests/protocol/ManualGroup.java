package gossipkit.tests.protocol;

import gossipkit.net.Address;
import gossipkit.net.Outgoing;
import gossipkit.net.TimerRequest;
import gossipkit.sim.ProtocolCrash;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import gossipkit.tests.story.Event;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * A group of members of type {@code P}, numbered from 1, whose messages wait until the check delivers, repeats or loses
 * them, in any order. No time passes, so no timer runs; each member's clock starts at the epoch, and moves when the
 * check sets it. Every method that calls a member throws {@link ProtocolCrash} if the member throws or returns null.
 */
public final class ManualGroup<P> {

    private final Protocol<P> protocol;
    private final Roles roles;
    private final StepLog log;
    private final Map<Address, Integer> nodes = new HashMap<>();
    private final List<Node<P>> members = new ArrayList<>();
    private final List<Envelope> waiting = new ArrayList<>();

    /** A message in transit. {@code number} tells equal messages apart, and {@code step} is when it was sent. */
    public record Envelope(long number, long step, int from, int to, Object message) {}

    private record Node<P>(P member, AdjustableMemberClock clock, List<Object> told) {}

    /** @param size how many members there are, including those that the check scripts (see {@link Roles#played}) */
    public ManualGroup(Protocol<P> protocol, int size, Roles roles) {
        this.protocol = protocol;
        this.roles = roles;
        this.log = new StepLog(size + " members, " + protocol.settings());
        Subject.began(log);
        for (int node = 1; node <= size; node++) {
            nodes.put(Nodes.address(node), node);
            members.add(make(Nodes.name(node), Nodes.address(node)));
        }
    }

    private Node<P> make(String name, Address address) {
        AdjustableMemberClock clock =
                new AdjustableMemberClock(roles.clockAt(address, InstantSource.fixed(Instant.EPOCH)));
        RandomGenerator random = new SplittableRandom(Subject.seedFor("member " + name));
        P member = Guard.call(name, "the constructor", () -> roles.make(protocol, address, random, clock));
        return new Node<>(member, clock, new ArrayList<>());
    }

    /** Calls a member as its application would. A diagram shows {@code text}, such as {@code broadcast(x)}. */
    public Actions call(int node, String text, Function<P, List<?>> call) {
        log.called(Nodes.name(node), text);
        return callAndRecord(node, text, call);
    }

    /** The application of a member calls a method that returns nothing. */
    public void run(int node, String text, Consumer<P> call) {
        call(node, text, member -> {
            call.accept(member);
            return List.of();
        });
    }

    /** The check sends a message in the name of a member, such as a liar. It waits like any other. */
    public Envelope send(int from, int to, Object message) {
        Envelope envelope = sent(from, to, message);
        waiting.add(envelope);
        return envelope;
    }

    /** The check sends a message in the name of a member, and it arrives at once. Returns the receiver's actions. */
    public Actions tell(int from, int to, Object message) {
        return arrives(sent(from, to, message));
    }

    /** The messages on their way, oldest first. The list is a view. Messages to scripted members never wait. */
    public List<Envelope> waiting() {
        return Collections.unmodifiableList(waiting);
    }

    /** A waiting message arrives. Returns the receiver's actions. */
    public Actions deliver(Envelope envelope) {
        removeWaiting(envelope);
        return arrives(envelope);
    }

    /** A copy of a message arrives. If the original is waiting, it keeps waiting. */
    public Actions deliverCopy(Envelope envelope) {
        return tell(envelope.from(), envelope.to(), envelope.message());
    }

    public void lose(Envelope envelope) {
        removeWaiting(envelope);
        log.lost(envelope.number());
    }

    /** Delivers messages, oldest first, until none waits. Needing more than {@code messagesMax} breaks the rule. */
    public void deliverAll(String rule, int messagesMax) {
        for (int delivered = 0; !waiting.isEmpty(); delivered++) {
            if (delivered == messagesMax) {
                throw new RuleBroken(rule, "a group that comes to rest", "more than " + messagesMax + " messages");
            }
            deliver(waiting.get(0));
        }
    }

    /**
     * Sets a member's clock forward, to any instant.
     *
     * @throws IllegalArgumentException if the clock shows a later time
     */
    public void setClock(int node, Instant time) {
        String note = node(node).clock().set(time);
        log.add(new Event.Noted(log.now(), Optional.of(Nodes.name(node)), note, false));
    }

    public InstantSource clock(int node) {
        return node(node).clock();
    }

    /** What a query returns. The diagram does not show the call. */
    public <T> T ask(int node, String text, Function<P, T> query) {
        P member = node(node).member();
        return Guard.call(Nodes.name(node), text, () -> query.apply(member));
    }

    /** All that a member has told its application so far: its actions besides messages and timers. */
    public Actions told(int node) {
        return new Actions(node(node).told());
    }

    /** Describes a member's actions briefly: {@code Echo x to node1..node4}. */
    public String text(int node, ActionList actions) {
        return actionText(node).of(actions);
    }

    /** Demands that a call of the member returned the expected actions, in any order. Timers are ignored. */
    public void demandActions(String rule, int node, List<?> expected, ActionList found) {
        actionText(node).demand(rule, expected, found);
    }

    private ActionText actionText(int node) {
        return new ActionText(Nodes.name(node), protocol.words(), Nodes::name);
    }

    /** Searches by number, since comparing a flood of messages would use up the submission's CPU time. */
    private void removeWaiting(Envelope envelope) {
        int index = Collections.binarySearch(waiting, envelope, Comparator.comparingLong(Envelope::number));
        if (index < 0 || !waiting.get(index).equals(envelope)) {
            throw new IllegalArgumentException("this message is not waiting: " + envelope);
        }
        waiting.remove(index);
    }

    private Actions arrives(Envelope envelope) {
        log.arrives(envelope.number(), envelope.step());
        return callAndRecord(
                envelope.to(),
                "handleMessage(" + protocol.brief(envelope.message(), Nodes.name(envelope.from())) + ")",
                member -> protocol.handleMessage(member, Nodes.address(envelope.from()), envelope.message()));
    }

    private Actions callAndRecord(int node, String text, Function<P, List<?>> call) {
        P member = node(node).member();
        Actions actions = new Actions(Guard.list(Nodes.name(node), text, () -> call.apply(member)));
        for (Object action : actions.all()) {
            if (action instanceof Outgoing send) {
                route(node, send);
            } else if (!(action instanceof TimerRequest)) {
                node(node).told().add(action);
                protocol.words()
                        .told(new TraceEvent.Told(log.now(), Nodes.name(node), action))
                        .ifPresent(log::add);
            }
        }
        return actions;
    }

    private void route(int from, Outgoing send) {
        Integer to = nodes.get(send.to());
        if (to == null) {
            log.add(new Event.Lost(log.now(), record(from, Optional.empty(), send.message()), "no such address"));
        } else if (roles.isPlayed(to)) {
            log.add(new Event.Arrived(log.now(), sent(from, to, send.message()).number()));
        } else {
            send(from, to, send.message());
        }
    }

    private Envelope sent(int from, int to, Object message) {
        requireMember(from);
        requireMember(to);
        return new Envelope(record(from, Optional.of(Nodes.name(to)), message), log.now(), from, to, message);
    }

    private long record(int from, Optional<String> to, Object message) {
        String sender = Nodes.name(from);
        return log.sent(sender, to, () -> protocol.words().message(message, sender));
    }

    private Node<P> node(int node) {
        requireMember(node);
        return members.get(node - 1);
    }

    private void requireMember(int node) {
        if (node < 1 || node > members.size()) {
            throw new IllegalArgumentException("no member " + node + ": they are 1 to " + members.size());
        }
    }
}
