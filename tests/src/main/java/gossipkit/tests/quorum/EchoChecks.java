package gossipkit.tests.quorum;

import static gossipkit.tests.quorum.history.Message.propose;
import static gossipkit.tests.quorum.history.Move.broadcast;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Demands;
import gossipkit.tests.Trial;
import gossipkit.tests.protocol.Actions;
import gossipkit.tests.quorum.history.Histories;
import gossipkit.tests.quorum.history.Move;
import gossipkit.tests.quorum.history.Payload;
import gossipkit.tests.quorum.history.Scene;
import gossipkit.tests.quorum.history.Setting.Size;
import gossipkit.tests.quorum.model.Mismatch.Aspect;
import gossipkit.tests.quorum.model.Task;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Checks task 2 of "quorum": in a slot (one broadcast), only the first Propose of its origin (owner) is echoed. */
@Checks(value = "echo", builtIn = true)
public class EchoChecks {

    @Example
    @Check(rules = {"E1", "E2"})
    void theFirstStoryIsEchoedAndTheSecondIsNot() {
        Scene.of(propose(2), propose(2).saying(Payload.Y)).demandAll(Aspect.ECHO);
    }

    @Example
    @Check(rules = "E2")
    void nobodyProposesInAnothersName() {
        Scene.of(propose(2).from(3).saying(Payload.Y), propose(2)).demand(Task.ECHO, "E2");
    }

    @Example
    @Check(rules = "E1")
    void eachSlotHasItsOwnEcho() {
        Scene.of(propose(2).numbered(1), propose(2), propose(3), broadcast(Payload.X), propose(1))
                .demand(Task.ECHO, "E1");
    }

    /** The grader also blames this check if a member acts differently when its calls are repeated as on another JVM. */
    @Example
    @Check(rules = "R2")
    void membersMadeAlikeActAlike() {
        Scene scene = Scene.of(new Size(7, 2), broadcast(Payload.X), propose(2), propose(3), broadcast(Payload.Y));
        Demands.demandEqual("R2", "the actions of a second member with the same calls", run(scene), run(scene));
        Scene.demandBasics();
    }

    private static List<List<?>> run(Scene scene) {
        return scene.playOn(scene.start()).stream().<List<?>>map(Actions::all).toList();
    }

    /** A careless caller also makes calls with null, and keeps or empties the collections that it gets. */
    @Property(tries = Trial.CARELESS_TRIES)
    @Check(rules = {"R1", "R2"})
    void anyCarelessCaller(@ForAll("careless") List<Move> history) {
        Histories.trial(history).demandRobustness();
    }

    @Provide
    Arbitrary<List<Move>> careless() {
        return Histories.forCarelessCaller();
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = "R1")
    void noHistoryBreaksAMember(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand(Task.ROBUST, history);
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"E1", "E2"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand(Task.ECHO, history);
    }
}
