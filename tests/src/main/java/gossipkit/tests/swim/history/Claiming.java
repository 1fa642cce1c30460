package gossipkit.tests.swim.history;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.tests.swim.history.Incarnation.SAME;

import gossipkit.swim.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A step of a SWIM history that prepares claims (membership updates) for the next message to the member. */
sealed interface Claiming extends Move {

    record Claim(int about, MemberState state, Incarnation incarnation) implements Claiming {

        @Override
        public void play(Player player) {
            player.peers().claim(player.peers().claimAbout(about, state, incarnation));
        }

        @Override
        public List<Move> simpler() {
            List<Move> forms = new ArrayList<>(List.of(new Claim(about, ALIVE, incarnation)));
            incarnation.simpler().forEach(other -> forms.add(new Claim(about, state, other)));
            return forms;
        }

        /** For shrinking, lowers all equal incarnations together, since the failure may need them to be equal. */
        @Override
        public List<UnaryOperator<Move>> tamings() {
            UnaryOperator<Move> small = move -> move instanceof Claim claim && claim.incarnation.equals(incarnation)
                    ? new Claim(claim.about, claim.state, incarnation.small())
                    : move;
            return awkward().isPresent() ? List.of(small) : List.of();
        }

        @Override
        public Optional<String> awkward() {
            return incarnation.awkward();
        }
    }

    /** Claims about {@code count} peers from {@code first} on, each at the incarnation in the member's view. */
    record ClaimMany(int first, int count, MemberState state) implements Claiming {

        @Override
        public void play(Player player) {
            IntStream.range(0, count).forEach(index -> single(index).play(player));
        }

        private Move single(int index) {
            return new Claim(first + index, state, SAME);
        }

        @Override
        public List<Move> simpler() {
            return CountShrinker.fewer(count, fewer -> new ClaimMany(first, fewer, state));
        }

        @Override
        public List<Move> parts() {
            return CountShrinker.parts(count, this::single);
        }

        @Override
        public Optional<String> awkward() {
            return CountShrinker.many(count, "peers");
        }
    }

    /** How the member's claim before a restart (its earlier life) differed from its current claim. */
    enum Difference {
        ONE_MORE_KEY,
        NO_METADATA,
        OTHER_VALUES,
        OTHER_ADDRESS
    }

    /** A claim about the member itself, as an earlier life of it would have made the claim. */
    record EarlierLife(Difference difference, MemberState state, Incarnation incarnation) implements Claiming {

        @Override
        public void play(Player player) {
            player.peers()
                    .claim(ClaimFactory.ofEarlierLife(player.peers().claimAbout(SELF, state, incarnation), difference));
        }

        @Override
        public List<Move> simpler() {
            List<Move> forms = new ArrayList<>(List.of(new Claim(SELF, state, incarnation)));
            incarnation.simpler().forEach(other -> forms.add(new EarlierLife(difference, state, other)));
            return forms;
        }

        /** A diagram does not show the address in a claim. */
        @Override
        public Optional<String> awkward() {
            return incarnation
                    .awkward()
                    .or(() -> Optional.of("a claim about the member itself with another address")
                            .filter(text -> difference == Difference.OTHER_ADDRESS));
        }
    }
}
