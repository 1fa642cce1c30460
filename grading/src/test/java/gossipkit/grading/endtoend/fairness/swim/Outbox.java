package gossipkit.grading.endtoend.fairness.swim;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Collects the actions of the current call, and knows which addresses G5 still allows. */
final class Outbox {

    private final Address selfAddress;
    private final Dice dice;
    private final List<GossipAction> actions = new ArrayList<>();
    private final Set<Address> receivers = new LinkedHashSet<>();

    Outbox(Address selfAddress, Dice dice) {
        this.selfAddress = selfAddress;
        this.dice = dice;
    }

    boolean canSendTo(Address to) {
        return !to.equals(selfAddress) && !receivers.contains(to);
    }

    void send(Address to, List<MemberUpdate> updates, Function<List<MemberUpdate>, GossipMessage> message) {
        List<MemberUpdate> ordered = switch (Choice.UPDATE_ORDER.chosen()) {
            case "as-picked" -> updates;
            case "reversed" -> reversed(updates);
            case "shuffled" -> dice.shuffled(updates);
            default -> throw Choice.UPDATE_ORDER.unhandled();
        };
        receivers.add(to);
        actions.add(new Send(to, message.apply(ordered)));
    }

    void setTimer(String name, Duration delay) {
        actions.add(new ScheduleTimer(name, delay));
    }

    void report(MemberId id, Optional<MemberState> oldState, MemberState newState) {
        actions.add(new MembershipChange(id, oldState, newState));
    }

    List<GossipAction> drain() {
        List<GossipAction> ordered = switch (Choice.ACTION_ORDER.chosen()) {
            case "as-made" -> List.copyOf(actions);
            case "reversed" -> reversed(actions);
            case "sends-first" ->
                actions.stream()
                        .sorted(Comparator.comparing(action -> !(action instanceof Send)))
                        .toList();
            case "shuffled" -> dice.shuffled(actions);
            default -> throw Choice.ACTION_ORDER.unhandled();
        };
        actions.clear();
        receivers.clear();
        return ordered;
    }

    private static <T> List<T> reversed(List<T> elements) {
        List<T> copy = new ArrayList<>(elements);
        Collections.reverse(copy);
        return copy;
    }
}
