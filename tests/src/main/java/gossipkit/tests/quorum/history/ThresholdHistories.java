package gossipkit.tests.quorum.history;

import static gossipkit.tests.quorum.history.Message.propose;
import static gossipkit.tests.quorum.history.Move.broadcast;

import gossipkit.quorum.Kind;
import gossipkit.tests.Draw;
import gossipkit.tests.quorum.history.Setting.Size;
import gossipkit.tests.quorum.model.History;
import gossipkit.tests.quorum.model.Task;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Generates "quorum" histories that expose a member that counts one message too many or too few. Each has up to four
 * slots (broadcasts): one waits for its Propose, and the others lack one vote for a threshold: Echoes for a Ready,
 * Readies for a Ready, Readies for delivery. In each slot, a {@link MessageVariation} replaces the deciding message.
 */
final class ThresholdHistories {

    /** Changes that put all messages at or beyond a limit, for the task "flood". The first two stay within it. */
    static final List<UnaryOperator<Message>> EXTREMES = List.of(
            move -> move.saying(Payload.FULL),
            move -> move.numbered(History.USUAL_MAX_BROADCASTS - 1 - move.number()),
            move -> move.saying(Payload.TOO_LARGE),
            move -> move.saying(Payload.TOO_LARGE_IN_BYTES),
            move -> move.saying(Payload.FAR_TOO_LARGE),
            move -> move.numbered(History.USUAL_MAX_BROADCASTS),
            move -> move.numbered(-1),
            move -> move.numbered(move.number() + (1L << Integer.SIZE)),
            move -> move.numbered(Long.MAX_VALUE),
            move -> move.numbered(Long.MIN_VALUE + move.number()),
            move -> move.of(Move.MALLORY),
            move -> move.of(Move.NEIGHBOUR),
            move -> move.of(Move.LOOKALIKE));

    /** A slot in which {@code decisive} is the last of the {@code needed} messages. The {@code stages} replace it. */
    private record Goal(Message decisive, int needed, List<Move> stages) {

        Credential lastCredential() {
            return ((Message) stages.get(stages.size() - 1)).credential();
        }
    }

    private final List<Move> moves = new ArrayList<>();
    private final List<Goal> goals = new ArrayList<>();

    private ThresholdHistories(Draw draw, int task, Size group, MessageVariation variation) {
        int members = group.members();
        int faults = group.faults();
        moves.add(group);
        moves.addAll(RandomHistory.appearance(draw));
        // This is node1, since numbers wrap around. The offset keeps the numbers of earlier voters positive.
        int self = 1 + 2 * members;
        int other = self + draw.between(1, members - 1);
        Payload payload = Payload.SMALL.get(draw.below(Payload.SMALL.size()));
        List<Kind> kinds = List.of(Kind.PROPOSE, Kind.ECHO, Kind.READY, Kind.READY);
        List<Integer> needed = List.of(1, (members + faults) / 2 + 1, faults + 1, 2 * faults + 1);
        int count = task < Task.DELIVER ? task - 1 : kinds.size(); // ECHO has one goal, and READY has two.
        int decidedBySelf = draw.below(kinds.size());
        for (int goal = 0; goal < count; goal++) {
            int who = goal == decidedBySelf ? self : other;
            int origin = goal == 0 || draw.oneIn(4) ? who : who + 1;
            Message decisive =
                    propose(origin).as(kinds.get(goal)).from(who).numbered(goal).saying(payload);
            goals.add(new Goal(decisive, needed.get(goal), variation.moves().apply(decisive)));
        }
    }

    /** The variation comes when one vote is missing, from a sender that the member has heard before. */
    static List<Move> variedLate(Draw draw, int task, MessageVariation variation) {
        ThresholdHistories history = new ThresholdHistories(draw, task, new Size(draw.between(4, 6), 1), variation);
        if (task >= Task.ADMIT) {
            history.goals.forEach(goal -> history.moves.add(MessageVariation.elsewhere(goal.decisive())));
        }
        history.goals.forEach(goal -> history.addEarlierVotes(goal, Credential.USUAL));
        history.addStages(0, history.stages());
        return history.withFinalVotes();
    }

    /** All but the last move of the variation come before anything else. */
    static List<Move> variedEarly(Draw draw, int task, MessageVariation variation) {
        Size group = draw.of(List.of(new Size(3, 0), new Size(4, 1), new Size(4, 1), new Size(5, 1), new Size(7, 2)));
        ThresholdHistories history = new ThresholdHistories(draw, task, group, variation);
        int last = history.stages() - 1;
        history.addStages(0, last);
        history.goals.forEach(goal -> history.addEarlierVotes(goal, goal.lastCredential()));
        history.addStages(last, last + 1);
        return history.withFinalVotes();
    }

    /** Returns a history without a variation, with the change applied to every message. */
    static List<Move> extreme(Draw draw, UnaryOperator<Message> change) {
        return variedLate(draw, Task.DELIVER, new MessageVariation(Task.FLOOD, List::of)).stream()
                .map(move -> move.changing(change))
                .toList();
    }

    private int stages() {
        return goals.get(0).stages().size();
    }

    private void addEarlierVotes(Goal goal, Credential credential) {
        for (int back = goal.needed() - 1; back > 0; back--) {
            moves.add(goal.decisive().from(goal.decisive().sender() - back).showing(credential));
        }
    }

    /** Adds these moves of the variation to all slots in turn, because a wait or a revocation affects every slot. */
    private void addStages(int first, int end) {
        for (int stage = first; stage < end; stage++) {
            Set<Move> distinct = new LinkedHashSet<>();
            for (Goal goal : goals) {
                distinct.add(goal.stages().get(stage));
            }
            moves.addAll(distinct);
        }
    }

    /** Adds a last vote, which reaches the threshold if the variation has not, and must else change nothing. */
    private List<Move> withFinalVotes() {
        for (Goal goal : goals.subList(1, goals.size())) {
            moves.add(MessageVariation.next(goal.decisive()).showing(goal.lastCredential()));
        }
        moves.add(broadcast(Payload.X));
        return moves;
    }
}
