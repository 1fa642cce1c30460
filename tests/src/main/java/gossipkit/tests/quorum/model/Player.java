package gossipkit.tests.quorum.model;

import gossipkit.net.Address;
import gossipkit.quorum.Quorum;
import gossipkit.quorum.QuorumAction.Deliver;
import gossipkit.quorum.QuorumAction.Refuse;
import gossipkit.quorum.QuorumAction.Send;
import gossipkit.quorum.QuorumMessage;
import gossipkit.quorum.Slot;
import gossipkit.sim.ProtocolCrash;
import gossipkit.tests.Subject;
import gossipkit.tests.protocol.Actions;
import gossipkit.tests.protocol.LoneMember;
import gossipkit.tests.protocol.Protocol;
import gossipkit.tests.quorum.model.Call.Arrival;
import gossipkit.tests.quorum.model.Call.Broadcast;
import gossipkit.tests.quorum.model.Call.Revoke;
import gossipkit.tests.quorum.model.Call.Wait;
import gossipkit.tests.quorum.model.Mismatch.Aspect;
import gossipkit.tests.quorum.model.Mismatch.Fault;
import gossipkit.tests.quorum.model.Model.Expectation;
import gossipkit.tests.quorum.model.Model.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Plays a "quorum" history on a new member of the subject, and compares each result with the {@link Model}. */
public final class Player {

    private static final List<Aspect> STEPS = List.of(Aspect.PROPOSE, Aspect.ECHO, Aspect.READY, Aspect.DELIVER);

    private final History history;
    private final Model model;
    private final Map<Aspect, Mismatch> mismatches = new EnumMap<>(Aspect.class);
    private final Set<Slot> delivered = new HashSet<>();
    private LoneMember<Quorum> member;
    private Expectation expected = Expectation.of();
    private int calls; // How many calls have begun.

    private Player(History history) {
        this.history = history;
        this.model = new Model(history.group(), history.own());
    }

    /** The first mismatch in each aspect, in the order of the aspects. Only a crash ends the run. */
    public static Map<Aspect, Mismatch> play(History history) {
        Player player = new Player(history);
        try {
            player.member = start(history);
            history.calls().forEach(player::play);
        } catch (ProtocolCrash crash) { // A crash has no Fault of its own, so it is recorded as EXTRA.
            player.mismatches.put(
                    Aspect.CRASH,
                    new Mismatch(player.played(), Aspect.CRASH, Fault.EXTRA, player.expected, "", Optional.of(crash)));
        }
        return player.mismatches;
    }

    /** Creates the member of a history, without making a call. */
    public static LoneMember<Quorum> start(History history) {
        Protocol<Quorum> protocol = QuorumProtocol.of(history.group(), self -> history.own(), Subject::make);
        return new LoneMember<>(protocol, history.own().holder(), QuorumWords::name, "new QuorumMember(...)", 0);
    }

    public static Actions call(LoneMember<Quorum> member, Call call) {
        return switch (call) {
            case Broadcast broadcast ->
                member.call(QuorumWords.text(broadcast), called -> called.broadcast(broadcast.payload()));
            case Arrival arrival -> member.receive(arrival.from(), arrival.message());
            case Revoke(long serial) -> {
                member.run("revoke(" + serial + ")", called -> called.revoke(serial));
                yield new Actions(List.of());
            }
            case Wait(Instant until) -> {
                if (until.isAfter(member.clock().instant())) {
                    member.setClock(until);
                }
                yield new Actions(List.of());
            }
        };
    }

    /** {@code Ready x in node2#0 to node1..node4; Deliver x in node2#0}, or {@code nothing}. */
    public static String text(LoneMember<Quorum> member, Actions actions) {
        List<String> parts = new ArrayList<>();
        actions.ofType(Deliver.class).forEach(deliver -> parts.add(QuorumWords.text(deliver)));
        actions.ofType(Refuse.class).forEach(refuse -> parts.add("Refuse"));
        List<Send> sends = actions.ofType(Send.class);
        if (!sends.isEmpty() || parts.isEmpty()) {
            parts.add(0, member.text(new Actions(List.copyOf(sends))));
        }
        return String.join("; ", parts);
    }

