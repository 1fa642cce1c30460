package gossipkit.tests.quorum;

import static gossipkit.tests.quorum.history.Message.propose;
import static gossipkit.tests.quorum.history.Message.ready;
import static gossipkit.tests.quorum.history.Move.broadcast;

import gossipkit.quorum.Kind;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.quorum.history.Message;
import gossipkit.tests.quorum.history.Move;
import gossipkit.tests.quorum.history.Move.Broadcasting;
import gossipkit.tests.quorum.history.Payload;
import gossipkit.tests.quorum.history.Storm;
import gossipkit.tests.quorum.history.Storms;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Checks task 8 of "quorum": groups stay correct in a {@link Storm}. By default node4 lies, and lies go to node1. */
@Checks(value = "liars", builtIn = true)
public class LiarsChecks {

    @Example
    @Check(rules = "G3")
    void oneOfFourIsSilent() {
        Storm.demand(List.of(broadcast(Payload.X)), "G3");
    }

    @Example
    @Check(rules = "G1")
    void aLiarCannotSpeakForAnother() {
        List<Move> moves = new ArrayList<>();
        for (int to = 1; to <= 3; to++) {
            Message vote = ready(4).saying(Payload.Y).at(to);
            moves.addAll(List.of(vote.as(Kind.PROPOSE), vote.as(Kind.ECHO), vote, vote, vote.from(Move.MALLORY)));
        }
        moves.add(new Broadcasting(2, Payload.X));
        Storm.demand(moves, "G1");
    }

    /** Liars tell x to one half of the group and y to the other. Random storms seldom divide it so evenly. */
    @Example
    @Check(rules = "G2")
    void twoStoriesDoNotSplitTheGroup() {
        Storm.demand(Storms.twoStories(4, 1), "G2");
        Storm.demand(Storms.twoStories(5, 1), "G2");
        Storm.demand(Storms.twoStories(8, 2), "G2");
    }

    /** First the liar makes only node1 send a Ready. Then it makes two do so, and sends its own Ready to node1 only. */
    @Example
    @Check(rules = "G4")
    void whatOneDeliversAllDeliver() {
        Message proposal = propose(4);
        Message vote = proposal.as(Kind.ECHO);
        Storm.demand(List.of(proposal, proposal.at(2), vote, proposal.as(Kind.READY)), "G4");
        Storm.demand(List.of(proposal, proposal.at(2), vote, vote.at(2), proposal.as(Kind.READY)), "G4");
    }

    @Property(tries = Storms.COUNT)
    @Check(rules = {"G1", "G2", "G3", "G4"})
    void anyStorm(@ForAll(supplier = Storms.class) List<Move> storm) {
        Storm.demand(storm, "G1", "G2", "G4", "G3");
    }
}
