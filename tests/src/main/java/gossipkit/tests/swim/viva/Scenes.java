package gossipkit.tests.swim.viva;

import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.viva.Scene;
import gossipkit.tests.viva.Stage;
import java.util.List;
import java.util.function.Supplier;

/** What {@code kit viva} asks about. Handouts leave this package out. */
public final class Scenes implements Supplier<List<Scene>> {

    @Override
    public List<Scene> get() {
        return List.of(
                new Scene("P4 P5 T1", Scenes::silentTarget),
                new Scene("P4 P5 P6 T1", Scenes::strangeAck),
                new Scene("S1 S2 S3 S5 S6", Scenes::accused),
                new Scene("T2 T3 T4", Scenes::hearsay),
                new Scene("T2 T3 T4 M1", Scenes::secondSuspicion),
                new Scene("M1 M4 L3", Scenes::conflictingClaims),
                new Scene("L1 L2 S1 S5", Scenes::goodbye),
                new Scene("T7 M1 M4 L3", Scenes::pingOfTheDead));
    }

    private static void silentTarget(Stage stage) {
        Actor node1 = new Actor(stage, 0);
        probe(stage, node1);
        stage.ask("node1 has just pinged node2, and gets no answer from anybody. What does your class do"
                + " until its next tick is over?");
        node1.endPeriod();
    }

    private static void strangeAck(Stage stage) {
        Actor node1 = new Actor(stage, 0);
        long seq = probe(stage, node1);
        int author = stage.draw(2, 3);
        stage.ask("node1 has pinged node2. After 700 ms, node3 sends an Ack with the number of that Ping, and with node"
                + author + " in its field from. What does your class do from the Ping until its next tick is over?");
        node1.pass(700);
        node1.receive(3, Peer.number(author).ack(seq));
        node1.endPeriod();
    }

    /** node2 is pinged while it is the only one, so nothing is left to chance. */
    private static long probe(Stage stage, Actor node1) {
        node1.hear(2, Peer.number(2).alive(stage.draw(1, 4)));
        long seq = node1.ping();
        node1.hear(
                3,
                Peer.number(3).alive(0),
                Peer.number(4).claim(stage.draw(0, 1) == 0 ? MemberState.ALIVE : MemberState.DEAD, 0));
        return seq;
    }

    private static void accused(Stage stage) {
        Actor node1 = new Actor(stage, 1);
        node1.hear(2, Peer.number(2).alive(0));
        int first = stage.draw(2, 6);
        stage.ask("node3, whom node1 does not know, tells node1 that node1 is dead. Then node2 suspects node1"
                + " at incarnation "
                + (first - 1) + ". What does your class do?");
        node1.hear(3, Peer.number(1).dead(first));
        node1.pass(100);
        node1.hear(2, Peer.number(1).suspect(first - 1));
        node1.see(1);
    }

    private static void hearsay(Stage stage) {
        Actor node1 = among(stage);
        int pause = stage.draw(1, 3);
        stage.ask("node1 hears that node2 is suspected, and " + pause
                + " s later the same again. No tick comes. What does your class do, and when?");
        node1.hear(3, Peer.number(2).suspect(0));
        node1.pass(1_000L * pause);
        node1.hear(3, Peer.number(2).suspect(0));
        node1.pass(20_000);
    }

    private static void secondSuspicion(Stage stage) {
        Actor node1 = among(stage);
        node1.hear(3, Peer.number(2).suspect(0));
        node1.pass(1_000);
        node1.hear(2, Peer.number(2).alive(1));
        node1.pass(500L * stage.draw(1, 3));
        stage.ask("node2 was suspected, and has refuted that. Now it is suspected at its new incarnation. No"
                + " tick comes. What does your class do, and when?");
        node1.hear(3, Peer.number(2).suspect(1));
        node1.pass(20_000);
    }

    private static void conflictingClaims(Stage stage) {
        Actor node1 = among(stage);
        Peer node2 = Peer.number(2);
        int life = stage.draw(2, 7);
        node1.hear(3, node2.suspect(life));
        stage.ask("node1 suspects node2, and hears four more claims about it. What does your class report?");
        for (MemberUpdate claim : List.of(
                node2.alive(life), node2.dead(life - 1), node2.left(life), node2.alive(life + stage.draw(0, 1)))) {
            node1.pass(100);
            node1.hear(3, claim);
        }
        node1.see(2);
    }

    private static void goodbye(Stage stage) {
        Actor node1 = new Actor(stage, 1);
        node1.hear(2, Peer.number(2).alive(0));
        stage.ask(
                "node1 leaves. Then node2 pings it, and suspects it at a higher incarnation. What does your class do?");
        node1.leave();
        node1.pass(100);
        node1.receive(2, Peer.number(2).ping(7, Peer.number(1).suspect(stage.draw(2, 6))));
        node1.see(1);
    }

    private static void pingOfTheDead(Stage stage) {
        Actor node1 = new Actor(stage, 2);
        Peer node2 = Peer.number(2);
        int life = stage.draw(1, 6);
        node1.hear(3, node2.dead(life));
        stage.ask("All that node1 has heard of node2 is its death. Now node2 pings it twice, with two"
                + " incarnations. What does your class do?");
        node1.receive(2, node2.ping(1, node2.alive(life)));
        node1.pass(100);
        node1.receive(2, node2.ping(2, node2.alive(life + 1)));
    }

    private static Actor among(Stage stage) {
        Actor node1 = new Actor(stage, 2);
        node1.hear(3, Peer.claims(Peer.numbers(2, stage.draw(3, 4)), MemberState.ALIVE, 0));
        return node1;
    }
}
