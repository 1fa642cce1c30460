package gossipkit.tests.quorum;

import static gossipkit.tests.quorum.history.Message.echo;
import static gossipkit.tests.quorum.history.Message.propose;
import static gossipkit.tests.quorum.history.Message.ready;

import gossipkit.quorum.Kind;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.quorum.history.Credential;
import gossipkit.tests.quorum.history.Histories;
import gossipkit.tests.quorum.history.Message;
import gossipkit.tests.quorum.history.Move;
import gossipkit.tests.quorum.history.Scene;
import gossipkit.tests.quorum.model.Mismatch.Aspect;
import gossipkit.tests.quorum.model.Task;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Checks task 5 of "quorum": only group members with genuine certificates may propose and vote. */
@Checks(value = "admit", builtIn = true)
public class AdmitChecks {

    @Example
    @Check(rules = "A2")
    void aForgedCertificateIsIgnoredAndAGoodOneIsNot() {
        Scene.of(propose(2).showing(Credential.FORGED), propose(3)).demandAll(Aspect.ECHO);
    }

    @Example
    @Check(rules = {"A2", "A4"})
    void aForgedCertificateCastsNoVote() {
        Symptoms.demandSignaturesAreVerified();
        Scene.of(echo(2), echo(3), echo(4).showing(Credential.FORGED)).demandLastMove(Aspect.READY);
        Scene.of(ready(2), ready(4).showing(Credential.FORGED)).demandLastMove(Aspect.READY);
        Scene.of(propose(4).showing(Credential.FORGED)).demandLastMove(Aspect.ECHO);
    }

    @Example
    @Check(rules = {"A1", "A4"})
    void aStrangerCastsNoVote() {
        Symptoms.demandStrangersDoNotVote();
        Scene.of(echo(2), echo(3), echo(Move.MALLORY)).demandLastMove(Aspect.READY);
        Scene.of(ready(2), ready(Move.MALLORY)).demandLastMove(Aspect.READY);
    }

    @Example
    @Check(rules = "A1")
    void aSecondCertificateIsNoSecondVoice() {
        Scene.of(echo(2), echo(4), echo(4).showing(Credential.SECOND), echo(3)).demand(Task.ADMIT, "A1");
    }

    @Example
    @Check(rules = "A2")
    void aGenuineCertificateMayBelongElsewhere() {
        Scene.of(propose(2).showing(Credential.OTHER_HOLDER), propose(3).showing(Credential.OTHER_GROUP), propose(4))
                .demand(Task.ADMIT, "A2");
    }

    @Example
    @Check(rules = "A4")
    void aRefusedMessageIsNobodysFirst() {
        Message forged = propose(2).showing(Credential.FORGED);
        Scene.of(forged, propose(2), forged.as(Kind.ECHO), echo(2), echo(3), echo(4))
                .demand(Task.ADMIT, "A4");
    }

    @Property(tries = Histories.COUNT)
    @Check(rules = {"A1", "A2", "A4"})
    void anyHistory(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demand(Task.ADMIT, history);
    }
}
