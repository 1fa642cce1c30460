package gossipkit.tests.@lab@.harness;

import gossipkit.@lab@.Action;
import gossipkit.@lab@.Level;
import gossipkit.net.Address;
import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.protocol.Actions;
import gossipkit.tests.protocol.LoneMember;
import java.util.List;

/** The rules of the lab, word for word. It sees each call with its answer, and reports mistakes to the referee. */
public final class Model {

    /** The number of a task: a mistake fails only the checks of the task that it belongs to. */
    public static final int HIGHEST = 1;

    /** The second task. */
    public static final int NEWS = 2;

    private final Referee referee;
    private final LoneMember<?> member;
    private long highest;

    Model(Referee referee, LoneMember<?> member) {
        this.referee = referee;
        this.member = member;
    }

    /** The member heard that level from the source, which is itself for its own gauge, and returned those actions. */
    void heard(Address source, long level, Actions actions) {
        boolean isNews = level > highest;
        highest = Math.max(highest, level);
        List<Action.Send> expected = Members.PEERS.stream()
                .filter(peer -> isNews && !peer.equals(source))
                .map(peer -> new Action.Send(peer, new Level(level)))
                .toList();
        try {
            member.demandActions("N1", expected, actions);
        } catch (RuleBroken broken) {
            referee.note(NEWS, broken);
        }
    }

    /** The member returned that from {@code highest()}. */
    void showed(long found) {
        referee.noteUnlessEqual(HIGHEST, "H1", "highest()", highest, found);
    }

    long highest() {
        return highest;
    }
}