    private void play(Call call) {
        calls++;
        expected = model.expect(call);
        Actions actions = call(member, call);
        if (!actions.all().isEmpty() || !expected.steps().isEmpty()) {
            List<Step> found = stepsIn(actions);
            STEPS.forEach(aspect -> faultIn(aspect, found, actions).ifPresent(fault -> add(aspect, fault, actions)));
            actions.ofType(Deliver.class).forEach(deliver -> delivered.add(deliver.slot()));
        }
    }

    /** Merges the Sends of one message into one step. Records a mismatch for wrong receivers or a wrong certificate. */
    private List<Step> stepsIn(Actions actions) {
        Map<Step, List<Send>> sends = new LinkedHashMap<>();
        for (Send send : actions.ofType(Send.class)) {
            QuorumMessage message = send.message();
            Step step = new Step(aspectOf(message), message.slot(), message.payload());
            sends.computeIfAbsent(step, first -> new ArrayList<>()).add(send);
        }
        List<Step> steps = new ArrayList<>();
        int others = history.group().members().size() - 1;
        sends.forEach((step, all) -> {
            if (!isToAll(all)) {
                add(Aspect.SENDING, Fault.EXTRA, actions); // Here EXTRA means wrong receivers, also too few.
            } else if (!all.stream()
                    .allMatch(send -> send.message().certificate().equals(history.own()))) {
                add(Aspect.SENDING, Fault.WRONG, actions);
            }
            // The task "echo" ignores rule S1, but an Echo counts only if it is sent to the other members.
            if (step.aspect() != Aspect.ECHO || all.size() >= others) {
                steps.add(step);
            }
        });
        actions.ofType(Deliver.class).forEach(one -> steps.add(new Step(Aspect.DELIVER, one.slot(), one.payload())));
        actions.ofType(Refuse.class).forEach(refuse -> steps.add(Step.REFUSE));
        return steps;
    }

    private static Aspect aspectOf(QuorumMessage message) {
        return STEPS.get(message.kind().ordinal()); // STEPS starts with the message kinds, in their order.
    }

    private boolean isToAll(List<Send> sends) {
        List<Address> members = history.group().members();
        return sends.size() == members.size()
                && sends.stream().map(Send::to).collect(Collectors.toSet()).containsAll(members);
    }

    private Optional<Fault> faultIn(Aspect aspect, List<Step> all, Actions actions) {
        List<Step> wanted = only(aspect, expected.steps());
        List<Step> found = only(aspect, all);
        if (found.equals(wanted) || found.isEmpty() && isOptional(wanted.get(0))) {
            return Optional.empty();
        } else if (wanted.contains(Step.REFUSE) || found.contains(Step.REFUSE)) {
            return Optional.of(Fault.REFUSAL);
        } else if (!found.containsAll(wanted)) {
            boolean tried = !found.isEmpty()
                    || actions.messages(QuorumMessage.class).stream().anyMatch(sent -> aspectOf(sent) == aspect);
            return Optional.of(tried ? Fault.WRONG : Fault.MISSING);
        }
        return Optional.of(model.hasTaken(found.get(0).slot().orElseThrow(), aspect) ? Fault.AGAIN : Fault.EXTRA);
    }

    private static List<Step> only(Aspect aspect, List<Step> steps) {
        return steps.stream().filter(step -> step.aspect() == aspect).toList();
    }

    /** Whether the step is optional: a member need not echo in a slot that it has delivered. */
    private boolean isOptional(Step step) {
        return step.aspect() == Aspect.ECHO && delivered.contains(step.slot().orElseThrow());
    }

    private void add(Aspect aspect, Fault fault, Actions actions) {
        mismatches.computeIfAbsent(
                aspect,
                first -> new Mismatch(played(), aspect, fault, expected, text(member, actions), Optional.empty()));
    }

    private History played() {
        return history.with(history.calls().subList(0, calls));
    }
}
