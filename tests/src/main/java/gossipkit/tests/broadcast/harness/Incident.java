package gossipkit.tests.broadcast.harness;

import gossipkit.tests.Simplifiable;
import gossipkit.tests.Tame;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/**
 * Something that happens to a {@link BroadcastCluster}.
 *
 * @param kind what
 * @param one to which member
 * @param other the other end, if a link comes up
 * @param millis how long it takes until the next incident
 */
public record Incident(Kind kind, int one, int other, int millis) implements Simplifiable<Incident> {

    private static final int LENGTH_MAX = 16;
    private static final int MILLIS_MAX = 60;

    /** What can happen. */
    public enum Kind {
        /** A member says something. */
        BROADCAST,
        /** A member dies, and nobody notices. */
        CRASH,
        /** The neighbours of all who are dead are told. */
        NOTICE,
        /** A link comes up, at one end somewhat later than at the other. */
        LINK
    }

    /** Up to sixteen of them. */
    public static Arbitrary<List<Incident>> any() {
        Arbitrary<Integer> member = Arbitraries.integers().between(1, Graph.MEMBERS_MAX);
        return Combinators.combine(
                        Arbitraries.of(Kind.class),
                        member,
                        member,
                        Arbitraries.integers().between(0, MILLIS_MAX))
                .as(Incident::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(LENGTH_MAX);
    }

    @Override
    public List<Incident> simpler() {
        return Tame.fewer(millis, 0).stream()
                .map(less -> new Incident(kind, one, other, less))
                .toList();
    }
}
