package gossipkit.tests.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A statistical test that a member chooses its peers at random. It records many choices, and tries to guess each one; a
 * fair choice is guessed no more often than chance allows. Two other designs pass too: going through a list that is
 * shuffled after each round, and taking consecutive peers from a random index.
 */
@API(status = API.Status.INTERNAL)
public final class Draws {

    /** How many peers the member must know. A choice may exclude one of them: a Ping's target cannot be its relay. */
    public static final int PEERS = 20;

    /**
     * An upper bound on the probability that one {@link #assertRandom} fails correct code: {@link #TAIL} for each of
     * its 25 counts (one per peer, and five for patterns), plus the chance that too many peers are never chosen.
     */
    public static final double FALSE_ALARM = 4e-12;

    /** The highest probability that one count of a correct member exceeds its limit. */
    private static final double TAIL = 1e-13;

    private static final int DRAWS = 160;
    private static final int CONTROL_DRAWS = 50;

    /** Five peers are left out with a probability of at most (20 choose 5) x (15/19)^160, which is 6e-13. */
    private static final int LEFT_OUT_MAX = 4;

    private final List<Draw> draws;

    /** One random choice of peers. {@code pinged} has the peers pinged in the same period, which may predict it. */
    public record Draw(List<?> chosen, List<?> pinged) {

        public Draw(List<?> chosen) {
            this(chosen, List.of());
        }
    }

    private Draws(Supplier<Draw> member, int count) {
        draws = Stream.generate(member).limit(count).toList();
    }

    /**
     * Fails if the choices are predictable. A member that chooses too few or too many peers passes here: the bounds do
     * not hold for it, and other checks find that bug.
     *
     * @param calls what the failure message calls the choices, such as "push ticks"
     * @param size how many peers each call must choose
     * @param stream selects the member's random numbers. A control member with the next stream must choose differently
     * @param member starts a member with the given stream, and returns a supplier of its next choice
     */
    public static void assertRandom(String calls, int size, long stream, LongFunction<Supplier<Draw>> member) {
        Draws control = new Draws(member.apply(stream + 1), CONTROL_DRAWS);
        Draws own = new Draws(member.apply(stream), DRAWS);
        if (own.allChoose(size) && control.allChoose(size)) {
            // Correct code may exclude one peer and its previous choice, which makes a guess more likely to hit.
            double chance = (double) size / (PEERS - 1 - size);
            own.assertSpread(calls, hitLimit(DRAWS, chance));
            own.assertNoPattern(calls, hitLimit(DRAWS, chance));
            assertThat(control.count(draw -> own.hits(control.guessFrom(draw), draw)))
                    .as(
                            "the number of %s, of %d, in which a member with other random numbers chooses alike",
                            calls, CONTROL_DRAWS)
                    .isLessThanOrEqualTo(hitLimit(CONTROL_DRAWS, chance));
        }
    }

    private boolean allChoose(int size) {
        return draws.stream()
                .allMatch(draw -> draw.chosen().size() == size
                        && Set.copyOf(draw.chosen()).size() == size);
    }

    private void assertSpread(String calls, long limit) {
        Map<Object, Long> times = new HashMap<>();
        draws.forEach(draw -> draw.chosen().forEach(peer -> times.merge(peer, 1L, Long::sum)));
        assertThat(times.size())
                .as("the number of peers, of %d, that are chosen in %d %s", PEERS, DRAWS, calls)
                .isGreaterThanOrEqualTo(PEERS - LEFT_OUT_MAX);
        assertThat(Collections.max(times.values()))
                .as("the number of %s, of %d, that choose one and the same peer", calls, DRAWS)
                .isLessThanOrEqualTo(limit);
    }

    private void assertNoPattern(String calls, long limit) {
        assertThat(count(draw -> newPeersIn(draw).isEmpty()))
                .as("the number of %s, of %d, that repeat the choice before", calls, DRAWS)
                .isLessThanOrEqualTo(limit);
        assertThat(countGuessed(draw -> draw == 0 ? Optional.empty() : guessFrom(draw - 1)))
                .as("the number of %s, of %d, whose choice can be guessed from the one before", calls, DRAWS)
                .isLessThanOrEqualTo(limit);
        assertThat(countGuessed(draw -> draw % PEERS))
                .as("the number of %s, of %d, whose choice can be guessed from the one %d earlier", calls, DRAWS, PEERS)
                .isLessThanOrEqualTo(limit);
        assertThat(countGuessed(draw -> draws.get(draw).pinged()))
                .as("the number of %s, of %d, whose choice can be guessed from the pinged member", calls, DRAWS)
                .isLessThanOrEqualTo(limit);
    }

    /**
     * Counts the draws that a clue predicts. For example, if node7 was chosen the last time that node3 was pinged, the
     * guess for the next draw with a Ping to node3 is node7.
     */
    private long countGuessed(IntFunction<Object> clueOfDraw) {
        Map<Object, Optional<?>> guesses = new HashMap<>();
        long hitCount = 0;
        for (int draw = 0; draw < draws.size(); draw++) {
            Object clue = clueOfDraw.apply(draw);
            if (hits(guesses.getOrDefault(clue, Optional.empty()), draw)) {
                hitCount++;
            }
            guesses.put(clue, guessFrom(draw));
        }
        return hitCount;
    }

    private Optional<?> guessFrom(int draw) {
        return newPeersIn(draw).stream().findFirst();
    }

    private boolean hits(Optional<?> guess, int draw) {
        return guess.filter(newPeersIn(draw)::contains).isPresent();
    }

    /**
     * The peers of that draw that the previous draw did not have. Only they are guessed, since correct code may slide a
     * window over a shuffled list, and so choose (a, b) and then (b, c).
     */
    private List<?> newPeersIn(int draw) {
        List<?> before = draw == 0 ? List.of() : draws.get(draw - 1).chosen();
        return draws.get(draw).chosen().stream()
                .filter(peer -> !before.contains(peer))
                .toList();
    }

    private long count(IntPredicate draw) {
        return IntStream.range(0, draws.size()).filter(draw).count();
    }

    /** By Chernoff's bound, more hits than this have a probability below {@link #TAIL}. */
    private static long hitLimit(int tries, double chance) {
        return IntStream.range((int) Math.ceil(tries * chance), tries)
                .filter(hits -> tries * divergence((double) hits / tries, chance) > -StrictMath.log(TAIL))
                .findFirst()
                .orElse(tries);
    }

    /** The Kullback-Leibler divergence of two coins. */
    private static double divergence(double share, double chance) {
        return share * StrictMath.log(share / chance) + (1 - share) * StrictMath.log((1 - share) / (1 - chance));
    }
}
