package gossipkit.tests.quorum;

import static gossipkit.tests.quorum.history.Message.echo;
import static gossipkit.tests.quorum.history.Message.propose;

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

/** Checks task 3 of "quorum": Ready needs more than (n + f) / 2 Echoes, for n members of which f may be faulty. */
@Checks(value = "ready", builtIn = true)
public class ReadyChecks {

    private static final int MEMBERS_MAX = 13;

    @Example
    @Check(rules = {"Q1", "V2"})
    void threeOfFourEchoesBringAReady() {
        Scene.of(propose(2), echo(1), echo(2), echo(3)).demandAll(Aspect.READY);
    }

    /** With n = 13 and f = 2, the wrong threshold 2f + 1 is 5, but rule Q1 needs 8 Echoes. */
    @Example
    @Check(rules = {"Q1", "V2"})
    void fiveOfThirteenEchoesAreTooFew() {
        Symptoms.demandThresholdDependsOnSize();
        Scene.of(new Size(13, 2), echo(2).fromEach(5)).demandLastMove(Aspect.READY);
    }

    @Example
    @Check(rules = "Q1")
    void theThresholdDependsOnMembersAndFaults() {
        for (int members = 1; members <= MEMBERS_MAX; members++) {
            for (int faults = 0; 3 * faults < members; faults++) {
                Scene.of(new Size(members, faults), echo(2).fromEach(members)).demand(Task.READY, "Q1");
            }
        }
    }

    @Example
    @Check(rules = {"V1", "V2"})
    void threeEchoesOfOneMemberAreOneVote() {
        Symptoms.demandCopiesDoNotCount(Kind.ECHO);
        Scene.of(echo(4), echo(4), echo(4)).demandLastMove(Aspect.READY);
    }

    @Example
    @Check(rules = "V1")
    void aMemberCannotChangeItsEcho() {
        Scene.of(echo(4).saying(Payload.Y), echo(4), echo(2), echo(2).saying(Payload.Y), echo(3), echo(1))
                .demand(Task.READY, "V1");
    }

    @Example
    @Check(rules = "V2")
    void whatWasProposedDoesNotMatter() {
        Scene.of(echo(2), echo(3), echo(4)).demand(Task.READY, "V2");
        Scene.of(propose(2).saying(Payload.Y), echo(2), echo(3), echo(4)).demand(Task.READY, "V2");
    }

    @Example
    @Check(rules = "Q3")
    void aFourthEchoBringsNoSecondReady() {
        Scene.of(echo(2), echo(3), echo(4), echo(1)).demand(Task.READY, "Q3");
    }

    @Example
    @Check(rules = "E1")
    void aLateProposeIsStillEchoed() {
        Scene.of(echo(2), echo(3), echo(4), propose(2)).demand(Task.READY, "E1");
    }

    @Example
    @Check(rules = "S1")
    void itsOwnEchoTravelsLikeAnyOther() {
        Scene.of(propose(2), echo(2), echo(3), echo(1)).demand(Task.READY, "S1");
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"Q1", "Q3", "V1", "V2", "E1", "S1"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand(Task.READY, history);
    }
}
