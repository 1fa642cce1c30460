package gossipkit.tests.quorum;

import static gossipkit.tests.quorum.history.Message.echo;
import static gossipkit.tests.quorum.history.Message.propose;
import static gossipkit.tests.quorum.history.Message.ready;

import gossipkit.quorum.Kind;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.quorum.history.Histories;
import gossipkit.tests.quorum.history.Move;
import gossipkit.tests.quorum.history.Payload;
import gossipkit.tests.quorum.history.Scene;
import gossipkit.tests.quorum.history.Setting.Size;
import gossipkit.tests.quorum.model.Mismatch.Aspect;
import gossipkit.tests.quorum.model.Task;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Checks task 4 of "quorum": send Ready after f + 1 Readies, and deliver after 2f + 1. Up to f members may lie. */
@Checks(value = "deliver", builtIn = true)
public class DeliverChecks {

    private static final int MEMBERS_MAX = 10;

    @Example
    @Check(rules = {"D1", "V2"})
    void threeReadiesForOnePayloadDeliverIt() {
        Scene.of(ready(4), ready(3), ready(1)).demandAll(Aspect.DELIVER);
    }

    @Example
    @Check(rules = {"Q2", "V2"})
    void twoReadiesOfFourAreJoined() {
        Symptoms.demandReadiesAreJoined();
        Scene.of(propose(2), ready(2), ready(3)).demandLastMove(Aspect.READY);
    }

    @Example
    @Check(rules = "Q2")
    void oneLiarCannotBringAReady() {
        Scene.of(ready(4).saying(Payload.Y), ready(2), ready(3)).demand(Task.DELIVER, "Q2");
    }

    @Example
    @Check(rules = {"V1", "V2"})
    void twoReadiesOfOneMemberAreOneVote() {
        Symptoms.demandCopiesDoNotCount(Kind.READY);
        Scene.of(ready(4), ready(4)).demandLastMove(Aspect.READY);
    }

    @Example
    @Check(rules = "D1")
    void echoesAloneDeliverNothing() {
        Scene.of(echo(2), echo(3), echo(4), echo(1), ready(2), ready(3), ready(1))
                .demand(Task.DELIVER, "D1");
    }

    @Example
    @Check(rules = "D1")
    void theThresholdDependsOnFaultsOnly() {
        for (int members = 1; members <= MEMBERS_MAX; members++) {
            for (int faults = 0; 3 * faults < members; faults++) {
                Scene.of(new Size(members, faults), ready(2).fromEach(members)).demand(Task.DELIVER, "D1");
            }
        }
    }

    @Example
    @Check(rules = "D2")
    void aSlotIsDeliveredOnce() {
        Scene.of(ready(2).fromEach(4), ready(2).fromEach(4)).demand(Task.DELIVER, "D2");
    }

    @Example
    @Check(rules = "D2")
    void slotsDoNotWaitForEachOther() {
        Scene.of(ready(2), ready(2).numbered(1).fromEach(3), ready(3), ready(4)).demand(Task.DELIVER, "D2");
    }

    @Example
    @Check(rules = "Q3")
    void bothWaysLeadToOneReady() {

        Scene.of(echo(2).fromEach(3), ready(2).saying(Payload.Y).fromEach(3)).demand(Task.DELIVER, "Q3");
        Scene.of(ready(2), ready(3), echo(2).fromEach(3)).demand(Task.DELIVER, "Q3");
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"Q2", "Q3", "D1", "D2", "V1", "V2"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand(Task.DELIVER, history);
    }
}
