package gossipkit.tests.broadcast.harness;

import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.tests.Tame;
import gossipkit.tests.broadcast.harness.Input.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** What the minimiser may put in the place of a step: fewer messages and peers, tamer ones, and less time. */
record TamerInputs(Input input) {

    private static final Set<Kind> ABOUT_ONE = Set.of(Kind.GOSSIP, Kind.I_HAVE, Kind.GRAFT);
    private static final Set<Kind> ABOUT_ALL = Set.of(Kind.GOSSIP_ALL, Kind.I_HAVE_ALL);
    private static final int FIRST_PEER = 2;

    List<Input> simpler() {
        List<Input> inputs = new ArrayList<>();
        if (input.kind() == Kind.PASS) {
            Tame.fewer(input.millis(), 1).forEach(millis -> inputs.add(new Input(Kind.PASS, input.peer(), 0, millis)));
        } else if (input.kind() == Kind.GOSSIP) {
            // A duplicate that only serves to make its sender lazy.
            inputs.add(new Input(Kind.PRUNE, input.peer(), 0, 0));
        } else if (input.kind() == Kind.I_HAVE_ALL) {
            inputs.add(new Input(Kind.I_HAVE, input.peer(), input.message(), 0));
        }
        if (input.kind() == Kind.MEMORY || ABOUT_ONE.contains(input.kind()) || ABOUT_ALL.contains(input.kind())) {
            Tame.fewer(input.message(), 1).forEach(message -> inputs.add(withMessage(input, message)));
        }
        Tame.fewer(input.peer(), FIRST_PEER).forEach(peer -> inputs.add(withPeer(input, peer)));
        return inputs;
    }

    List<Input> parts() {
        return IntStream.rangeClosed(1, input.kind() == Kind.GOSSIP_ALL ? input.message() : 0)
                .mapToObj(message -> new Input(Kind.GOSSIP, input.peer(), message, 0))
                .toList();
    }

    List<UnaryOperator<Input>> tamings() {
        List<UnaryOperator<Input>> tamings = new ArrayList<>();
        int message = input.message();
        if (ABOUT_ONE.contains(input.kind()) && (message == 0 || message > Input.MESSAGE_MAX)) {
            IntStream.rangeClosed(1, Input.MESSAGE_MAX)
                    .forEach(tame -> tamings.add(other -> ABOUT_ONE.contains(other.kind()) && other.message() == message
                            ? withMessage(other, tame)
                            : other));
        }
        if (input.peer() > Input.PEER_MAX) {
            IntStream.rangeClosed(FIRST_PEER, Input.PEER_MAX)
                    .forEach(
                            tame -> tamings.add(other -> other.peer() == input.peer() ? withPeer(other, tame) : other));
        }
        return tamings;
    }

    private static Input withMessage(Input input, int message) {
        return new Input(input.kind(), input.peer(), message, input.millis());
    }

    private static Input withPeer(Input input, int peer) {
        return new Input(input.kind(), peer, input.message(), input.millis());
    }

    Optional<String> awkward() {
        int number = input.message();
        if (input.peer() > History.STRANGER) {
            return Optional.of("the peer node" + input.peer());
        } else if (ABOUT_ONE.contains(input.kind()) && number > Input.MESSAGE_MAX) {
            Gossip message = Messages.ofHistory(number);
            return Optional.of("the message " + message.id() + " (payload: "
                    + message.payload().size() + " bytes)");
        } else if (ABOUT_ALL.contains(input.kind()) && number > Input.MESSAGE_MAX) {
            return Optional.of(number + " messages");
        }
        return switch (input.kind()) {
            case MEMORY -> Optional.of("maxRemembered " + number);
            case ADDRESSES -> Optional.of("the addresses " + OddAddresses.CHOICES.get(number));
            case DELAYS ->
                Optional.of("announceDelay %s ms, graftTimeout %s ms and retryTimeout %s ms"
                        .formatted(History.DELAYS.get(number).toArray()));
            default -> Optional.empty();
        };
    }
}
