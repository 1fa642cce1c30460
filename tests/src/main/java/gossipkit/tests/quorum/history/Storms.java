package gossipkit.tests.quorum.history;

import static gossipkit.tests.quorum.history.Move.broadcast;
import static gossipkit.tests.quorum.history.Move.group;
import static gossipkit.tests.quorum.history.Move.propose;
import static gossipkit.tests.quorum.history.Move.revoke;
import static gossipkit.tests.quorum.history.Move.setting;
import static gossipkit.tests.quorum.history.Move.waitUntil;

import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import gossipkit.tests.quorum.history.Move.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ArbitrarySupplier;

/** The moves of random {@link Storm}s, and of the attack that splits a group with too low a threshold. */
public final class Storms implements ArbitrarySupplier<List<Move>> {

    /** The tries of a check that plays them. */
    public static final int COUNT = 18;

    private static final List<Move> GROUPS =
            List.of(group(4, 1), group(5, 1), group(4, 1), group(7, 2), group(4, 1), group(6, 1));
    private static final List<Type> KINDS = List.of(Type.PROPOSE, Type.ECHO, Type.READY);

    @Override
    public Arbitrary<List<Move>> get() {
        return Scripts.of("quorum storm", Storms::any, Move::simpler);
    }

    /** The last member is the origin. All liars tell x to one half of the others, and y to the rest. */
    public static List<Move> twoStories(int members, int faults) {
        List<Move> moves = new ArrayList<>(List.of(group(members, faults)));
        int sound = members - faults;
        for (Type kind : KINDS) {
            for (int liar = kind == Type.PROPOSE ? members : sound + 1; liar <= members; liar++) {
                for (int to = 1; to <= sound; to++) {
                    moves.add(propose(members)
                            .as(kind)
                            .from(liar)
                            .at(to)
                            .saying(2 * to <= sound ? Payloads.X : Payloads.Y));
                }
            }
        }
        return moves;
    }

    private static List<Move> any(Draw draw) {
        Move group = GROUPS.get(draw.number() % GROUPS.size());
        int members = group.who();
        int sound = members - (int) group.number();
        int lapsing = draw.oneIn(3) ? 1 : 0;
        int origin = draw.between(1, sound);
        List<Move> events = new ArrayList<>(List.of(broadcast(Payloads.X).at(origin)));
        for (int faulty = sound + 1; faulty <= members; faulty++) {
            if (faulty <= sound + lapsing) {
                events.addAll(lapse(draw, faulty, sound));
            } else {
                events.addAll(lies(draw, propose(members).from(faulty), sound));
                events.addAll(lies(draw, propose(origin).from(faulty).saying(Payloads.Y), draw.between(1, sound)));
            }
        }
        List<Move> moves = new ArrayList<>(List.of(group, setting(Type.LAPSING, lapsing)));
        for (int index : draw.shuffled(events.size())) {
            moves.add(events.get(index));
            // Where there are few events, many messages arrive between two of them.
            int arrivals = draw.below(2 + 3 * members * members / events.size());
            moves.addAll(draw.steps(
                    arrivals, () -> setting(draw.oneIn(8) ? Type.DUPLICATE : Type.DELIVER, draw.below(1_000))));
        }
        return moves;
    }

    /** The member broadcasts, and each of the others learns at a time of its own that its certificate has lapsed. */
    private static List<Move> lapse(Draw draw, int member, int sound) {
        List<Move> moves = new ArrayList<>(List.of(broadcast(Payloads.Y).at(member)));
        Move news = draw.oneIn(2) ? revoke(member).showing(Credential.SHORT) : waitUntil(Moment.ONE_MINUTE);
        IntStream.rangeClosed(1, sound).filter(at -> !draw.oneIn(4)).forEach(at -> moves.add(news.at(at)));
        return moves;
    }

    /** In one slot, a liar tells each member one story, both, or none. It repeats itself, and brings a stranger. */
    private static List<Move> lies(Draw draw, Move first, int receivers) {
        List<Move> moves = new ArrayList<>();
        int deceived = draw.between(0, receivers / 2);
        for (int to = 1; to <= receivers; to++) {
            int story = to <= deceived ? Payloads.twin(first.payload()) : first.payload();
            for (Type kind : KINDS) {
                Move lie = first.as(kind).at(to).saying(story);
                moves.addAll(
                        switch (draw.below(8)) {
                            case 0, 1 -> List.of();
                            case 2 -> List.of(lie, lie.showing(Credential.SECOND), lie);
                            case 3 -> List.of(lie, lie.saying(Payloads.twin(story)));
                            case 4 -> List.of(lie, lie.from(Move.MALLORY));
                            default -> List.of(lie);
                        });
            }
        }
        return moves;
    }
}
