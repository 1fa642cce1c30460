package gossipkit.tests.quorum.viva;

import static gossipkit.tests.quorum.history.Message.echo;
import static gossipkit.tests.quorum.history.Message.propose;
import static gossipkit.tests.quorum.history.Message.ready;
import static gossipkit.tests.quorum.history.Move.broadcast;
import static gossipkit.tests.quorum.history.Move.revoke;

import gossipkit.tests.quorum.history.Credential;
import gossipkit.tests.quorum.history.Message;
import gossipkit.tests.quorum.history.Payload;
import gossipkit.tests.viva.Scene;
import gossipkit.tests.viva.Stage;
import java.util.List;
import java.util.function.Supplier;

/** The {@code kit viva} questions for "quorum". Each names its rules, and plays a few calls on the learner's code. */
public final class Scenes implements Supplier<List<Scene>> {

    @Override
    public List<Scene> get() {
        return List.of(
                new Scene("B1 B2 S1", Scenes::broadcasts),
                new Scene("E1 E2", Scenes::rivalProposes),
                new Scene("Q1 Q3 V1 V2", Scenes::echoes),
                new Scene("Q2 D1 D2 V1 V2", Scenes::readies),
                new Scene("A2 A4", Scenes::certificates),
                new Scene("A3 A4 A5", Scenes::revocation),
                new Scene("L1", Scenes::limits));
    }

    private static void broadcasts(Stage stage) {
        VivaMember node1 = new VivaMember(stage, stage.draw(4, 5));
        stage.ask("The application of node1 broadcasts three times. The second payload is too large. What does your"
                + " class return?");
        node1.play(broadcast(Payload.X), broadcast(Payload.TOO_LARGE), broadcast(Payload.Y));
    }

    /** A slot is one numbered broadcast of one member, its origin. The argument of propose is the origin. */
    private static void rivalProposes(Stage stage) {
        VivaMember node1 = new VivaMember(stage, 4);
        stage.ask("Three Proposes arrive in one slot of node2. The first is not from node2. What does your class do?");
        node1.play(
                propose(2).from(stage.draw(3, 4)).saying(Payload.Z),
                propose(2),
                propose(2).saying(Payload.Y));
    }

    private static void echoes(Stage stage) {
        VivaMember node1 = new VivaMember(stage, 6);
        stage.ask("There are six members. One Echo comes twice, and one is for another payload. When does your class"
                + " send its Ready?");
        // A diagram has room for five columns, so node6 stays silent. The argument of echo is the sender.
        int repeated = stage.draw(2, 3);
        node1.play(echo(2), echo(3), echo(repeated), echo(4).saying(Payload.Y), echo(5), echo(1));
    }

    private static void readies(Stage stage) {
        VivaMember node1 = new VivaMember(stage, stage.draw(4, 5));
        stage.ask("node1 has heard no Propose and no Echo. Now Readies arrive, one of them twice. What does your class"
                + " do?");
        node1.play(ready(4), ready(4), ready(2), ready(3), ready(1));
    }

    private static void certificates(Stage stage) {
        VivaMember node1 = new VivaMember(stage, 4);
        int origin = stage.draw(2, 3);
        stage.ask("Three Proposes arrive in one slot, each with another certificate. What does your class do?");
        node1.play(
                propose(origin).showing(Credential.OTHER_HOLDER).saying(Payload.Z),
                propose(origin).showing(Credential.FORGED).saying(Payload.Y),
                propose(origin));
    }

    private static void revocation(Stage stage) {
        VivaMember node1 = new VivaMember(stage, 4);
        int revoked = stage.draw(3, 4);
        node1.play(ready(revoked), revoke(revoked), revoke(2));
        stage.ask("One Ready has arrived, and then two certificates were revoked. node2 has a second one. What does"
                + " your class do?");
        node1.play(ready(2), ready(2).showing(Credential.SECOND), ready(1));
    }

    private static void limits(Stage stage) {
        VivaMember node1 = new VivaMember(stage, 4);
        Message first = propose(stage.draw(2, 4));
        stage.ask("Four Proposes arrive, with good certificates. Which of them does your class echo?");
        node1.play(first.numbered(3), first.numbered(-1), first.saying(Payload.TOO_LARGE), first.numbered(2));
    }
}
