package gossipkit.tests.quorum;

import static gossipkit.tests.quorum.history.Move.broadcast;

import gossipkit.quorum.Quorum;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Demands;
import gossipkit.tests.protocol.Actions;
import gossipkit.tests.protocol.LoneMember;
import gossipkit.tests.quorum.history.Histories;
import gossipkit.tests.quorum.history.Move;
import gossipkit.tests.quorum.history.Payload;
import gossipkit.tests.quorum.history.Scene;
import gossipkit.tests.quorum.history.Setting.MaxBroadcasts;
import gossipkit.tests.quorum.model.Mismatch.Aspect;
import gossipkit.tests.quorum.model.Player;
import gossipkit.tests.quorum.model.Task;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Checks task 1 of "quorum": {@code broadcast} sends a Propose to all members, or refuses the payload. */
@Checks(value = "propose", builtIn = true)
public class ProposeChecks {

    @Example
    @Check(rules = "B1")
    void theFirstBroadcastIsAProposeWithNumberZero() {
        Scene.of(broadcast(Payload.X)).demandAll(Aspect.PROPOSE);
    }

    @Example
    @Check(rules = "S1")
    void allMembersGetIt() {
        Scene.of(broadcast(Payload.X)).demand(Task.PROPOSE, "S1");
    }

    @Example
    @Check(rules = "B1")
    void eachBroadcastHasTheNextNumber() {
        Scene.of(broadcast(Payload.X), broadcast(Payload.Y), broadcast(Payload.Y), broadcast(Payload.Z))
                .demand(Task.PROPOSE, "B1");
    }

    @Example
    @Check(rules = "B2")
    void whatIsBeyondTheLimitsIsRefused() {
        Scene.of(
                        new MaxBroadcasts(2),
                        broadcast(Payload.TOO_LARGE),
                        broadcast(Payload.FULL),
                        broadcast(Payload.EMPTY),
                        broadcast(Payload.X))
                .demand(Task.PROPOSE, "B2");
    }

    @Example
    @Check(rules = "R1")
    void nullIsRefusedAndUsesNoNumber() {
        Scene scene = Scene.of(new MaxBroadcasts(2), broadcast(Payload.X));
        Actions usual = scene.playOn(scene.start()).get(0);
        LoneMember<Quorum> member = scene.start();
        member.demandRefused("broadcast(null)", called -> called.broadcast(null));
        Actions first = scene.playOn(member).get(0);
        Demands.demand(
                "R1",
                first.isSameAs(usual),
                Player.text(member, usual) + ", as without broadcast(null)",
                Player.text(member, first));
        scene.playOn(member);
        member.demandRefused("broadcast(null), when no number is left,", called -> called.broadcast(null));
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"B1", "B2", "S1", "R1"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand(Task.PROPOSE, history);
    }
}
