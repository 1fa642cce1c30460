package gossipkit.tests.quorum.history;

import static gossipkit.tests.quorum.history.Move.broadcast;
import static gossipkit.tests.quorum.history.Move.echo;
import static gossipkit.tests.quorum.history.Move.group;
import static gossipkit.tests.quorum.history.Move.propose;
import static gossipkit.tests.quorum.history.Move.ready;
import static gossipkit.tests.quorum.history.Move.setting;

import gossipkit.tests.Draw;
import gossipkit.tests.quorum.history.Move.Type;
import gossipkit.tests.quorum.model.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Whole broadcasts in a few slots at once, in any order, with two stories and with {@link Twist}s at random places. */
final class RandomHistory {

    private static final List<Move> GROUPS = List.of(
            group(4, 1),
            group(1, 0),
            group(5, 1),
            group(7, 2),
            group(2, 0),
            group(4, 1),
            group(3, 0),
            group(6, 1),
            group(4, 0),
            group(8, 2),
            group(7, 1));

    private static final List<Integer> PROPOSED = List.of(
            Payloads.FULL,
            Payloads.TOO_LARGE,
            Payloads.twin(Payloads.TOO_LARGE),
            Payloads.FAR_TOO_LARGE,
            Payloads.EMPTY);

    private RandomHistory() {}

    /** Settings that make no difference to the rules: awkward addresses, and the order of the members. */
    static List<Move> appearance(Draw draw) {
        List<Move> moves = new ArrayList<>(List.of(setting(Type.ROTATION, draw.below(4))));
        if (draw.oneIn(2)) {
            moves.add(setting(Type.ADDRESSES, draw.below(Setup.AWKWARD_ADDRESSES.size())));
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
        moves.add(
                setting(Type.MAX_BROADCASTS, List.of(3, 1, Integer.MAX_VALUE, 5).get(draw.number() % 4)));
        moves.add(setting(
                Type.MAX_PAYLOAD, List.of(8, 1, 130, Integer.MAX_VALUE, 2).get(draw.number() % 5)));
        draw.shuffled(PROPOSED.size()).forEach(index -> moves.add(broadcast(PROPOSED.get(index))));
        for (int twice = 0; twice < 3; twice++) {
            moves.addAll(Collections.nCopies(2, broadcast(draw.below(Payloads.SMALL.size()))));
        }
        return moves;
    }

    /** More liars than the group allows: in each slot, whole quorums vote for different payloads. */
    static List<Move> ofRivalStories(Draw draw) {
        int members = draw.number() % 2 == 0 ? 7 : 10;
        List<Move> moves = new ArrayList<>(List.of(group(members, 1)));
        moves.addAll(appearance(draw));
        Move all = setting(Type.EACH_SENDER, members);
        Move two = setting(Type.EACH_SENDER, 2);
        Move three = setting(Type.EACH_SENDER, 3);
        List<List<Move>> slots = List.of(
                List.of(all, echo(1), propose(2).saying(Payloads.Z), three, ready(2).saying(Payloads.Y)),
                List.of(two, ready(2).saying(Payloads.Y), propose(2), all, echo(1), three, ready(4)),
                List.of(three, ready(1), three, ready(4).saying(Payloads.Y), all, echo(1).saying(Payloads.Z)),
                List.of(setting(Type.EACH_SENDER, 4), ready(1).saying(Payloads.OWN_STORY), three, ready(5)),
                List.of(two, echo(1).saying(Payloads.OWN_STORY), setting(Type.EACH_SENDER, members - 2), echo(3)));
        for (int number = 0; number < slots.size(); number++) {
            for (Move move : slots.get(number)) {
                moves.add(move.isMessage() ? move.numbered(number) : move);
            }
        }
        return moves;
    }

    /** It has nothing that only a later task is about. */
    static List<Move> upTo(int task, Draw draw) {
        List<Move> moves = settings(draw);
        int members = moves.get(0).who();
        if (draw.oneIn(3)) {
            List<Credential> own = List.of(Credential.ENDLESS, Credential.SHORT, Credential.EXPIRED);
            moves.add(setting(Type.OWN_CERTIFICATE, 0).showing(task >= Task.LAPSE ? draw.of(own) : own.get(0)));
        }
        if (task == Task.FLOOD) {
            moves.add(setting(Type.MAX_BROADCASTS, draw.of(1, 2, 3)));
            moves.add(setting(Type.MAX_PAYLOAD, draw.of(1, 2, 6)));
        }
        List<Twist> twists =
                Twist.ALL.stream().filter(twist -> twist.task() <= task).toList();
        List<Twist> own = twists.stream().filter(twist -> twist.task() == task).toList();
        List<Move> messages = messages(task, draw, members);
        for (Move plain : messages) {
            moves.addAll(
                    draw.oneIn(4)
                            ? draw.of(draw.oneIn(2) ? own : twists).moves().apply(plain)
                            : List.of(plain));
            if (draw.oneIn(12)) {
                moves.add(broadcast(plain.payload()));
            }
        }
        // Afterwards, old messages come again: no slot may begin anew.
        moves.addAll(messages.subList(0, Math.min(messages.size(), 2 * members)));
        moves.add(broadcast(Payloads.X));
        return moves;
    }

    private static List<Move> messages(int task, Draw draw, int members) {
        List<Move> all = new ArrayList<>();
        int story = draw.below(Payloads.SMALL.size());
        int origin = draw.between(1, members) + members;
        int slots = task == Task.ECHO ? 4 : members > 5 ? 1 : 2;
        for (int slot = 0; slot < slots; slot++) {
            Move first = propose(origin + draw.below(2)).numbered(draw.below(3)).saying(story);
            all.add(draw.oneIn(3) ? first.saying(Payloads.twin(story)) : first);
            for (Type type : List.of(Type.ECHO, Type.READY).subList(0, Math.min(2, task - Task.ECHO))) {
                // In some rounds all say the other story, and in some the members are divided.
                int usual = draw.oneIn(4) ? Payloads.twin(story) : story;
                int oddOneIn = draw.of(2, 5, 1_000);
                for (int voter : draw.shuffled(members)) {
                    all.add(first.as(type)
                            .from(members + 1 + voter)
                            .saying(draw.oneIn(oddOneIn) ? Payloads.twin(usual) : usual));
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
