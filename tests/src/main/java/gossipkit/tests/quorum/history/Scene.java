package gossipkit.tests.quorum.history;

import static gossipkit.tests.quorum.history.Move.broadcast;

import gossipkit.quorum.Quorum;
import gossipkit.tests.Demands;
import gossipkit.tests.protocol.Actions;
import gossipkit.tests.protocol.LoneMember;
import gossipkit.tests.quorum.model.Finding;
import gossipkit.tests.quorum.model.History;
import gossipkit.tests.quorum.model.Mismatch;
import gossipkit.tests.quorum.model.Mismatch.Aspect;
import gossipkit.tests.quorum.model.Player;
import java.util.List;
import java.util.Map;

/** A few moves at node1. A scene says only what happens, and the model says what must come of it. */
public final class Scene {

    private final History history;

    private Scene(List<Move> moves) {
        history = new Setup(moves).history();
    }

    /** Unless a move says otherwise, there are four members, and one may fail. */
    public static Scene of(Move... moves) {
        return new Scene(List.of(moves));
    }

    /** Without this, a class that does nothing would pass the checks that other tasks are blamed in. */
    public static void demandBasics(String rule) {
        Scene first = of(broadcast(Payloads.X));
        Actions actions = Player.call(first.start(), first.history.calls().get(0));
        Demands.demand(rule, !actions.all().isEmpty(), "a Propose from broadcast(x), to begin with", "nothing");
    }

    /** Fails if that task breaks that rule. Other mistakes are left to their own checks. */
    public void demand(int task, String rule) {
        List<Finding> findings = findings();
        findings.stream()
                .filter(finding -> finding.task() == task && finding.rule().equals(rule))
                .findFirst()
                .ifPresent(Finding::fail);
        if (!findings.isEmpty()) {
            demandBasics(rule);
        }
    }

    /**
     * For an essential check: fails for any mistake in that aspect, whatever its task is.
     *
     * @param rules the one that causes the mistake is blamed, and else the first
     */
    public void demandAll(Aspect aspect, String... rules) {
        Mismatch mismatch = play().get(aspect);
        if (mismatch != null) {
            Finding found = Finding.of(mismatch);
            new Finding(found.task(), List.of(rules).contains(found.rule()) ? found.rule() : rules[0], mismatch).fail();
        }
    }

    /**
     * Fails only if the last move is the first that goes wrong in that aspect.
     *
     * @param otherRule is blamed instead if the class does nothing at all
     */
    public void demandLastMove(Aspect aspect, String rule, String otherRule) {
        demandBasics(otherRule);
        Mismatch mismatch = play().get(aspect);
        if (mismatch != null && mismatch.history().equals(history)) {
            throw mismatch.as(rule);
        }
    }

    /** The member, before the first move. */
    public LoneMember<Quorum> start() {
        return Player.start(history);
    }

    /** The group and the calls that the moves stand for. */
    public History history() {
        return history;
    }

    private List<Finding> findings() {
        return play().values().stream().map(Finding::of).toList();
    }

    /** Scenes are plain, so each crash in them counts. */
    private Map<Aspect, Mismatch> play() {
        Map<Aspect, Mismatch> mismatches = Player.play(history);
        if (mismatches.containsKey(Aspect.CRASH)) {
            throw mismatches.get(Aspect.CRASH).crash().orElseThrow();
        }
        return mismatches;
    }
}
