package gossipkit.tests.quorum;

import static gossipkit.tests.quorum.history.Move.propose;
import static gossipkit.tests.quorum.history.Move.ready;
import static gossipkit.tests.quorum.history.Move.setting;

import gossipkit.quorum.Quorum;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.HeldObjects;
import gossipkit.tests.protocol.LoneMember;
import gossipkit.tests.quorum.history.Histories;
import gossipkit.tests.quorum.history.Move;
import gossipkit.tests.quorum.history.Move.Type;
import gossipkit.tests.quorum.history.Payloads;
import gossipkit.tests.quorum.history.Scene;
import gossipkit.tests.quorum.model.History;
import gossipkit.tests.quorum.model.Mismatch.Aspect;
import gossipkit.tests.quorum.model.Player;
import gossipkit.tests.quorum.model.Task;
import java.util.List;
import java.util.OptionalLong;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Task 7: the limits of the group are the only ones. */
@Checks("flood")
public class FloodChecks {

    private static final int LAST = History.USUAL_MAX_BROADCASTS - 1;
    private static final int JUNK = 10;

    @Example
    @Check(rules = "L1")
    void theLastNumberIsEchoedAndTheNextIsNot() {
        Scene.of(
                        setting(Type.MAX_BROADCASTS, 2),
                        propose(2),
                        propose(2).numbered(1),
                        propose(2).numbered(2))
                .demandAll(Aspect.ECHO, "L1");
    }

    @Example
    @Check(rules = "L1")
    void votesHaveTheSameLimits() {
        for (Move vote :
                List.of(ready(2).saying(Payloads.TOO_LARGE), ready(2).numbered(-1), ready(2).of(Move.MALLORY))) {
            Scene.of(vote, vote.from(3), ready(2).saying(Payloads.FULL), ready(3).saying(Payloads.FULL))
                    .demand(Task.FLOOD, "L1");
        }
    }

    @Example
    @Check(rules = "L2")
    void aSlowMemberGetsWhatIsFarAhead() {
        Move ahead = ready(2).numbered(LAST - 1);
        Scene.of(ahead, ahead.from(3), ahead.from(4), ready(2), ready(3), ready(4))
                .demand(Task.FLOOD, "L2");
    }

    @Example
    @Check(rules = "L1")
    void whatIsBeyondTheLimitsTakesNoMemory() {
        LoneMember<Quorum> member = Scene.of().start();
        OptionalLong before = flood(member, LAST + 1, JUNK);
        OptionalLong after = flood(member, LAST + 1 + JUNK, 10 * JUNK);
        HeldObjects.demandBounded("L1", "node1", before, after, 10 * JUNK, "a flood in slots beyond maxBroadcasts");
        Scene.demandBasics("L1");
    }

    private static OptionalLong flood(LoneMember<Quorum> member, int firstNumber, int slots) {
        Move each = setting(Type.EACH_NUMBER, slots);
        Move first = propose(2).numbered(firstNumber);
        Scene.of(each, first, each, first.as(Type.ECHO), each, first.as(Type.READY))
                .history()
                .calls()
                .forEach(call -> Player.call(member, call));
        return HeldObjects.of(member.member());
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"L1", "L2"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand(Task.FLOOD, "L1", history);
    }
}
