package gossipkit.tests.broadcast.harness;

import gossipkit.sim.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/**
 * Who is linked with whom at first, and who is slow. All members are connected.
 *
 * @param parents for each member from the second on, one that came before it and is linked with it; counted from 0, and
 *     round those that there are
 * @param more further links; those that make no sense are left out
 * @param slowMillis how much longer messages from and to each member take; members beyond the list are not slow
 */
public record Graph(List<Integer> parents, List<Link> more, List<Integer> slowMillis) {

    /** The most members of a generated one. */
    static final int MEMBERS_MAX = 8;

    private static final int MORE_MAX = 8;
    private static final int SLOW_MILLIS_MAX = 9;

    /** Each member is linked with the next. */
    public static Graph line(int members) {
        return new Graph(IntStream.range(0, members - 1).boxed().toList(), List.of(), List.of());
    }

    /** A line whose ends are linked, too. */
    public static Graph ring(int members) {
        return new Graph(line(members).parents(), List.of(new Link(1, members)), List.of());
    }

    /** Everybody is linked with everybody. */
    public static Graph complete(int members) {
        List<Link> all = IntStream.rangeClosed(1, members)
                .boxed()
                .flatMap(one -> IntStream.rangeClosed(one + 1, members).mapToObj(other -> new Link(one, other)))
                .toList();
        return new Graph(line(members).parents(), all, List.of());
    }

    /** Three to eight members. */
    public static Arbitrary<Graph> any() {
        return Combinators.combine(
                        Arbitraries.integers()
                                .between(0, MEMBERS_MAX - 1)
                                .list()
                                .ofMinSize(2)
                                .ofMaxSize(MEMBERS_MAX - 1),
                        link().list().ofMaxSize(MORE_MAX),
                        Arbitraries.integers()
                                .between(0, SLOW_MILLIS_MAX)
                                .list()
                                .ofMaxSize(MEMBERS_MAX))
                .as(Graph::new);
    }

    private static Arbitrary<Link> link() {
        Arbitrary<Integer> member = Arbitraries.integers().between(1, MEMBERS_MAX);
        return Combinators.combine(member, member).as(Link::new);
    }

    /** How many members there are. */
    public int members() {
        return parents.size() + 1;
    }

    /** Makes the slow members of that cluster slow. */
    void slowDown(Cluster<?> cluster) {
        for (int i = 0; i < Math.min(members(), slowMillis.size()); i++) {
            if (slowMillis.get(i) > 0) {
                cluster.slow(i + 1, Duration.ofMillis(slowMillis.get(i)));
            }
        }
    }

    /** All links, each once. */
    public SortedSet<Link> links() {
        SortedSet<Link> links = new TreeSet<>();
        for (int i = 0; i < parents.size(); i++) {
            links.add(Link.between(i + 2, 1 + parents.get(i) % (i + 1)));
        }
        for (Link link : more) {
            if (link.one() != link.other() && Math.max(link.one(), link.other()) <= members()) {
                links.add(Link.between(link.one(), link.other()));
            }
        }
        return links;
    }
}
