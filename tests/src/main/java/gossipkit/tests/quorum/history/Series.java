package gossipkit.tests.quorum.history;

import gossipkit.tests.Tame;
import gossipkit.tests.quorum.history.Move.Revocation;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A move of a "quorum" history that repeats another move, each time with the next number or the next sender. */
public record Series(Move first, Each each, int times) implements Move {

    /** The component that increases with each repetition. */
    public enum Each {
        /** The slot number, or the revoked serial. */
        NUMBER,
        SENDER
    }

    @Override
    public List<Move> parts() {
        return IntStream.range(0, times).mapToObj(this::part).toList();
    }

    private Move part(int index) {
        if (first instanceof Revocation one) {
            return new Revocation(one.at(), one.holder(), one.credential(), one.offset() + index);
        }
        return first.changing(
                one -> each == Each.NUMBER ? one.numbered(one.number() + index) : one.from(one.sender() + index));
    }

    @Override
    public List<Move> simpler() {
        return Tame.below(times, 1).stream()
                .map(fewer -> fewer == 1 ? first : new Series(first, each, fewer.intValue()))
                .toList();
    }

    @Override
    public List<UnaryOperator<Move>> tamings() {
        return first.tamings();
    }

    @Override
    public Move changing(UnaryOperator<Message> change) {
        return new Series(first.changing(change), each, times);
    }

    @Override
    public Optional<String> awkward() {
        String what = first instanceof Message ? each == Each.NUMBER ? "slots" : "senders" : "calls";
        return Optional.of("a series of " + times + " " + what);
    }
}
