package gossipkit.tests.swim.hidden;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import gossipkit.tests.swim.history.Move.Kind;
import gossipkit.tests.swim.history.Scene;
import gossipkit.tests.swim.model.Clause;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

@Checks("indirect_probe")
public class RelayChecks {

    @Example
    @Check(rules = "P4")
    void inAScene() {
        Scene.judging(Clause.P4, Clause.P1).learns(Peer.numbers(2, 5)).ticks(2);
    }

    @Example
    @Check(rules = "P4")
    void inAWrittenHistory() {
        Histories.demandRulesOf(
                5, List.of(new Move(Kind.CLAIMS, 2, 0, 4), new Move(Kind.SYNC, 2, 0, 0), new Move(Kind.TICKS, 0, 0, 2)));
    }

    @Property(tries = 50)
    @Check(rules = "P4")
    void inAHistoryWithoutAcks(@ForAll(supplier = Histories.class) List<Move> history) {
        Histories.demandRulesOf(5, history.stream().filter(move -> move.kind() != Kind.ACK).toList());
    }
}
