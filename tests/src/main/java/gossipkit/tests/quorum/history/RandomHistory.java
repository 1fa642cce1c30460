package gossipkit.tests.quorum.history;

import static gossipkit.tests.quorum.history.Message.echo;
import static gossipkit.tests.quorum.history.Message.propose;
import static gossipkit.tests.quorum.history.Message.ready;
import static gossipkit.tests.quorum.history.Move.broadcast;

import gossipkit.quorum.Kind;
import gossipkit.tests.Draw;
import gossipkit.tests.quorum.history.Setting.AwkwardAddresses;
import gossipkit.tests.quorum.history.Setting.MaxBroadcasts;
import gossipkit.tests.quorum.history.Setting.MaxPayload;
import gossipkit.tests.quorum.history.Setting.OwnCertificate;
import gossipkit.tests.quorum.history.Setting.Rotation;
import gossipkit.tests.quorum.history.Setting.Size;
import gossipkit.tests.quorum.model.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Generates "quorum" histories: a few broadcasts in any order, with rival payloads and {@link MessageVariation}s. */
final class RandomHistory {

    private static final List<Size> GROUPS = List.of(
            new Size(4, 1),
            new Size(1, 0),
            new Size(5, 1),
            new Size(7, 2),
            new Size(2, 0),
            new Size(4, 1),
            new Size(3, 0),
            new Size(6, 1),
            new Size(4, 0),
            new Size(8, 2),
            new Size(7, 1));

    private static final List<Payload> EDGE_PAYLOADS =
            List.of(Payload.FULL, Payload.TOO_LARGE, Payload.TOO_LARGE_IN_BYTES, Payload.FAR_TOO_LARGE, Payload.EMPTY);

    private RandomHistory() {}

    /** Returns settings that the rules do not depend on: unusual addresses, and the order of the members. */
    static List<Move> appearance(Draw draw) {
        List<Move> moves = new ArrayList<>(List.of(new Rotation(draw.below(4))));
        if (draw.oneIn(2)) {
            moves.add(new AwkwardAddresses(draw.below(GroupSetup.AWKWARD_ADDRESSES.size())));
        }
        return moves;
    }

    private static List<Move> settings(Draw draw) {
        List<Move> moves = new ArrayList<>(List.of(GROUPS.get(draw.number() % GROUPS.size())));
        moves.addAll(appearance(draw));
        return moves;
    }

    /** Only calls of {@code broadcast}, with limits that are soon reached, or never. */
    static List<Move> ofBroadcasts(Draw draw) {
        List<Move> moves = settings(draw);
        moves.add(new MaxBroadcasts(List.of(3, 1, Integer.MAX_VALUE, 5).get(draw.number() % 4)));
        moves.add(new MaxPayload(List.of(8, 1, 130, Integer.MAX_VALUE, 2).get(draw.number() % 5)));
        draw.shuffled(EDGE_PAYLOADS.size()).forEach(index -> moves.add(broadcast(EDGE_PAYLOADS.get(index))));
        for (int twice = 0; twice < 3; twice++) {
            moves.addAll(Collections.nCopies(2, broadcast(Payload.SMALL.get(draw.below(Payload.SMALL.size())))));
        }
        return moves;
    }

    /** More liars than the group allows: in each slot, whole quorums vote for different payloads. */
    static List<Move> ofRivalPayloads(Draw draw) {
        int members = draw.number() % 2 == 0 ? 7 : 10;
        List<Move> moves = new ArrayList<>(List.of(new Size(members, 1)));
        moves.addAll(appearance(draw));
        List<List<Move>> slots = List.of(
                List.of(
                        echo(1).fromEach(members),
                        propose(2).saying(Payload.Z),
                        ready(2).saying(Payload.Y).fromEach(3)),
                List.of(
                        ready(2).saying(Payload.Y).fromEach(2),
                        propose(2),
                        echo(1).fromEach(members),
                        ready(4).fromEach(3)),
                List.of(
                        ready(1).fromEach(3),
                        ready(4).saying(Payload.Y).fromEach(3),
                        echo(1).saying(Payload.Z).fromEach(members)),
                List.of(ready(1).saying(Payload.OWN_STORY).fromEach(4), ready(5).fromEach(3)),
                List.of(echo(1).saying(Payload.OWN_STORY).fromEach(2), echo(3).fromEach(members - 2)));
        IntStream.range(0, slots.size())
                .forEach(number ->
                        slots.get(number).forEach(move -> moves.add(move.changing(one -> one.numbered(number)))));
        return moves;
    }

    /** Returns a history that needs only the tasks up to the given one. */
    static List<Move> upTo(int task, Draw draw) {
        List<Move> moves = settings(draw);
        int members = GROUPS.get(draw.number() % GROUPS.size()).members();
        if (draw.oneIn(3)) {
            List<Credential> own = List.of(Credential.ENDLESS, Credential.SHORT, Credential.EXPIRED);
            moves.add(new OwnCertificate(task >= Task.LAPSE ? draw.of(own) : own.get(0)));
        }
        if (task == Task.FLOOD) {
            moves.add(new MaxBroadcasts(draw.of(1, 2, 3)));
            moves.add(new MaxPayload(draw.of(1, 2, 6)));
        }
        List<MessageVariation> variations = MessageVariation.ALL.stream()
                .filter(variation -> variation.task() <= task)
                .toList();
        List<MessageVariation> own = variations.stream()
                .filter(variation -> variation.task() == task)
                .toList();
        List<Message> messages = messages(task, draw, members);
        for (Message plain : messages) {
            moves.addAll(
                    draw.oneIn(4)
                            ? draw.of(draw.oneIn(2) ? own : variations).moves().apply(plain)
                            : List.of(plain));
            if (draw.oneIn(12)) {
                moves.add(broadcast(plain.payload()));
            }
        }
        // Afterwards, old messages come again: no slot may begin anew.
        moves.addAll(messages.subList(0, Math.min(messages.size(), 2 * members)));
        moves.add(broadcast(Payload.X));
        return moves;
    }

    /** Returns the Proposes and votes of a few slots that the task can handle: in order, reversed or shuffled. */
    private static List<Message> messages(int task, Draw draw, int members) {
        List<Message> all = new ArrayList<>();
        Payload proposed = Payload.SMALL.get(draw.below(Payload.SMALL.size()));
        int origin = draw.between(1, members) + members; // Numbers wrap around; a variation may subtract 1.
        int slots = task == Task.ECHO ? 4 : members > 5 ? 1 : 2;
        for (int slot = 0; slot < slots; slot++) {
            Message first =
                    propose(origin + draw.below(2)).numbered(draw.below(3)).saying(proposed);
            all.add(draw.oneIn(3) ? first.saying(proposed.twin()) : first);
            for (Kind kind : List.of(Kind.ECHO, Kind.READY).subList(0, Math.min(2, task - Task.ECHO))) {
                // In some rounds all vote for the rival payload, and in some the members are divided.
                Payload usual = draw.oneIn(4) ? proposed.twin() : proposed;
                int dissentOneIn = draw.of(2, 5, 1_000);
                for (int voter : draw.shuffled(members)) {
                    all.add(first.as(kind)
                            .from(members + 1 + voter)
                            .saying(draw.oneIn(dissentOneIn) ? usual.twin() : usual));
                }
            }
        }
        return switch (draw.below(4)) {
            case 0 -> all;
            case 1 ->
                IntStream.range(0, all.size())
                        .mapToObj(index -> all.get(all.size() - 1 - index))
                        .toList();
            default -> draw.shuffled(all.size()).stream().map(all::get).toList();
        };
    }
}
