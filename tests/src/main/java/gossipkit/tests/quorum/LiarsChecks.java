package gossipkit.tests.quorum;

import static gossipkit.tests.quorum.history.Move.broadcast;
import static gossipkit.tests.quorum.history.Move.propose;
import static gossipkit.tests.quorum.history.Move.ready;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.quorum.history.Move;
import gossipkit.tests.quorum.history.Move.Type;
import gossipkit.tests.quorum.history.Payloads;
import gossipkit.tests.quorum.history.Storm;
import gossipkit.tests.quorum.history.Storms;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Task 8: whole groups, with liars among them. */
@Checks("liars")
public class LiarsChecks {

    @Example
    @Check(rules = "G3")
    void oneOfFourIsSilent() {
        Storm.demand(List.of(broadcast(Payloads.X)), "G3");
    }

    @Example
    @Check(rules = "G1")
    void aLiarCannotSpeakForAnother() {
        List<Move> moves = new ArrayList<>();
        for (int to = 1; to <= 3; to++) {
            Move vote = ready(4).saying(Payloads.Y).at(to);
            moves.addAll(List.of(vote.as(Type.PROPOSE), vote.as(Type.ECHO), vote, vote, vote.from(Move.MALLORY)));
        }
        moves.add(broadcast(Payloads.X).at(2));
        Storm.demand(moves, "G1");
    }

    /** Random storms seldom divide the members so evenly. */
    @Example
    @Check(rules = "G2")
    void twoStoriesDoNotSplitTheGroup() {
        Storm.demand(Storms.twoStories(4, 1), "G2");
        Storm.demand(Storms.twoStories(5, 1), "G2");
        Storm.demand(Storms.twoStories(8, 2), "G2");
    }

    /** The liar lets only node1 get ready. Then it lets two get ready, and only node1 deliver. */
    @Example
    @Check(rules = "G4")
    void whatOneDeliversAllDeliver() {
        Move proposal = propose(4);
        Move vote = proposal.as(Type.ECHO);
        Storm.demand(List.of(proposal, proposal.at(2), vote, proposal.as(Type.READY)), "G4");
        Storm.demand(List.of(proposal, proposal.at(2), vote, vote.at(2), proposal.as(Type.READY)), "G4");
    }

    @Property(tries = Storms.COUNT)
    @Check(rules = {"G1", "G2", "G3", "G4"})
    void anyStorm(@ForAll(supplier = Storms.class) List<Move> storm) {
        Storm.demand(storm, "G1", "G2", "G4", "G3");
    }
}
