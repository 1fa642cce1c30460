package gossipkit.tests.quorum.history;

import static gossipkit.tests.quorum.history.Message.propose;

import gossipkit.quorum.Kind;
import gossipkit.tests.Draw;
import gossipkit.tests.Scripts;
import gossipkit.tests.quorum.history.Move.Arriving;
import gossipkit.tests.quorum.history.Move.Broadcasting;
import gossipkit.tests.quorum.history.Move.Revocation;
import gossipkit.tests.quorum.history.Move.Waiting;
import gossipkit.tests.quorum.history.Setting.Lapsing;
import gossipkit.tests.quorum.history.Setting.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ArbitrarySupplier;

/** Generates the moves of {@link Storm}s: random ones, and an attack that splits a group with too low a threshold. */
public final class Storms implements ArbitrarySupplier<List<Move>> {

    public static final int COUNT = 18;

    private static final List<Size> GROUPS =
            List.of(new Size(4, 1), new Size(5, 1), new Size(4, 1), new Size(7, 2), new Size(4, 1), new Size(6, 1));

    @Override
    public Arbitrary<List<Move>> get() {
        return Scripts.of("quorum storm", Storms::randomStorm);
    }

    /** The last member proposes. All liars tell x to one half of the sound (non-faulty) members, and y to the rest. */
    public static List<Move> twoStories(int members, int faults) {
        List<Move> moves = new ArrayList<>(List.of(new Size(members, faults)));
        int sound = members - faults;
        for (Kind kind : Kind.values()) {
            for (int liar = kind == Kind.PROPOSE ? members : sound + 1; liar <= members; liar++) {
                for (int to = 1; to <= sound; to++) {
                    moves.add(propose(members)
                            .as(kind)
                            .from(liar)
                            .at(to)
                            .saying(2 * to <= sound ? Payload.X : Payload.Y));
                }
            }
        }
        return moves;
    }

    private static List<Move> randomStorm(Draw draw) {
        Size group = GROUPS.get(draw.number() % GROUPS.size());
        int members = group.members();
        int sound = members - group.faults();
        int lapsing = draw.oneIn(3) ? 1 : 0;
        int origin = draw.between(1, sound);
        List<Move> events = new ArrayList<>(List.of(new Broadcasting(origin, Payload.X)));
        for (int faulty = sound + 1; faulty <= members; faulty++) {
            if (faulty <= sound + lapsing) {
                events.addAll(lapse(draw, faulty, sound));
            } else {
                events.addAll(lies(draw, propose(members).from(faulty), sound));
                events.addAll(lies(draw, propose(origin).from(faulty).saying(Payload.Y), draw.between(1, sound)));
            }
        }
        List<Move> moves = new ArrayList<>(List.of(group, new Lapsing(lapsing)));
        for (int index : draw.shuffled(events.size())) {
            moves.add(events.get(index));
            // Where there are few events, many messages arrive between two of them.
            int arrivals = draw.below(2 + 3 * members * members / events.size());
            moves.addAll(draw.steps(arrivals, () -> {
                boolean copy = draw.oneIn(8);
                return new Arriving(draw.below(1_000), copy);
            }));
        }
        return moves;
    }

    /** The member broadcasts, and most sound members learn, each at its own time, that its certificate has lapsed. */
    private static List<Move> lapse(Draw draw, int member, int sound) {
        List<Move> moves = new ArrayList<>(List.of(new Broadcasting(member, Payload.Y)));
        boolean revoked = draw.oneIn(2);
        IntStream.rangeClosed(1, sound)
                .filter(at -> !draw.oneIn(4))
                .forEach(at -> moves.add(
                        revoked
                                ? new Revocation(at, member, Credential.SHORT, 0)
                                : new Waiting(at, Moment.ONE_MINUTE)));
        return moves;
    }

    /** In one slot, a liar sends each member one payload, both, or none. It repeats itself, and brings a stranger. */
    private static List<Move> lies(Draw draw, Message first, int receivers) {
        List<Move> moves = new ArrayList<>();
        int deceived = draw.between(0, receivers / 2);
        for (int to = 1; to <= receivers; to++) {
            Payload told = to <= deceived ? first.payload().twin() : first.payload();
            for (Kind kind : Kind.values()) {
                Message lie = first.as(kind).at(to).saying(told);
                moves.addAll(
                        switch (draw.below(8)) {
                            case 0, 1 -> List.of();
                            case 2 -> List.of(lie, lie.showing(Credential.SECOND), lie);
                            case 3 -> List.of(lie, lie.saying(told.twin()));
                            case 4 -> List.of(lie, lie.from(Move.MALLORY));
                            default -> List.of(lie);
                        });
            }
        }
        return moves;
    }
}
