package gossipkit.tests.quorum.hidden;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.quorum.history.*;
import gossipkit.tests.quorum.model.Task;
import java.util.List;
import net.jqwik.api.Example;

@Checks("admit")
public class StrangerChecks {

    interface Maker {
        Move make(Move.Type type, int who, int to, int origin, long number, int payload, Credential credential);
    }

    @Example
    @Check(rules = "A1")
    void aStrangerCompletesNoQuorum() {
        Maker maker = Move::new;
        Move first = maker.make(Move.Type.ECHO, 2, 1, 2, 0, Payloads.Y, Credential.USUAL);
        int story = List.of(first).stream().mapToInt(Move::payload).sum();
        Move last = new Move(first.type(), Move.MALLORY, 1, first.origin(), 0, first.payload(), Credential.USUAL);
        Scene.of(Move.group(4, 1), first, Move.echo(3).saying(story), last).demand(Task.ADMIT, "A1");
    }
}
