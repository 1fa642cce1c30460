package gossipkit.tests.broadcast.harness;

import gossipkit.tests.Draw;
import gossipkit.tests.broadcast.harness.Input.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Steps that belong together, and that random steps seldom bring in this order. */
record Episodes(Draw draw, int graftMillis) {

    /** A wait loses its reason, and others announce the message again while the timer of that wait still runs. */
    List<Input> secondSearch(int message) {
        return List.of(
                new Input(Kind.I_HAVE, 2, message, 0),
                new Input(Kind.DOWN, 2, 0, 0),
                partOfAWait(),
                new Input(Kind.I_HAVE, 3, message, 0),
                new Input(Kind.I_HAVE, 4, message, 0),
                new Input(Kind.UP, 2, 0, 0),
                severalWaits());
    }

    /**
     * Peers talk about a message that has come. Soon after, it is forgotten and announced again: nothing that they said
     * before may change this search.
     *
     * @param message one that no earlier step is about
     * @param memory how many messages are remembered
     */
    List<Input> searchAfterForgetting(int message, int memory) {
        List<Kind> talk = List.of(Kind.I_HAVE, Kind.GOSSIP, Kind.GRAFT);
        List<Input> inputs = new ArrayList<>();
        inputs.add(fromAnyPeer(Kind.GOSSIP, message));
        inputs.add(fromAnyPeer(Kind.I_HAVE, message));
        inputs.addAll(draw.steps(draw.below(3), () -> fromAnyPeer(draw.of(talk), message)));
        inputs.add(partOfAWait());
        inputs.addAll(Collections.nCopies(memory, new Input(Kind.BROADCAST, 2, 0, 0)));
        inputs.addAll(draw.steps(draw.between(1, 2), () -> fromAnyPeer(Kind.I_HAVE, message)));
        inputs.add(severalWaits());
        return inputs;
    }

    private Input fromAnyPeer(Kind kind, int message) {
        return new Input(kind, draw.between(2, Input.PEER_MAX), message, 0);
    }

    private Input partOfAWait() {
        return new Input(Kind.PASS, 2, 0, graftMillis / draw.between(2, 10));
    }

    private Input severalWaits() {
        return new Input(Kind.PASS, 2, 0, 3 * graftMillis);
    }
}
