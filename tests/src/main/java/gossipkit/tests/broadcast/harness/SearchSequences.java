package gossipkit.tests.broadcast.harness;

import gossipkit.tests.Draw;
import gossipkit.tests.broadcast.harness.Input.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Step sequences for {@link AwkwardRuns} that random steps seldom produce. Each tests a member's search for a message
 * that peers have announced but not sent. {@code graftMillis} is the member's graftTimeout. An {@link Input} takes a
 * kind, a peer, a message number and milliseconds.
 */
record SearchSequences(Draw draw, int graftMillis) {

    /** The only announcer goes down, and others announce the message while the timer of the first search still runs. */
    List<Input> secondSearch(int message) {
        return List.of(
                new Input(Kind.I_HAVE, 2, message, 0),
                new Input(Kind.DOWN, 2, 0, 0),
                passPartOfGraftTimeout(),
                new Input(Kind.I_HAVE, 3, message, 0),
                new Input(Kind.I_HAVE, 4, message, 0),
                new Input(Kind.UP, 2, 0, 0),
                passThreeGraftTimeouts());
    }

    /**
     * Peers mention a delivered message, whose number no earlier step may use. The member then forgets it, and gets a
     * new announcement. What the peers said earlier must not affect the new search.
     */
    List<Input> searchAfterForgetting(int message, int maxRemembered) {
        List<Kind> mentions = List.of(Kind.I_HAVE, Kind.GOSSIP, Kind.GRAFT);
        List<Input> inputs = new ArrayList<>();
        inputs.add(fromAnyPeer(Kind.GOSSIP, message));
        inputs.add(fromAnyPeer(Kind.I_HAVE, message));
        inputs.addAll(draw.steps(draw.below(3), () -> fromAnyPeer(draw.of(mentions), message)));
        inputs.add(passPartOfGraftTimeout());
        inputs.addAll(Collections.nCopies(maxRemembered, new Input(Kind.BROADCAST, 2, 0, 0)));
        inputs.addAll(draw.steps(draw.between(1, 2), () -> fromAnyPeer(Kind.I_HAVE, message)));
        inputs.add(passThreeGraftTimeouts());
        return inputs;
    }

    private Input fromAnyPeer(Kind kind, int message) {
        return new Input(kind, draw.between(2, Input.PEER_MAX), message, 0);
    }

    private Input passPartOfGraftTimeout() {
        return new Input(Kind.PASS, 2, 0, graftMillis / draw.between(2, 10));
    }

    private Input passThreeGraftTimeouts() {
        return new Input(Kind.PASS, 2, 0, 3 * graftMillis);
    }
}
