package gossipkit.tests.quorum.history;

import static gossipkit.tests.quorum.history.Message.echo;
import static gossipkit.tests.quorum.history.Message.propose;
import static gossipkit.tests.quorum.history.Message.ready;
import static gossipkit.tests.quorum.history.Move.broadcast;
import static gossipkit.tests.quorum.history.Move.revoke;

import gossipkit.quorum.Kind;
import gossipkit.tests.Awkward;
import gossipkit.tests.quorum.history.Move.Revocation;
import gossipkit.tests.quorum.history.Series.Each;
import gossipkit.tests.quorum.history.Setting.AwkwardAddresses;
import gossipkit.tests.quorum.history.Setting.MaxBroadcasts;
import gossipkit.tests.quorum.history.Setting.MaxPayload;
import gossipkit.tests.quorum.history.Setting.Size;
import gossipkit.tests.quorum.model.History;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Fixed "quorum" histories that exceed common built-in caps, or use look-alike values. Few moves shrink quickly. */
final class LargeHistories {

    private static final int MAX_SIZE = Collections.max(Awkward.SIZES);
    private static final Move HIGH_LIMIT = new MaxBroadcasts(2 * MAX_SIZE);

    static final List<List<Move>> ALL = List.of(
            similarPayloads(),
            similarAddresses(),
            manyBroadcasts(),
            manyMembers(),
            manyInvalidMessages(),
            manyRevocations(),
            largePayloads(),
            highNumbers(),
            similarSlots(),
            highestLimits(),
            manyOpenSlots(),
            manyDeliveredSlots());

    private LargeHistories() {}

    /** Each pair of look-alike payloads gets a slot, in which one member votes for the other payload of the pair. */
    private static List<Move> similarPayloads() {
        List<Move> moves = new ArrayList<>();
        for (int pair = 0; pair < Payload.SMALL.size() / 2; pair++) {
            Message first = propose(1 + pair % 3).numbered(pair / 3).saying(Payload.SMALL.get(2 * pair));
            Message vote = first.as(Kind.ECHO);
            Message last = first.as(Kind.READY);
            Payload twin = first.payload().twin();
            moves.addAll(List.of(first, vote.from(1).saying(twin), vote.from(2), vote.from(3)));
            moves.addAll(List.of(last.from(1).saying(twin), last.from(2), last.from(3), last.from(4)));
        }
        return moves;
    }

    /** Each look-alike address proposes in its neighbour's name, shows its neighbour's certificate, and votes. */
    private static List<Move> similarAddresses() {
        int members = GroupSetup.AWKWARD_ADDRESSES.size();
        List<Move> moves = new ArrayList<>(List.of(new Size(members, 3), new AwkwardAddresses(0)));
        for (int origin = 1; origin <= members; origin++) {
            Message lie = propose(origin).saying(Payload.Y);
            moves.addAll(List.of(lie.from(origin + 1), lie.showing(Credential.OTHER_HOLDER), propose(origin)));
        }
        for (int first : List.of(1, 4)) {
            moves.addAll(List.of(
                    echo(first).of(first).fromEach(7),
                    ready(first).of(first + 1).fromEach(7)));
        }
        return moves;
    }

    private static List<Move> manyBroadcasts() {
        return List.of(
                new Size(1, 0),
                new MaxBroadcasts(Awkward.MANY),
                new Series(broadcast(Payload.X), Each.NUMBER, Awkward.MANY + 2));
    }

    /** With 390 members, rule Q1 needs 260 Echoes, Q2 130 Readies and D1 259. First, 66 members echo 66 payloads. */
    private static List<Move> manyMembers() {
        return List.of(
                new Size(390, 129),
                echo(1).saying(Payload.OWN_STORY).fromEach(66),
                echo(67).fromEach(261),
                ready(100).numbered(1).fromEach(260));
    }

