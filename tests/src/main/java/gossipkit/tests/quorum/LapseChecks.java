package gossipkit.tests.quorum;

import static gossipkit.tests.quorum.history.Message.echo;
import static gossipkit.tests.quorum.history.Message.propose;
import static gossipkit.tests.quorum.history.Message.ready;
import static gossipkit.tests.quorum.history.Move.broadcast;
import static gossipkit.tests.quorum.history.Move.revoke;
import static gossipkit.tests.quorum.history.Move.waitUntil;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.quorum.history.Credential;
import gossipkit.tests.quorum.history.Histories;
import gossipkit.tests.quorum.history.Message;
import gossipkit.tests.quorum.history.Moment;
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

/** Checks task 6 of "quorum": a member ignores new messages whose certificate has expired or is revoked. */
@Checks(value = "lapse", builtIn = true)
public class LapseChecks {

    @Example
    @Check(rules = "A3")
    void expiredAndRevokedCertificatesAreIgnored() {
        Scene.of(propose(2).showing(Credential.EXPIRED), revoke(3), propose(3), propose(4))
                .demandAll(Aspect.ECHO);
    }

    @Example
    @Check(rules = "A3")
    void aCertificateThatWasGoodMayLapse() {
        Message expiring = propose(2).showing(Credential.SHORT);
        Scene.of(
                        expiring,
                        propose(3),
                        waitUntil(Moment.SHORT_EXPIRY),
                        revoke(3),
                        expiring.numbered(1),
                        propose(3).numbered(1))
                .demand(Task.LAPSE, "A3");
    }

    @Example
    @Check(rules = "A3")
    void anotherCertificateOfTheHolderIsStillGood() {
        Scene.of(propose(2), revoke(2), propose(2).numbered(1).showing(Credential.SECOND))
                .demand(Task.LAPSE, "A3");
    }

    @Example
    @Check(rules = "A4")
    void aCountedVoteStaysCounted() {
        Scene.of(echo(3), echo(4), revoke(3), echo(2)).demand(Task.LAPSE, "A4");
    }

    @Example
    @Check(rules = "A5")
    void theGroupKeepsItsSize() {
        Scene.of(new Size(5, 1), propose(5), revoke(5), propose(2), echo(2), echo(3), echo(4), echo(1))
                .demand(Task.LAPSE, "A5");
    }

    @Example
    @Check(rules = "A5")
    void votesForALapsedOriginCount() {
        Scene.of(propose(2), revoke(2), ready(3), ready(4), ready(1)).demand(Task.LAPSE, "A5");
    }

    @Example
    @Check(rules = "A5")
    void aLapsedMemberGoesOn() {
        Scene.of(revoke(1), broadcast(Payload.X), propose(2), ready(2), ready(3), ready(4))
                .demand(Task.LAPSE, "A5");
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"A3", "A4", "A5"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand(Task.LAPSE, history);
    }
}
