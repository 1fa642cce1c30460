package gossipkit.tests.quorum;

import static gossipkit.tests.quorum.history.Message.propose;
import static gossipkit.tests.quorum.history.Message.ready;

import gossipkit.quorum.Kind;
import gossipkit.quorum.Quorum;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.HeldObjects;
import gossipkit.tests.protocol.LoneMember;
import gossipkit.tests.quorum.history.Histories;
import gossipkit.tests.quorum.history.Message;
import gossipkit.tests.quorum.history.Move;
import gossipkit.tests.quorum.history.Payload;
import gossipkit.tests.quorum.history.Scene;
import gossipkit.tests.quorum.history.Setting.MaxBroadcasts;
import gossipkit.tests.quorum.model.History;
import gossipkit.tests.quorum.model.Mismatch.Aspect;
import gossipkit.tests.quorum.model.Task;
import java.util.List;
import java.util.OptionalLong;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Checks task 7 of "quorum": a member enforces maxBroadcasts and maxPayload, and has no other limit. */
@Checks(value = "flood", builtIn = true)
public class FloodChecks {

    private static final int LAST_SLOT_NUMBER = History.USUAL_MAX_BROADCASTS - 1;
    /** The number of slots (broadcasts) in the first flood. The second flood has ten times as many. */
    private static final int SLOTS = 10;

    @Example
    @Check(rules = "L1")
    void theLastNumberIsEchoedAndTheNextIsNot() {
        Scene.of(
                        new MaxBroadcasts(2),
                        propose(2),
                        propose(2).numbered(1),
                        propose(2).numbered(2))
                .demandAll(Aspect.ECHO);
    }

    @Example
    @Check(rules = {"L1", "L2"})
    void votesHaveTheSameLimits() {
        for (Message vote :
                List.of(ready(2).saying(Payload.TOO_LARGE), ready(2).numbered(-1), ready(2).of(Move.MALLORY))) {
            Scene.of(vote, vote.from(3), ready(2).saying(Payload.FULL), ready(3).saying(Payload.FULL))
                    .demand(Task.FLOOD, "L1", "L2");
        }
    }

    @Example
    @Check(rules = "L2")
    void aSlowMemberGetsWhatIsFarAhead() {
        Message ahead = ready(2).numbered(LAST_SLOT_NUMBER - 1);
        Scene.of(ahead, ahead.from(3), ahead.from(4), ready(2), ready(3), ready(4))
                .demand(Task.FLOOD, "L2");
    }

    @Example
    @Check(rules = "L1")
    void whatIsBeyondTheLimitsTakesNoMemory() {
        LoneMember<Quorum> member = Scene.of().start();
        OptionalLong before = flood(member, LAST_SLOT_NUMBER + 1, SLOTS);
        OptionalLong after = flood(member, LAST_SLOT_NUMBER + 1 + SLOTS, 10 * SLOTS);
        HeldObjects.demandBounded(
                "L1.nothing-is-stored", "node1", before, after, 10 * SLOTS, "a flood in slots beyond maxBroadcasts");
        Scene.demandBasics();
    }

    /** Sends each kind of message in each of the slots, and returns how many objects the member then holds. */
    private static OptionalLong flood(LoneMember<Quorum> member, int firstNumber, int slots) {

        for (Kind kind : Kind.values()) {
            Scene.of(propose(2).as(kind).numbered(firstNumber).inEach(slots)).playOn(member);
        }
        return HeldObjects.of(member.member());
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"L1", "L2"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand(Task.FLOOD, history);
    }
}