    /** After many invalid messages, the valid messages of their sender must still count. */
    private static List<Move> manyInvalidMessages() {
        return List.of(
                echo(2).showing(Credential.FORGED).inEach(130),
                echo(2).numbered(History.USUAL_MAX_BROADCASTS).inEach(130),
                propose(2),
                echo(2).fromEach(3));
    }

    private static List<Move> manyRevocations() {
        return List.of(
                revoke(2),
                new Series(new Revocation(1, 2, Credential.USUAL, 10_000), Each.NUMBER, MAX_SIZE),
                revoke(3),
                propose(2),
                propose(3),
                propose(4));
    }

    private static List<Move> largePayloads() {
        return List.of(
                new Size(3, 0),
                new MaxPayload(Awkward.HUGE),
                broadcast(Payload.TOO_LARGE),
                propose(2).saying(Payload.TOO_LARGE),
                echo(1).saying(Payload.FULL),
                echo(2).saying(Payload.FULL_TWIN),
                echo(3).saying(Payload.FULL));
    }

    /** Uses the highest maxBroadcasts, and slot numbers at the limits of the Long cache, of short and of int. */
    private static List<Move> highNumbers() {
        List<Move> moves = new ArrayList<>(List.of(new MaxBroadcasts(Integer.MAX_VALUE)));
        for (long number : List.of(0L, 128L, 1L << 16, 1L << 30, Integer.MAX_VALUE - 1L, (long) Integer.MAX_VALUE)) {
            Message first = propose(2).numbered(number);
            moves.addAll(List.of(
                    first, first, first.from(4).of(4), ready(2).numbered(number).fromEach(3)));
        }
        return moves;
    }

    /** Some of these slots collide if a subject builds its keys by joining or adding origin and number. */
    private static List<Move> similarSlots() {
        List<Move> moves = new ArrayList<>(List.of(new Size(4, 0), new AwkwardAddresses(0)));
        for (int origin = 1; origin <= 4; origin++) {
            moves.addAll(List.of(propose(origin).inEach(34), ready(1).of(origin).inEach(12)));
        }
        return moves;
    }

    /** With the highest limits, an int key that is computed from a limit overflows, and some slots collide. */
    private static List<Move> highestLimits() {
        List<Move> moves = new ArrayList<>(
                List.of(new Size(4, 0), new MaxBroadcasts(Integer.MAX_VALUE), new MaxPayload(Integer.MAX_VALUE)));
        IntStream.rangeClosed(1, 4)
                .forEach(origin -> moves.add(ready(1).of(origin).inEach(4)));
        return moves;
    }

    /** node2 votes in many slots. The slots from before, and those of the flood, must keep their votes. */
    private static List<Move> manyOpenSlots() {
        List<Move> moves = new ArrayList<>(List.of(HIGH_LIMIT, propose(2), echo(3), echo(4), ready(3).numbered(1)));
        moves.add(ready(2).numbered(2).inEach(MAX_SIZE));
        moves.addAll(
                List.of(propose(2), echo(2), ready(4).numbered(1), propose(2).numbered(MAX_SIZE + 2)));
        IntStream.of(2, 3, 100, MAX_SIZE / 2, MAX_SIZE + 1).forEach(number -> moves.add(ready(3).numbered(number)));
        return moves;
    }

    /** Old slots must stay delivered, and slot 1, which the others have overtaken, must stay open. */
    private static List<Move> manyDeliveredSlots() {
        List<Move> moves = new ArrayList<>(List.of(HIGH_LIMIT, new Size(1, 0), propose(1), ready(1)));
        moves.addAll(List.of(
                ready(1).numbered(2).inEach(MAX_SIZE),
                propose(1),
                echo(1),
                propose(1).numbered(1)));
        IntStream.of(0, 1, 2, 100, MAX_SIZE / 2, MAX_SIZE + 1).forEach(number -> moves.add(ready(1).numbered(number)));
        return moves;
    }
}
