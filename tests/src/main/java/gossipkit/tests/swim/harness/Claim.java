package gossipkit.tests.swim.harness;

import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Simplifiable;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ArbitrarySupplier;
import net.jqwik.api.Combinators;

/**
 * A generated claim about another member than {@code node1}.
 *
 * @param about the number of the peer
 * @param state what is claimed
 * @param incarnation at which incarnation
 */
public record Claim(int about, MemberState state, long incarnation) implements Simplifiable<Claim> {

    /** Few peers, so that claims meet. */
    public static final int PEER_MAX = 5;

    /** An incarnation that no int can hold. */
    public static final long BEYOND_INT = 1L << 32;

    /** Few, so that claims meet; far apart, so that every way to compare them but the right one is found out. */
    private static final Long[] INCARNATIONS = {0L, 1L, 1000L, BEYOND_INT};

    private static final int LENGTH_MAX = 12;

    /** The peer that it is about. */
    public Peer peer() {
        return Peer.number(about);
    }

    /** As it travels in messages. */
    public MemberUpdate update() {
        return peer().claim(state, incarnation);
    }

    @Override
    public List<Claim> simpler() {
        Stream<Claim> lower =
                Stream.of(INCARNATIONS).filter(tamer -> tamer < incarnation).map(this::at);
        Stream<Claim> alive =
                Stream.of(new Claim(about, MemberState.ALIVE, incarnation)).filter(claim -> !equals(claim));
        return Stream.concat(lower, alive).toList();
    }

    /** Claims that must be equal can only get a lower incarnation together. */
    @Override
    public List<UnaryOperator<Claim>> tamings() {
        return Stream.of(0L, 1L, 2L)
                .filter(tamer -> tamer < incarnation)
                .<UnaryOperator<Claim>>map(tamer -> claim -> claim.incarnation == incarnation ? claim.at(tamer) : claim)
                .toList();
    }

    @Override
    public Optional<String> awkward() {
        return Optional.of("the incarnation " + incarnation).filter(text -> incarnation > 2);
    }

    private Claim at(long other) {
        return new Claim(about, state, other);
    }

    /** Any claim. */
    public static Arbitrary<Claim> any() {
        return Combinators.combine(
                        Arbitraries.integers().between(2, PEER_MAX),
                        Arbitraries.of(MemberState.class),
                        Arbitraries.of(INCARNATIONS))
                .as(Claim::new);
    }

    /** Up to twelve claims about four peers. */
    public static final class Sequences implements ArbitrarySupplier<List<Claim>> {
        @Override
        public Arbitrary<List<Claim>> get() {
            return any().list().ofMinSize(1).ofMaxSize(LENGTH_MAX);
        }
    }
}
